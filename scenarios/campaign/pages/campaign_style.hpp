// The style sheet of a campaign's page. Its colors and fonts are those of the replay page.
#pragma once

#include <string_view>

namespace whitewater::campaign {

inline constexpr std::string_view campaign_style = R"(
:root { color-scheme: light dark; --paper: #f8f5ee; --panel: #fffefb; --lane: #efebe1;
  --line: #ddd7c9; --ink: #17202e; --quiet: #454d5a; --faint: #bdb8ab; --accent: #1d46c8;
  --accent-ink: #fff; --good: #086632; --bad: #a3101a; --good-paper: #e8f4e6; --bad-paper: #fceae4;
  --fault: #94490a;
  --serif: "Iowan Old Style", Charter, Georgia, "Noto Serif", "DejaVu Serif", serif; }
@media (prefers-color-scheme: dark) { :root { --paper: #10151d; --panel: #171d27; --lane: #202834;
  --line: #303a48; --ink: #f1eee6; --quiet: #c2c7cf; --faint: #525d6c; --accent: #8fb0ff;
  --accent-ink: #0b1520; --good: #6be8a3; --bad: #ff8791; --good-paper: #13281f;
  --bad-paper: #2f181d; --fault: #f5a25a; } }
* { box-sizing: border-box; }
body { margin: 0 0 48px; background: var(--paper); color: var(--ink);
  font: 14px/1.5 system-ui, "DejaVu Sans", sans-serif; overflow-wrap: anywhere; }
header, main { padding-inline: max(12px, 50% - 580px); }
header { padding-block: 14px; border-bottom: 1px solid var(--line); background: var(--lane); }
header.failed { background: var(--bad-paper); }
header.passed { background: var(--good-paper); }
a { color: var(--accent); }
h1 { margin: 0; font: 700 28px/1.3 var(--serif); letter-spacing: -0.015em; color: var(--tone); }
h2 { margin: 28px 0 10px; font: 700 19px var(--serif); }
h3 { margin: 12px 0 6px; font-size: 13px; color: var(--quiet); }
h3::first-letter { text-transform: uppercase; }
.brand, summary b { font: 700 17px/21px var(--serif); }
p { margin: 4px 0; }
code, pre, samp { font: 12px/1.5 ui-monospace, "DejaVu Sans Mono", monospace; }
pre { margin: 0; padding: 10px 12px; border-radius: 6px; background: var(--lane);
  white-space: pre-wrap; }
.command { user-select: all; }
.figures { font-size: 16px; }
.quiet, .rate, .fact, dd { color: var(--quiet); }
.failed, .harm { --tone: var(--bad); }
.unfinished, .hazard, .never { --tone: var(--fault); }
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
.story > p { margin-top: 12px; }
.links a { display: inline-block; margin: 0 8px 4px 0; padding: 4px 12px; border-radius: 6px;
  border: 1px solid; text-decoration: none; }
.links a:first-child { border-color: var(--accent); background: var(--accent);
  color: var(--accent-ink); font-weight: 600; }
.columns { display: flex; flex-wrap: wrap; gap: 0 24px; }
.columns > * { flex: 1 1 24em; min-width: 0; }
.columns > .opening { flex-basis: 36em; }
.gist { font: 17px/1.45 var(--serif); }
samp { display: block; margin-top: 4px; padding-left: 8px; border-left: 2px solid var(--line); }
figure { --width: min(var(--lanes) * 52px, 42%); margin: 8px 0; }
figure ol { margin: 0; padding: 0; list-style: none; }
figure div, figure li { position: relative; display: flex; flex-wrap: wrap; gap: 0 10px;
  align-items: baseline; min-height: 24px; padding: 5px 8px 5px calc(var(--width) + 8px); }
figure span { flex: 1 1 14em; }
figure small { color: var(--quiet); font-variant-numeric: tabular-nums; }
figure svg { overflow: visible; fill: currentColor; }
figure :is(div, li) > svg { position: absolute; inset: 0; width: var(--width); height: 100%; }
figure text { font-size: 12px; font-weight: 600; text-anchor: middle; }
figure :is(line, path) { fill: none; stroke: currentColor; stroke-width: 1.75; }
figure .lane { stroke: var(--faint); stroke-width: 1; }
figure :is(.lost, .everywhere) { stroke: var(--fault); stroke-dasharray: 4 3; }
.cause { border-radius: 6px; background: var(--bad-paper); color: var(--bad); }
.cause span { font-weight: 600; }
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

}  // namespace whitewater::campaign
