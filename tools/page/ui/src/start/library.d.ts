// The module that library.mjs makes from scenarios/library when the page is built.
declare module 'scenario-library' {
  export interface BugLine {
    kind: 'correct' | 'broken' | 'context' | 'comment';
    text: string;
  }

  // The contents of a .bug file.
  export interface PlantedBug {
    name: string; // such as "vote_before_persist"
    title: string; // what the broken code does
    rule: string; // what correct code does
    text: string; // why the bug is wrong
    consequence: string;
    // Another Raft had the same bug, or a similar one. 'origin' is for all other sources.
    relation: 'seen in' | 'similar' | 'origin';
    sources: string;
    chip: string; // the short label that follows “Bug:” in the picture of the cluster
    room: string; // the ID of its group in the page's museum of bugs
    menu: number; // its place in the menu “Add a bug”; 0: none
    time: number; // when its run fails (µs)
    changes: { file: string; lines: BugLine[] }[];
  }

  // A group of related bugs in the page's museum of planted bugs, from rooms.json.
  export interface Room {
    id: string;
    title: string;
    text: string; // the principle that these bugs break
  }

  export const scenarios: Record<string, string>; // by path, such as "demos/figure_8"
  export const planted: PlantedBug[]; // the bugs of each group are in display order
  export const lessonFiles: [name: string, text: string][]; // from scenarios/lessons, in order
  export const recording: string; // hashicorp_stale_read.trace, in base64
  export const rooms: Room[];
}
