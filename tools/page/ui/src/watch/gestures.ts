// Handles gestures on the stage: people choose a server, a link, a message, a client, or a
// partition, and then what happens to it. Time stands still until they have chosen.
import { h } from '../drawing/dom.js';
import { nameOf } from '../engine/names.js';
import { progressOf } from '../engine/progress.js';
import { serverLines } from '../engine/server_lines.js';
import type { Seq } from '../engine/trace.js';
import {
  type Gesture, healGesture, linkGestures, partitionStep, serverGestures,
} from '../live/gesture.js';
import { dropOf } from '../live/message_drop.js';
import { factList, linesBox, messageFacts, progressTable } from '../panels/facts.js';
import { verbs } from './client_form.js';
import { Clients } from './clients.js';
import { Menu, type MenuContent } from './menu.js';
import { Pointer, type Stage } from './pointer.js';
import { roleWords, Spots } from './spots.js';
import type { MessageSpot } from '../stage/hits.js';
import { middleOfLink } from '../stage/paths.js';
import type { Place, StageOptions } from '../stage/types.js';
import { nodeList } from './words/phrases.js';

// The state and the actions that gestures use.
export interface Actor extends Stage {
  drop(send: Seq): void;
  prepare(step: string): void; // the user may choose this step next
  hold(isHeld: boolean): void;
  draw(): void;
  refuse(): void; // says why the run can't be changed
}

type Focus = NonNullable<StageOptions['focus']>;

export class Gestures {
  readonly element = h('div', { class: 'w-gestures' });
  readonly clients: Clients;
  readonly spots: Spots = new Spots(this);
  question = ''; // replaces the sentence while a menu is open
  hovered: [number, number] | undefined;
  private readonly menu: Menu;
  private readonly pointer: Pointer;
  private readonly tip = h('div', { class: 'w-tip', hidden: true });
  private focus: Focus | undefined;
  private line: [Place, Place] | undefined;
  private dragged: number[][] | undefined; // the groups that the line would separate
  private chosen: number[] | undefined; // the servers of a partition that the keyboard selects

  constructor(scene: HTMLElement, private readonly actor: Actor) {
    this.menu = new Menu(this.element, (step) => actor.act(step), () => this.release(),
      (step) => actor.prepare(step));
    this.clients = new Clients({
      send: (step) => actor.act(step),
      offers: (verb) => actor.offers(verb),
      opened: (client) => this.chooseClient(client),
      closed: () => this.release(),
    });
    this.element.append(this.spots.element, this.clients.element, this.tip);
    this.pointer = new Pointer(scene, actor, this);
  }

  // Returns what the stage must highlight.
  get options(): StageOptions {
    return {
      focus: this.focus, hovered: this.hovered, cut: this.line,
      groups: this.chosen ? this.groupsOf(this.chosen) : this.dragged,
    };
  }
  get isOpen(): boolean {
    return this.menu.isOpen || this.clients.isOpen || this.chosen !== undefined;
  }

  chooseServer(node: number): void {
    if (this.chosen) return this.toggleChosen(node);
    const { run, seq } = this.actor.moment;
    const place = this.actor.layout.servers.get(node);
    if (!place || !this.mayAct()) return;
    this.open({ servers: [node] }, `What should happen to ${nameOf(node)}?`, {
      name: nameOf(node), role: roleWords(run, node, seq), at: place,
      facts: this.actor.offers('drop') && progressTable(progressOf(run, node, seq)),
      keepAway: this.actor.layout.radius + 16,
      items: this.itemsOf(serverGestures(run, node, seq)),
    });
  }

  chooseLink([a, b]: [number, number], at = middleOfLink(this.actor.layout, [a, b])): void {
    const { run, seq } = this.actor.moment;
    const items = this.itemsOf(linkGestures(run, a, b, seq));
    if (!this.mayAct() || items.length === 0) return;
    const question = `What should happen between ${nameOf(a)} and ${nameOf(b)}?`;
    this.open({ servers: [a, b], link: [a, b] }, question, {
      name: `${nameOf(a)} – ${nameOf(b)}`, role: '', at, keepAway: 24, items,
    });
  }

  // Shows the fields of a message, even if the run can't be changed.
  chooseMessage({ send, ...at }: MessageSpot): void {
    const { actor } = this;
    if (!actor.offers('drop')) return;
    const { run } = actor.moment;
    const { node, peer } = run.trace.events;
    const role = `${nameOf(node[send])} to ${nameOf(peer[send])}`;
    const focus = { servers: [node[send], peer[send]], message: send };
    this.open(focus, `A message from ${role}.`, {
      name: run.label(send).replaceAll('_', ' '), role, at, keepAway: 24,
      facts: h('div', {}, factList(messageFacts(run, send)), linesBox(serverLines(run, send))),
      items: !actor.canAct || run.messages.isLost(send) ? [] : [{
        title: 'Drop', text: 'Only this message is lost.', key: 'D',
        step: dropOf(run, send).step, take: () => actor.drop(send),
      }],
    });
  }

  // Chooses the first visible message, or the one after the chosen one.
  private nextMessage(): boolean {
    const { messages } = this.actor;
    const next = messages.find(({ send }) => send > (this.focus?.message ?? 0)) ?? messages[0];
    if (next) this.chooseMessage(next);
    return true;
  }

  choosePartition(at: Place): void {
    if (!this.mayAct() || !this.actor.offers('heal')) return;
    this.open({ servers: [...this.actor.layout.servers.keys()] }, 'Heal the network?', {
      name: 'Partition', role: '', at, keepAway: 24, items: this.itemsOf([healGesture]),
    });
  }

  chooseClient(client: number): void {
    if (!this.mayAct() || !verbs.some(({ verb }) => this.actor.offers(verb))) return;
    this.close();
    this.hold({ servers: [], client }, `What should ${nameOf(client)} send?`);
    this.clients.open(client, this.actor.moment.run);
  }

  private open(focus: Focus, question: string, content: MenuContent): void {
    this.close();
    this.hold(focus, question);
    this.menu.open(content);
  }

  private hold(focus: Focus | undefined, question: string): void {
    this.focus = focus;
    this.question = question;
    this.hovered = undefined;
    this.actor.hold(true);
    this.actor.draw();
  }

  private release(): void {
    this.focus = undefined;
    this.question = '';
    this.actor.hold(false);
    this.actor.draw();
  }

  private mayAct(): boolean {
    if (!this.actor.canAct) this.actor.refuse();
    return this.actor.canAct;
  }

  // Closes whatever is open. Returns false if nothing was.
  close(): boolean {
    const wasOpen = this.isOpen;
    this.menu.close();
    this.clients.close();
    if (this.chosen) {
      this.chosen = undefined;
      this.release();
    }
    return this.pointer.cancel() || wasOpen;
  }

  hover(link: [number, number] | undefined): void {
    if (link?.join() === this.hovered?.join()) return;
    this.hovered = link;
    this.actor.draw();
  }

  cut(line: [Place, Place] | undefined, groups: number[][] | undefined): void {
    if (!line && !this.line) return;
    if (line && !this.line) {
      this.menu.close();
      this.clients.close();
      this.chosen = undefined;
      this.hold(undefined, 'Partition the network here?');
    }
    this.line = line;
    this.dragged = groups;
    this.tip.hidden = !line || !groups;
    if (!line) return this.release();
    if (groups) {
      this.tip.replaceChildren(h('b', {}, groups.map(nodeList).join(' | ')),
        h('code', {}, partitionStep(groups)));
      this.placeTip(line[1]);
      this.actor.prepare(partitionStep(groups));
    }
    this.actor.draw();
  }

  // Puts the tip below the pointer, but inside the stage.
  private placeTip({ x, y }: Place): void {
    const { offsetHeight, offsetWidth, style } = this.tip;
    const { clientHeight, clientWidth } = this.element;
    style.left = `${Math.max(8, Math.min(x - 40, clientWidth - offsetWidth - 8))}px`;
    style.top = `${y + 14 + offsetHeight > clientHeight ? y - offsetHeight - 14 : y + 14}px`;
  }

  // -- Keyboard
  // ------------------------------------------------------------------------------------

  // Handles a key of the table in the help. Returns false if it means nothing here.
  key(key: string): boolean {
    const node = Number(key);
    if (this.chosen && key === 'Enter') return this.applyChosen();
    if (key === 'Escape') return this.close();
    if (node >= 1 && this.actor.layout.servers.has(node)) return this.digit(node);
    const word = key.toLowerCase();
    if (word === 'm' && (!this.isOpen || this.focus?.message)) return this.nextMessage();
    if (this.isOpen) return false;
    if (word === 'b' && this.actor.offers('partition')) this.beginChoice();
    else if (word === 'h' && this.actor.offers('heal') && this.mayAct())
      this.actor.act(healGesture.step);
    else if (word === 'a') this.chooseClient(this.actor.moment.run.clients[0] ?? 65);
    else return false;
    return true;
  }

  // A digit selects a server. While the menu of another server is open, it selects their link.
  private digit(node: number): boolean {
    const [other] = this.menu.isOpen && !this.focus?.message ? this.focus?.servers ?? [] : [];
    if (this.chosen) this.toggleChosen(node);
    else if (other !== undefined && other !== node)
      this.chooseLink([Math.min(other, node), Math.max(other, node)]);
    else this.spots.focus(node);
    return true;
  }

  private beginChoice(): void {
    if (!this.mayAct()) return;
    this.chosen = [];
    this.hold(undefined, 'Which servers should be separated? Press their numbers, then Enter.');
  }

  private toggleChosen(node: number): void {
    const { chosen } = this;
    if (!chosen) return;
    this.chosen = chosen.includes(node) ? chosen.filter((one) => one !== node) : [...chosen, node];
    this.actor.draw();
  }

  private applyChosen(): boolean {
    const groups = this.groupsOf(this.chosen ?? []);
    this.close();
    if (groups.every((group) => group.length > 0)) this.actor.act(partitionStep(groups));
    return true;
  }

  private groupsOf(chosen: number[]): number[][] {
    const { servers } = this.actor.moment.run;
    return [servers.filter((node) => chosen.includes(node)),
      servers.filter((node) => !chosen.includes(node))];
  }

  private itemsOf(gestures: Gesture[]): MenuContent['items'] {
    return gestures.filter(({ step }) => this.actor.offers(step));
  }
}
