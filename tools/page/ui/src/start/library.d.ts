// The module that library.mjs makes from scenarios/library when the page is built.
declare module 'scenario-library' {
  export interface BugLine {
    kind: 'correct' | 'broken' | 'context' | 'comment';
    text: string;
  }

  // The contents of a .bug file.
  export interface PlantedBug {
    name: string; // "vote_before_persist"
    title: string; // what the broken code does
    rule: string; // what correct code does
    text: string; // why the bug is wrong
    consequence: string;
    relation: 'seen in' | 'similar' | 'origin'; // see scenarios/library/bugs/README.md
    sources: string;
    chip: string; // follows “Bug:” on the stage
    room: string; // the ID of a Room
    menu: number; // its place in the menu “Add a bug”; 0: none
    time: number; // when its run fails (µs)
    changes: { file: string; lines: BugLine[] }[];
  }

  // A group of bugs in the museum, from rooms.json.
  export interface Room {
    id: string;
    title: string;
    text: string; // the principle that these bugs break
  }

  export const scenarios: Record<string, string>; // by path, such as "demos/figure_8"
  export const planted: PlantedBug[]; // those of a room are in the museum's order
  export const lessonFiles: [name: string, text: string][]; // from scenarios/lessons, in order
  export const recording: string; // hashicorp_stale_read.trace, in base64
  export const rooms: Room[];
}
