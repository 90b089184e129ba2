// Exports: a link, pictures, a report, the scenario, and the run in the formats of other tools.
import { saveFile } from '../drawing/dom.js';
import { CanvasPen, type Pen, SvgPen } from '../drawing/pen.js';
import { nameOf } from '../engine/names.js';
import { escapeUnsafe, shortened } from '../engine/text.js';
import { formatTime } from '../engine/time_format.js';
import type { ExportFormat, Seq } from '../engine/trace.js';
import { eventText } from '../engine/words.js';
import { showToast } from '../page/toast.js';
import { layOut } from './lanes.js';
import type { Model } from './model.js';
import type { Page } from './page.js';
import { drawSpaceTime } from './spacetime.js';

export async function copyLink(page: Page): Promise<void> {
  await page.host.writeAddress();
  const link = location.href;
  const done = () => showToast('Link copied. It works for anyone who has this file.');
  const show = () => showToast(link);
  navigator.clipboard?.writeText(link).then(done, show) ?? show();
}

function traceExport(name: string, file: string, format: ExportFormat): Export {
  const run = (page: Page) => {
    try {
      saveFile(file, page.model.run.trace.exported(format), 'text/plain');
    } catch (problem) {
      showToast(`Nothing was saved: ${(problem as Error).message}.`);
    }
  };
  return { name, run };
}

interface Export {
  name: string;
  run: (page: Page) => void;
}

export const exports: Export[] = [
  { name: 'Save the picture as SVG',
    run: (page) => saveFile('run.svg', svg(page), 'image/svg+xml') },
  { name: 'Save the picture as PNG', run: savePng },
  { name: 'Save a report in Markdown',
    run: (page) => saveFile('run.md', markdownReport(page.model), 'text/markdown') },
  { name: 'Save the scenario', run: (page) => void page.host.save() },
  traceExport('Save for Perfetto (Chrome trace)', 'run.perfetto.json', 'perfetto'),
  traceExport('Save for ShiViz', 'run.shiviz.log', 'shiviz'),
  traceExport('Save the history (for whitewater check)', 'run.history.jsonl', 'history'),
];

const mostCauses = 40; // in the report

const captionLine = 20; // its height (px)

// Breaks the sentence about the cause into lines. On the screen it is in the list, which a saved
// picture lacks.
function captionOf({ model, theme }: Page, pen: Pen, width: number) {
  const style = { color: theme.ink, size: 14, max: width - 24 };
  const lines: string[] = [];
  for (const word of shortened(model.report.opening?.gist ?? '').match(/\S+/g) ?? []) {
    const fits = lines.length > 0 && pen.measure(`${lines.at(-1)} ${word}`, style) <= style.max;
    lines.push(fits ? `${lines.pop()} ${word}` : word);
  }
  const draw = (target: Pen, top: number) =>
    lines.forEach((line, i) => target.text(12, top + (i + 1) * captionLine, line, style));
  return { draw, height: lines.length && (lines.length + 1) * captionLine };
}

function svg(page: Page): string {
  const pen = new SvgPen();
  // Make the picture high enough for all lanes.
  const height = 520 + layOut(page.model, 1200, 520).hidden;
  drawSpaceTime(page.model, pen, page.theme, layOut(page.model, 1200, height));
  const caption = captionOf(page, pen, 1200);
  caption.draw(pen, height);
  return pen.document(1200, height + caption.height, page.theme.paper);
}

// The canvas is transparent, so paint the background first.
function savePng(page: Page): void {
  const canvas = document.getElementById('spacetime') as HTMLCanvasElement;
  const picture = document.createElement('canvas');
  const pen = picture.getContext('2d')!;
  const caption = captionOf(page, new CanvasPen(pen), canvas.clientWidth);
  picture.width = canvas.width;
  picture.height = canvas.height + caption.height * devicePixelRatio;
  pen.fillStyle = page.theme.paper;
  pen.fillRect(0, 0, picture.width, picture.height);
  pen.drawImage(canvas, 0, 0);
  pen.scale(devicePixelRatio, devicePixelRatio);
  caption.draw(new CanvasPen(pen), canvas.clientHeight);
  picture.toBlob((blob) => blob && saveFile('run.png', blob, 'image/png'));
}

export function markdownReport(model: Model): string {
  const { run, report, view } = model;
  const { header } = run.trace;
  const title = report.exit === 0 ? '## What happened' : '## What went wrong';
  const at = (seq: Seq) => `${formatTime(run.trace.events.time[seq])}, event ${seq}`;
  const lines = [
    `# ${report.verdict}: ${escapeUnsafe(header.scenario_file)}, seed ${header.seed}`, '',
    ...report.findings.map(({ name, event, sentence }) =>
      `- **${name}**${event > 0 ? ` at ${at(event)}` : ''}: ${sentence}`), '',
    ...(report.explanation.length === 0 ? [] : [title, '',
      ...report.explanation.map((step) => `1. ${at(step.events[0])}: ${step.text}`), '']),
    report.reproduction ? `Reproduce with \`${report.reproduction}\`.` : '', '',
    `## At event ${view.seq}, ${formatTime(run.trace.events.time[view.seq])}`, '',
    view.seq > 0 ? eventText(run, view.seq) : 'The run has not started yet.', '',
    '| node | role | term | vote | last | on disk | committed | applied |',
    '|---|---|---|---|---|---|---|---|',
    ...run.servers.map((node) => {
      const s = run.server(node, view.seq);
      const cells = [nameOf(node), s.isUp ? s.role : 'down', s.term, nameOf(s.vote), s.last,
        s.durable, s.committed, s.applied];
      return `| ${cells.join(' | ')} |`;
    }), '', '## Why', '',
    ...causes(model), '',
    ...view.notes.map((note) => `> event ${note.seq}: ${note.text}`), '',
    '## Scenario', '', '```', header.scenario, '```', '',
  ];
  return lines.join('\n');
}

// Lists the causes of the current event, nearest first.
function causes({ run, view }: Model): string[] {
  const back = run.causes.back(view.seq);
  const lines = back.slice(0, mostCauses).map((seq) =>
    `1. ${formatTime(run.trace.events.time[seq])}: ${eventText(run, seq)}`);
  const left = back.length - lines.length;
  return left > 0 ? [...lines, `1. and ${left} earlier causes`] : lines;
}
