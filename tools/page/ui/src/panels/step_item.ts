// One row of a list of steps: time, icon or number, words, the scenario line, and its buttons.
import { h } from '../drawing/dom.js';
import { shortened } from '../engine/text.js';
import type { Badge, StepRow } from '../stage/facts.js';
import { linesBox } from './facts.js';
import { stepIcon } from './icons.js';

// A button of a row, and the key that does the same.
export interface Tool {
  name: string;
  key: string;
  run(): void;
}

export interface ItemLook {
  when: string;
  number: number; // the step's number; 0: show the icon instead
  tools: Tool[];
}

// Returns false for an event without a number.
export function badgeElement({ number, tone }: Badge): HTMLElement | false {
  return number > 0 && h('span', { class: 'w-badge', 'data-tone': tone }, String(number));
}

export function stepItem(row: StepRow, look: ItemLook, go: () => void): HTMLElement {
  const { when, number, tools } = look;
  const mark = row.badge ? badgeElement(row.badge) : number > 0 ? `${number}` : stepIcon(row.icon);
  const button = h('button', { class: 'w-step-go', tabindex: -1 },
    h('span', { class: 'w-when' }, when),
    h('span', { class: 'w-mark' }, mark),
    h('span', { class: 'w-words', title: row.words }, shortened(row.words),
      ...row.hasNoEffect ? [' ', h('em', {}, 'no effect')] : []),
    row.detail && h('span', { class: 'w-step-detail' }, shortened(row.detail)),
    row.source && h('code', { class: 'w-source', title: row.source }, row.source));
  const element = h('li', { class: row.line ? 'w-step w-caused' : 'w-step', 'data-icon': row.icon },
    button, linesBox(row.log ?? []),
    tools.length > 0 && h('span', { class: 'w-step-tools' },
      ...tools.map(({ name, run }) => h('button', { tabindex: -1, click: run }, name))));

  // A click goes to the step. A first tap only shows the buttons, which a mouse shows by hovering.
  let isFirstTap = false;
  button.addEventListener('pointerdown', ({ pointerType }) => {
    isFirstTap = pointerType === 'touch' && tools.length > 0 && !element.matches('.w-chosen');
  });
  button.addEventListener('click', () => {
    if (!isFirstTap) return go();
    isFirstTap = false;
    element.parentElement!.querySelector('.w-chosen')?.classList.remove('w-chosen');
    element.classList.add('w-chosen');
    element.scrollIntoView({ block: 'nearest' });
  });
  button.addEventListener('keydown', (event) => {
    const tool = tools.find(({ key }) => key === event.key);
    if (!tool) return;
    event.preventDefault();
    tool.run();
  });
  return element;
}
