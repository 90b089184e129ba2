// Pointer and touch on the stage: a click selects what lies there, and a drag partitions the
// network.
import { partitionStep } from '../live/gesture.js';
import { linkAt, nearest, type MessageSpot, partitionAt } from '../stage/hits.js';
import { partitionThrough } from '../stage/partition.js';
import type { Place, StageLayout } from '../stage/types.js';
import type { Moment } from '../stage/moment.js';

export interface Stage {
  readonly layout: StageLayout;
  readonly moment: Moment;
  readonly canAct: boolean; // false: the run can't be changed
  readonly messages: MessageSpot[]; // those that people can choose
  offers(step: string): boolean; // takes a step, or only its first word
  act(step: string): void;
}

interface PointerActions {
  chooseMessage(message: MessageSpot): void;
  chooseLink(link: [number, number], at: Place): void;
  choosePartition(at: Place): void;
  close(): void;
  hover(link: [number, number] | undefined): void;
  // The line that is being dragged, and the groups that it would separate.
  cut(line: [Place, Place] | undefined, groups: number[][] | undefined): void;
}

const dragFrom = 8; // px; a shorter move is a click

export class Pointer {
  private start: Place | undefined;
  private isDragging = false;
  private pressed: MessageSpot | undefined; // it moves on until the button is released

  constructor(
    private readonly scene: HTMLElement, private readonly stage: Stage,
    private readonly actions: PointerActions) {
    scene.addEventListener('pointerdown', (event) => this.press(event));
    scene.addEventListener('pointermove', (event) => this.move(event));
    scene.addEventListener('pointerup', (event) => this.release(event));
    scene.addEventListener('pointercancel', () => this.cancel());
    scene.addEventListener('pointerleave', () => !this.start && actions.hover(undefined));
  }

  private press(event: PointerEvent): void {
    if (event.button !== 0 || !event.isPrimary) return;
    this.start = this.placeOf(event);
    this.pressed = nearest(this.stage.messages, this.start);
    this.isDragging = false;
    this.scene.setPointerCapture(event.pointerId);
  }

  private move(event: PointerEvent): void {
    const { actions, stage, start } = this;
    const here = this.placeOf(event);
    if (!start) {
      const isMessage = stage.offers('drop') && nearest(stage.messages, here) !== undefined;
      this.scene.style.cursor = isMessage ? 'pointer' : '';
      const isFree = stage.canAct && stage.offers('cut') && !isMessage;
      actions.hover(isFree ? linkAt(stage.layout, here.x, here.y) : undefined);
      return;
    }
    if (!stage.canAct || !stage.offers('partition')) return;
    this.isDragging ||= Math.hypot(here.x - start.x, here.y - start.y) > dragFrom;
    if (!this.isDragging) return;
    actions.hover(undefined);
    actions.cut([start, here], partitionThrough(stage.layout, start, here));
  }

  private release(event: PointerEvent): void {
    const { actions, stage, start, isDragging } = this;
    this.start = undefined;
    this.isDragging = false;
    if (!start) return;
    const here = this.placeOf(event);
    if (!isDragging) return this.click(here);
    actions.cut(undefined, undefined);
    const groups = partitionThrough(stage.layout, start, here);
    if (groups) stage.act(partitionStep(groups));
  }

  private click(here: Place): void {
    const { actions, stage } = this;
    if (this.pressed) return actions.chooseMessage(this.pressed);
    if (!stage.canAct) return actions.close();
    if (partitionAt(stage.moment, stage.layout, here.y)) return actions.choosePartition(here);
    const link = linkAt(stage.layout, here.x, here.y);
    if (link) actions.chooseLink(link, here);
    else actions.close();
  }

  // Ends a drag without a partition. Returns false if there was none.
  cancel(): boolean {
    const wasDragging = this.isDragging;
    this.start = undefined;
    this.isDragging = false;
    this.actions.cut(undefined, undefined);
    return wasDragging;
  }

  private placeOf({ clientX, clientY }: PointerEvent): Place {
    const { left, top } = this.scene.getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  }
}
