// The style sheet of a campaign's page. Its colors are those of the replay page.
#pragma once

#include <string_view>

namespace whitewater::tools {

inline constexpr std::string_view campaign_style = R"(
:root { color-scheme: light dark; --paper: #fafaf8; --panel: #fff; --lane: #f1f1ee;
  --line: #dcdcd7; --ink: #1b1f24; --quiet: #59606a; --accent: #315b9d; --good: #0f6b48;
  --bad: #a3170f; --warning: #8a4b08; }
@media (prefers-color-scheme: dark) { :root { --paper: #121518; --panel: #191d21; --lane: #22282d;
  --line: #30373d; --ink: #e7eaec; --quiet: #a3abb3; --accent: #5aa9f5; --good: #6fd6ac;
  --bad: #ff7d8d; --warning: #f0a35e; } }
* { box-sizing: border-box; }
body { margin: 0 auto; padding: 24px 16px 48px; max-width: 1040px; background: var(--paper);
  color: var(--ink); font: 14px/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
a { color: var(--accent); }
h1 { margin: 0; font-size: 26px; color: var(--tone); }
h2 { margin: 32px 0 10px; font-size: 17px; }
h3 { margin: 12px 0 6px; font-size: 13px; color: var(--quiet); }
p { margin: 4px 0; }
code, pre { font: 13px/1.5 ui-monospace, monospace; }
pre { margin: 0; padding: 10px 12px; border-radius: 6px; background: var(--lane);
  white-space: pre-wrap; }
.command { user-select: all; }
.figures { font-size: 16px; }
.quiet, .rate, .fact, dd { color: var(--quiet); }
.failed, .harm { --tone: var(--bad); }
.unfinished, .hazard, .never { --tone: var(--warning); }
.passed, .exercised { --tone: var(--good); }
.advice { --tone: var(--accent); }
.known, .other { --tone: var(--quiet); }
input { position: absolute; opacity: 0; }
label { display: inline-block; margin: 0 6px 10px 0; padding: 4px 12px; border-radius: 6px;
  border: 1px solid var(--line); background: var(--panel); cursor: pointer; }
label b { color: var(--tone); }
input:checked + label { border-color: var(--ink); background: var(--lane); }
input:focus-visible + label { outline: 2px solid var(--accent); }
#harm:checked ~ details:not(.harm), #hazard:checked ~ details:not(.hazard),
#other:checked ~ details:not(.other), #advice:checked ~ details:not(.advice),
#known:checked ~ details:not(.known) { display: none; }
details, .panel { margin-bottom: 8px; border: 1px solid var(--line); border-radius: 6px;
  background: var(--panel); }
summary { position: relative; display: flex; flex-wrap: wrap; gap: 2px 10px; align-items: baseline;
  padding: 10px 14px 10px 32px; cursor: pointer; }
summary::before { content: ""; position: absolute; left: 13px; top: 17px; width: 6px; height: 6px;
  border: solid var(--quiet); border-width: 0 2px 2px 0; rotate: -45deg; }
[open] > summary::before { rotate: 45deg; }
summary code { flex: 1 1 16em; }
details .panel { margin: 0; border: 0; }
.kind { min-width: 66px; padding: 0 6px; border: 1px solid; border-radius: 10px; color: var(--tone);
  font-size: 12px; text-align: center; }
.sentence, .fact { flex-basis: 100%; }
.story, .panel { padding: 4px 14px 14px; }
.story { border-top: 1px solid var(--line); }
.links { margin-top: 10px; }
.links a { display: inline-block; margin: 0 8px 4px 0; padding: 4px 12px; border-radius: 6px;
  border: 1px solid; text-decoration: none; }
.columns { display: flex; flex-wrap: wrap; gap: 0 24px; }
.columns > * { flex: 1 1 24em; min-width: 0; }
ol { margin: 0; padding-left: 28px; }
li { margin-bottom: 4px; }
.cause b { color: var(--bad); }
.panel h3 { color: var(--tone); }
dl { margin: 0; }
dl div { display: flex; flex-wrap: wrap; gap: 0 12px; padding: 2px 0; }
dt { flex: 0 1 17em; font: 13px/21px ui-monospace, monospace; }
dd { flex: 1 1 20em; margin: 0; }
.short dl { columns: 17em; }
.short dl div { break-inside: avoid; }
.short dt { flex: 0 1 auto; min-width: 7em; }
.short dd { flex-basis: 0; }
)";

}  // namespace whitewater::tools
