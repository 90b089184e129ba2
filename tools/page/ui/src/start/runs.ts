// The runs of the start page. Their scenarios are in demos/ and bug_demos/ of the library.
import { planted, recording, scenarios } from 'scenario-library';

export interface StartRun {
  id: string; // in the URL
  title: string;
  text: string;
  file: string; // "split_brain.scenario"
  scenario: string;
  seed: string;
  picture: { time: number }; // time in µs
  bug?: string; // the name of the planted bug
  isSandbox?: boolean;
}

export interface RunText {
  title: string;
  text: string;
  time: number; // of the picture (µs)
  bug?: string;
}

// Returns the run of a scenario, such as "demos/split_brain".
export function runOf(path: string, { bug, text, time, title }: RunText): StartRun {
  const id = path.split('/').pop()!;
  const scenario = scenarios[path];
  const [, seed = '1'] = /^seed\s+(\d+)/m.exec(scenario) ?? [];
  return { id, title, text, file: `${id}.scenario`, scenario, seed, picture: { time }, bug };
}

// Returns the run of a planted bug, with the moment at which it fails.
function runWith(bug: string, title: string, text: string): StartRun {
  const { time } = planted.find(({ name }) => name === bug)!;
  return runOf(`bug_demos/${bug}`, { title, text, time, bug });
}

// Only stored links lead to this run. They name it by its ID, so its settings must not change.
export const healthy = runOf('demos/healthy', {
  title: 'A healthy cluster', text: 'Five servers elect a leader, and two clients write to it.',
  time: 700_000,
});

// The run to play with. Like the lessons, it uses Raft as the paper describes it.
export const sandbox: StartRun = {
  ...healthy, id: 'sandbox', title: 'Sandbox', file: 'sandbox.scenario', isSandbox: true,
  scenario: healthy.scenario.replace(/^raft .*/m, '$&\nraft       pre-vote off check-quorum off'),
};

// The page can't run a library, so this run is a recording. The library's test keeps it up to date.
export const libraryRun = {
  id: 'hashicorp_stale_read', name: 'A stale read in hashicorp/raft 1.7.3', recording,
};

// Moves at the top of the start page.
export const busy = runOf('demos/busy', {
  title: 'A busy cluster', text: 'Two clients write all the time.', time: 500_000,
});

export const runs: StartRun[] = [
  runOf('demos/first_election', {
    title: 'First election', text: 'There is no leader until an election timeout fires.',
    time: 262_000,
  }),
  runOf('demos/the_leader_crashes', {
    title: 'The leader crashes', text: 'It crashes during a write. Which server takes over?',
    time: 872_000,
  }),
  runOf('demos/split_brain', {
    title: 'Split brain that isn’t',
    text: 'Two servers believe they lead, but only one can commit.', time: 953_000,
  }),
  runOf('demos/figure_8', {
    title: 'Figure 8', text: 'A majority has an entry, but it isn’t committed yet.',
    time: 1_350_000,
  }),
  runOf('demos/power_failure', {
    title: 'Power failure', text: 'All five servers crash. Acknowledged writes must survive.',
    time: 669_000,
  }),
  runOf('demos/lost_reply', {
    title: 'Lost reply', text: 'The write succeeded, but the reply is lost. The client retries.',
    time: 529_000,
  }),
  runOf('demos/catching_up', {
    title: 'Catching up', text: 'One server missed 20 entries and needs them all.',
    time: 1_290_000,
  }),
  runOf('demos/one_way_link', {
    title: 'One-way link', text: 'One server receives nothing and keeps requesting votes.',
    time: 1_092_000,
  }),
  runOf('demos/new_members', {
    title: 'Membership change', text: 'Joint consensus replaces two servers.',
    time: 600_000,
  }),
  runOf('demos/snapshot', {
    title: 'Snapshot', text: 'A follower needs compacted entries, so it gets a snapshot.',
    time: 761_000,
  }),
  runWith('vote_before_persist', 'Two leaders in one term',
    'A server forgets its vote and votes again.'),
  runWith('read_local_leader', 'Stale read', 'A deposed leader returns an old value.'),
];
