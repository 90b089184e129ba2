// Defines the geometry of the stage, the picture of the cluster, and what may be highlighted on it.
import type { Place } from '../drawing/geometry.js';
import type { Seq } from '../engine/trace.js';
import type { Center, Conflict } from './facts.js';

export type { Place };

// The places where the cluster is drawn. 'panel' is the small picture in the view Investigate.
export type StageStyle = 'wide' | 'phone' | 'embed' | 'panel' | 'thumbnail';

export interface StageSize {
  width: number;
  height: number;
  style: StageStyle;
  top?: number; // the room above the rows for the caption; the default depends on the style
  hidden?: string[]; // the parts that a lesson leaves out, such as "logs"
  servers?: number[]; // from top to bottom; by default, in the order of their numbers
  hasNames?: boolean; // messages show their names, and the links get more room for them
}

export interface Span {
  left: number;
  width: number; // in px; 0: this part of the row isn't shown
}

// Each server has a row. From left to right, it has the links, the server, its log, and its store.
export interface StageLayout {
  style: StageStyle;
  width: number;
  height: number;
  top: number; // where the rows and their headings begin
  pitch: number; // the distance from one row to the next
  radius: number; // the radius of a server's circle
  box: number; // the height of an entry and of a store
  links: Span;
  log: Span;
  columns: number; // the number of log entries that fit in a row
  store: Span;
  servers: Map<number, Place>; // by address, from the top
  clients: Map<number, Place>; // where messages of a client start and end
  hasNames: boolean; // messages show their names
}

export interface StageOptions {
  center?: Center;
  conflict?: Conflict; // a violation to show: its servers are red and connected, and messages fade
  // A menu is open for these servers or this link: everything else fades. Nothing fades for a
  // client, because its card isn't on the canvas.
  focus?: { servers: number[]; link?: [number, number]; client?: number; message?: Seq };
  selected?: number; // the server that the inspector shows
  acting?: number; // the server at which the current event happens
  hovered?: [number, number]; // the link under the pointer
  cut?: [Place, Place]; // the line that the user is dragging
  groups?: number[][]; // the partition that the user is choosing
  hidden?: string[]; // the parts that a lesson leaves out, such as "timeouts"
  isStill?: boolean; // reduced motion: each message is a line with its symbol in the middle
}
