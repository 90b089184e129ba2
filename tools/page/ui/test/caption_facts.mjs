// Says what each sentence of Watch claims, and checks that against a PlainRun. A sentence that has
// no row here counts as false, so a new caption needs one.

const numberWords = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
const number = (word) => (/^\d/.test(word) ? Number(word) : numberWords.indexOf(word.toLowerCase()));
const names = (text = '') => text.match(/\b[nc]\d+\b/g) ?? [];
const same = (a, b) => [...new Set(a)].sort().join() === [...new Set(b)].sort().join();
const within = (nodes, others) => nodes.filter((node) => others.includes(node));
const is = (event, fields) => Object.entries(fields).every(([key, value]) => event?.[key] === value);

// Returns true if "2 of 3 old and 1 of 3 new" is what `count` gives for the sets of voters.
function isShare(words, { sets }, count) {
  const shares = [...words.matchAll(/(\w+) of (\w+)/g)].map(([, part, whole]) => `${number(part)}/${number(whole)}`);
  return shares.join() === sets.map((set) => `${count(set)}/${set.length}`).join();
}
const isShareOf = (words, configuration, nodes) => isShare(words, configuration, (set) => within(set, nodes).length);
const isNeeded = (words, configuration) => isShare(words, configuration, (set) => Math.floor(set.length / 2) + 1);

// Returns true if the words have the operation's key and its last value, as far as they aren't cut.
function tells(run, op, words) {
  const [, key, ...values] = run.last('invoke', { op })?.text.split(' ') ?? [];
  if (/Whitewater's final (write|read)/i.test(words)) return key === 'closing';
  return key !== undefined && [key, ...values.slice(-1)].every((word) => words.includes(word.slice(0, 10)));
}
const entriesWith = (run, words) => run.all('proposed').filter(({ op }) => tells(run, op, words));
const holds = (run, node, { a, term }) => run.log(node).terms[a - 1] === term;

// Returns the server that the client asked before, and the answers that have reached it since.
function attempt({ run, event: { node, op, seq } }) {
  const before = run.at(seq - 1).last('send', { node, op });
  const answers = run.at(seq).all('deliver', { node, op }).filter((one) => one.seq > before.seq);
  return { asked: before.peer, answers: answers.map(({ msg }) => run.events[msg]) };
}
const refusal = (c, server) => attempt(c).answers.find(({ node, outcome }) => node === server && /refused|busy/.test(outcome));

const sameInstant = ({ run, event }, kind, fields) => run.end.all(kind, { time: event.time, ...fields });
const before = ({ run, event }) => run.at(event.seq - 1);
const near = ({ run }, node) => [node, ...run.peers(node)];
const isTooFew = (run, node, nodes, words) => !run.isMajority(node, nodes) && run.configuration(node).sets.some((set) =>
  (/^no /i.test(words) ? within(set, nodes).length === 0 : isShareOf(words, { sets: [set] }, nodes)));
const anyConfiguration = (run, test) => ['', ...run.servers].some((node) => test(run.configuration(node), node));
const happens = (kind) => (c, who) => c.event.kind === kind &&
  same(sameInstant(c, kind, { cause: c.event.cause }).map(({ node }) => node), /^All/.test(who) ? c.run.servers : names(who));
const removedBy = (c) => before(c).log(c.event.node).terms.map((term, i) => ({ a: i + 1, term })).slice(c.event.a - 1);
// Returns the highest index that a leader has committed. A follower with a bug may claim more.
const knownCommit = (c) => before(c).all('commit').sort((x, y) => y.a - x.a)
  .find(({ node, seq }) => c.run.at(seq).role(node) === 'leader')?.a ?? 0;
const committedBy = (c) => {
  const known = knownCommit(c);
  return c.run.all('proposed').filter((entry) => entry.a <= c.event.a && entry.a > known && holds(c.run, c.event.node, entry));
};
const isSafeCommit = ({ run, event: { a, node } }) => run.log(node).terms[a - 1] === run.term(node) &&
  run.isMajority(node, run.disksWith(a, run.term(node)));
const commits = (c, what) => c.event.kind === 'commit' && (/^\d+ entries$/.test(what)
  ? c.event.a - knownCommit(c) === parseInt(what, 10)
  : what.split(' and ').every((part) => committedBy(c).some(({ op }) => tells(c.run, op, part))));
const lastHeard = (run, node) => run.all('deliver', { node }).findLast(({ label }) => /^(append_entries|install_snapshot|timeout_now)$/.test(label));
const next = ({ run, event }, kinds) => run.end.all(kinds, { node: event.node }).find(({ seq }) => seq > event.seq);
const tooFew = '(\\w+ of \\w+ (?:old |new )?\\w+ (?:isn’t|aren’t) a majority|[Nn]o (?:old |new )?voter is available)';

// In a pattern, N is a name, L is a list of names, and # is a number. `c.who` is the first name of
// the caption.
const servers = [
  ['(One|\\w+) servers? starts?(?:, and none of them leads)?', ({ run }, count) => number(count) === run.servers.length && run.leaders.length === 0],
  ['Only L can vote', ({ run }, list) => same(names(list), run.configuration().voters)],
  ['(All \\w+ servers|n[\\dn, ad]+) crash(?:es)?', happens('crash')],
  ['N, the leader, crashes', (c, node) => is(c.event, { kind: 'crash', node }) && before(c).role(node) === 'leader' &&
    c.run.leaders.every((other) => c.run.term(other) <= c.run.term(node))],
  ['(All \\w+ servers|n[\\dn, ad]+) pauses?', happens('pause')],
  ['(All \\w+ servers|n[\\dn, ad]+) resumes?', happens('resume')],
  ['(All \\w+ servers|n[\\dn, ad]+) restarts?', happens('boot')],
  ['L (?:is|are) replaced', (c, list) => names(list).every((node) => sameInstant(c, 'replaced', { node }).length > 0)],
  ['N can’t restart', (c, node) => is(c.event, { kind: 'boot', node }) && !c.run.isUp(node)],
  ['It stops again at once', (c) => sameInstant(c, 'crash', { node: c.who }).length > 0],
  ['Its disk (?:has no entries|still has # entr(?:y|ies))', (c, count = '0') => is(sameInstant(c, 'recovered', { node: c.who })[0], { a: number(count) })],
  ['It starts from its snapshot up to entry #', (c, a) => sameInstant(c, 'snapshot_loaded', { node: c.who, a: number(a) }).length > 0],
  ['No server (?:is running|runs anymore)', ({ run }) => run.running.length === 0],
  ['(?:Only )?(\\w+ of .*) (?:are running|still runs?), which is enough', ({ run }, share) =>
    anyConfiguration(run, (one, node) => isShareOf(share, one, run.running) && run.isMajority(node, run.running))],
  ['(?:Only )?(\\w+ of .*) still runs?(, which is too few to commit safely)?', ({ run }, share, stuck) =>
    anyConfiguration(run, (one) => isShareOf(share, one, run.running)) && !(stuck && run.running.some((node) => run.isMajority(node, run.running)))],
  ['It loses (?:# entries that weren’t|(?!its vote).*, which wasn’t) on its disk yet', (c, count = '1') => {
    const { terms, durable } = before(c).log(c.event.node);
    const back = c.run.end.all('recovered', { node: c.event.node }).find(({ seq }) => seq > c.event.seq);
    return terms.length - (back?.a ?? durable) === number(count);
  }],
  ['It loses its vote for (\\w+), which wasn’t on its disk yet', (c, peer) => {
    const vote = before(c).last('vote', { node: c.who });
    const back = c.run.end.all('recovered', { node: c.who }).find(({ seq }) => seq > c.event.seq);
    return vote.peer === (peer === 'itself' ? c.who : peer) && !is(back, { term: vote.term, peer: vote.peer });
  }],
  ['It doesn’t know yet that N leads now', ({ run, event }, node) => run.role(node) === 'leader' && run.term(node) > run.term(event.node)],
];

const links = [
  ['All servers can reach each other again', ({ run }) => run.servers.every((a) => run.servers.every((b) => a === b || run.passes(a, b)))],
  ['Only L are still in one part', ({ run }, list) => run.servers.every((a) => run.servers.every((b) =>
    a === b || !run.passes(a, b) || [a, b].every((node) => names(list).includes(node))))],
  ['L can’t reach L(?: anymore)?', ({ run }, few, many) => names(few).every((a) => names(many).every((b) => a === b || !run.passes(a, b)))],
  ['L (?:is|are) (?:isolated|cut off from the others)', ({ run }, list) =>
    names(list).every((a) => run.servers.every((b) => names(list).includes(b) || !run.passes(a, b)))],
  ['The scenario chooses the next leader', ({ event, run }) => is(run.events[event.cause], { kind: 'step', label: 'elect' })],
  ['The partition ends', ({ event }) => is(event, { kind: 'fault_off', label: 'partition' })],
  ['There was nothing to heal', (c) => sameInstant(c, 'fault_off deliver', { cause: c.event.seq }).length === 0 &&
    c.run.servers.every((a) => c.run.servers.every((b) => before(c).passes(a, b) === c.run.passes(a, b)))],
];

// The words that each kind of fault has. All names in them must be in the fault's own text.
const faults = {
  partition: /partitioned|two halves/, heal: /healed/, cut: /is cut|hear|don’t arrive/, slow: /longer/, drop: /lost/,
  delay: /later/, duplicate: /twice/, damage: /damaged/, hold: /held back/, release: /released/, wipe: /empty disk/,
  disk_slow: /longer to sync/, disk_full: /is full/, disk_mends: /works again/, clock_step: /jump/, clock_drift: /% too/,
  clock_freezes: /stop/, clock_mends: /right speed/, sync_fails: /fails to sync/, write_fails: /fails to write/, rots: /flipped bit/,
  snapshot_fails: /fail to take/, restore_fails: /fail to load/,
  apply_slow: /late/, apply_mends: /at once again/, backup: /backed up/, restore: /its backup/,
};
function tellsFault({ event }, words) {
  const pattern = faults[event.label?.replace(/_once$|^\w+_(?=rots)/, '')];
  return event.kind === 'fault_on' && pattern?.test(words) &&
    names(words).every((name) => [event.nodes, event.from, event.to, event.groups].flat().includes(name));
}

const elections = [
  ['N is leader of term #', ({ event }, node, term) => is(event, { kind: 'role', label: 'leader', node, term: number(term) })],
  ['It won (.*) votes', ({ run, event: { node, term } }, share) =>
    isShareOf(share, run.configuration(node), run.all('vote_received', { node, term }).map(({ peer }) => peer))],
  ['N leads(?: and sends heartbeats)?', ({ run }, node) => run.role(node) === 'leader'],
  ['N leads alone', ({ run }, node) => run.role(node) === 'leader' && same(run.configuration(node).members, [node])],
  ['N leads in the joint phase', ({ run }, node) => run.role(node) === 'leader' && run.configuration(node).sets.length === 2],
  ['No server leads', ({ run }) => within(run.leaders, run.running).length === 0],
  ['No server can win a majority', ({ run }) => !run.running.some((node) => run.isMajority(node, run.running))],
  ['L believe they lead(?:, but (only n\\d+|none) reaches a majority)?', ({ run }, list, able) =>
    same(within(names(list), run.leaders), names(list)) && (!able || same(names(list).filter((node) => run.canCommit(node)), names(able)))],
  [`N (reaches nobody|reaches only [^.]*), and ${tooFew}`, (c, node, list, share) =>
    same(names(list), c.run.peers(node)) && isTooFew(c.run, node, near(c, node), share)],
  ['N still leads, but reaches (nobody|only .*)', ({ run }, node, list) => run.role(node) === 'leader' && same(names(list), run.peers(node))],
  [`${tooFew}, so it can’t safely commit .*`, (c, share) => isTooFew(c.run, c.who, near(c, c.who), share)],
  [tooFew, ({ run, who, text }, share) => (who ? isTooFew(run, who, names(text), share)
    : anyConfiguration(run, (_, node) => isTooFew(run, node, run.running, share)))],
  ['N still leads, because it reaches a majority', ({ run }, node) => run.role(node) === 'leader' && run.canCommit(node)],
  ['It doesn’t need L for that', (c, far) => within(names(far), near(c, c.who)).length === 0],
  ['L asks? for votes in term #', ({ run }, list, term) => names(list).every((node) => run.role(node) === 'candidate' && run.term(node) === number(term))],
  ['N told it to take over, so it doesn’t wait for a timeout', ({ run, event }, peer) => is(run.events[event.cause], { label: 'timeout_now', peer })],
  ['It needs (.*) votes, (including its own|and its own doesn’t count)', ({ run, who }, share, own) =>
    isNeeded(share, run.configuration(who)) && run.configuration(who).sets.flat().includes(who) === own.startsWith('including')],
  ['It (?:now )?needs (.*) voters to commit', ({ run, who }, share) => isNeeded(share, run.configuration(who))],
  ['N asks for votes, but is no longer a member', ({ run }, node) => /candidate/.test(run.role(node)) && !run.configuration().members.includes(node)],
  ['It doesn’t know that its removal is committed', ({ run, who }) => !(run.last('commit', { node: who })?.a >= run.last('members').a)],
  ['N is the only voter', ({ run }, node) => same(run.configuration(node).sets.flat(), [node])],
  ['N hears nobody and reaches nobody', ({ run }, node) => run.peers(node, (other) => run.passes(node, other) || run.passes(other, node)).length === 0],
  ['N hears nobody, so it asks for votes', ({ run }, node) => run.peers(node, (other) => run.passes(other, node)).length === 0],
  ['N asks for votes, but (hears|reaches) (only .*|nobody)', ({ run }, node, verb, list) => /candidate/.test(run.role(node)) &&
    same(names(list), run.peers(node, (other) => (verb === 'hears' ? run.passes(other, node) : run.passes(node, other))))],
  ['No answer can reach it', ({ run, who }) => run.peers(who, (other) => run.passes(other, who)).length === 0],
  ['(?:So its own vote is|Its own vote (isn’t)) enough', ({ run, who }, not) => run.isMajority(who, [who]) === !not],
  ['N hasn’t heard from a leader(?: and asks for votes)?', ({ run, event }, node) => event.node === node && !lastHeard(run, node)],
  ['N last heard from a leader (?:just now|([\\d.]+)\\s(\\S+) ago)(?: and asks for votes)?', ({ run, event }, node, count = 0, unit = '') => event.node === node &&
    Math.floor((event.time - lastHeard(run, node)?.time) / 1000) === Math.round(count * (unit === 's' ? 1000 : 1))],
  ['It asks whether the others would vote for it', (c) => sameInstant(c, 'send', { node: c.who, label: 'pre_vote' }).length > 0],
  ['N doesn’t vote for N', ({ event }, node, peer) => is(event, { node, peer, outcome: 'refused' })],
  ['N’s log lacks (.*)', ({ run, event }, node, what) => {
    const { terms } = run.log(event.node);
    const asked = run.events[run.events[event.cause].msg];
    const lacked = { a: terms.length, term: terms.at(-1) || run.last('snapshot_loaded', { node: event.node }).term };
    return !holds(run.at(asked.seq), node, lacked) && (/^an entry/.test(what) || entriesWith(run, what).some((one) => is(one, lacked)));
  }],
  ['N hears from N and follows it', (c, node, peer) => is(c.event, { kind: 'role', node, peer }) && is(c.run.events[c.event.cause], { kind: 'deliver', peer })],
  ['N leads a later term, so N steps down', ({ run, event }, leader, node) => run.last('role', { node: leader, label: 'leader', term: event.term }) &&
    run.last('role', { node, label: 'leader' }).term < event.term],
  ['N steps down for N', ({ run, event }, node, peer) => run.last('transferring', { node }).peer === peer && run.events[event.cause].peer === peer],
  ['Its successor is in term #', ({ run, text }, term) => run.term(names(text)[1]) >= number(term)],
  ['N hears of term # and steps down', (c, node, term) => before(c).role(node) === 'leader' &&
    is(c.run.events[c.event.cause], { kind: 'deliver', node, term: number(term) })],
  ['N steps down(, because it is no longer a voter)?', (c, node, left) => before(c).role(node) === 'leader' && c.run.role(node) !== 'leader' &&
    !(left && c.run.configuration(node).voters.includes(node))],
  ['It tells N to take over', (c, peer) => sameInstant(c, 'send', { node: c.who, peer, label: 'timeout_now' }).length > 0],
  ['It no longer reaches a majority', (c) => !c.run.isMajority(c.who, near(c, c.who))],
];

const requests = [
  ['N asks N to (.*)', (c, node, peer, deed) => is(c.event, { kind: 'send', node, peer }) && tells(c.run, c.event.op, deed)],
  ['(.*), so N asks N (again|instead)', (c, reason, node, peer, how) => is(c.event, { kind: 'send', node, peer }) &&
    (attempt(c).asked === peer) === (how === 'again') && holdsIn(reasons, c, reason)],
  ['It (?:still )?wants to (.*)', (c, deed) => tells(c.run, c.event.op, deed)],
  ['N learns that (.* isn’t .*)', ({ event }, node) => is(event, { kind: 'result', node }) && /^failed/.test(event.label)],
  ['N learns that (.*)', (c, node, what) => is(c.event, { kind: 'result', node, label: 'ok' }) && tells(c.run, c.event.op, what)],
  ['N reads (.*) and gets (?:no value|(.*))', (c, node, key, value) => tells(c.run, c.event.op, key) &&
    is(c.event, { node, label: value ? 'value' : 'none' }) && (!value || value.includes(c.event.text.slice(0, 10)))],
  ['N gets the answer to (.*)', (c, node, what) => is(c.event, { kind: 'result', node }) && c.event.peer !== '' && tells(c.run, c.event.op, what)],
  ['No server accepts N’s request', ({ event }, node) => is(event, { kind: 'result', node, label: 'refused' })],
  ['N gives up waiting for an answer', ({ event }, node) => is(event, { kind: 'result', node, label: 'timeout' })],
  ['N’s session has expired', ({ run, event }) => run.events[run.events[event.cause].msg].outcome === 'expired'],
  ['It can’t know whether its request to (.*) took effect', (c, deed) => c.event.label === 'timeout' && tells(c.run, c.event.op, deed)],
  ['The reply to N is lost', ({ event }, peer) => is(event, { kind: 'drop', label: 'reply', peer })],
  ['So N doesn’t know that its write succeeded', ({ run, event: { op, msg } }) =>
    run.events[msg].outcome === 'done' && !['ok', 'value', 'none'].includes(run.last('result', { op })?.label)],
  ['N is overloaded and refuses a request', ({ event }, node) => is(event, { kind: 'overloaded', node })],
  ['N answers a read without asking the others', (c, node) => is(c.event, { kind: 'read_confirmed', node }) && c.run.events[c.event.cause].label === 'request'],
  ['It has a lease, so it assumes that no other server can lead yet', ({ run, who, event }) => {
    const until = run.last('leased', { node: who }).b;
    return until < 0 || until > event.time;
  }],
];

// Why a client sends its request again.
const reasons = [
  ['No answer came from N', (c, server) => attempt(c).asked === server && !attempt(c).answers.some(({ node }) => node === server)],
  ['N has refused', refusal],
  ['N doesn’t lead', (c, server) => refusal(c, server) && c.run.role(server) !== 'leader'],
  ['N can’t answer yet', (c, server) => refusal(c, server) && c.run.role(server) === 'leader'],
  ['The session is open', (c) => attempt(c).answers.at(-1)?.outcome === 'opened'],
  ['The session has expired', (c) => attempt(c).answers.at(-1)?.outcome === 'expired'],
];

const appliedAs = ({ run, event: { a, term } }, node) => run.end.all('apply', { a, term, ...node && { node } })[0]?.label;

const logs = [
  ['N (?:sends|appends) (.*) to its (followers|log)', (c, node, what, where) => is(c.event, { kind: 'proposed', node }) &&
    tells(c.run, c.event.op, what) && (where === 'log' || c.run.configuration(node).members.some((other) => other !== node))],
  ['N appends an entry that opens a session', (c) => appliedAs(c) === 'opened'],
  ['N gets (.*) from an expired session', (c) => appliedAs(c) === 'expired'],
  ['N gets (.*) again', (c, node, what) => c.event.node === node && tells(c.run, c.event.op, what) &&
    before(c).all('proposed', { op: c.event.op }).some((entry) => [entry.term, 0].includes(c.run.log(node).terms[entry.a - 1]))],
  ['It doesn’t recognize the retry, so it will apply it twice', (c) => appliedAs(c, c.who) === 'executed'],
  ['It recognizes the retry, so it will apply it only once', (c) => /duplicate|outdated/.test(appliedAs(c, c.who))],
  ['The (joint|new) configuration is committed', ({ event }, which) => event.kind === 'members' && (which === 'joint') === ('old_voters' in event)],
  ['(.*) (?:is|are) committed', (c, what) => commits(c, what) && isSafeCommit(c)],
  ['N treats (.*) as committed', (c, node, what) => c.event.node === node && commits(c, what)],
  ['(\\d+ of .*) (?:disks|voters) have (?:it|them), (?:which is a majority|a majority of each|and \\d+ are enough)', ({ run, event: { a, node } }, share) => {
    const disks = run.disksWith(a, run.log(node).terms[a - 1]);
    return isShareOf(share, run.configuration(node), disks) && run.isMajority(node, disks);
  }],
  ['(\\w+ of .*) (?:disks|voters) have (.*), but it isn’t committed', ({ run }, share, what) => entriesWith(run, what).some(({ a, term }) =>
    !run.isCommitted(a, term) && anyConfiguration(run, (one) => isShareOf(share, one, run.disksWith(a, term))))],
  ['It is from term #, and a leader may count only copies from its own term', ({ run, text }, term) =>
    entriesWith(run, text).some((entry) => entry.term === number(term)) && run.servers.some((node) => run.term(node) > number(term))],
  ['N has missed # entries so far', ({ run, event }, node, count) => event.a - run.log(node).terms.length === number(count)],
  ['N removes (?:an entry|# entries|(.*))(?: from its log|, although a majority had it)', (c, node, count = '1', what) =>
    is(c.event, { kind: 'truncate', node }) &&
    (what ? entriesWith(c.run, what).some((entry) => removedBy(c).some((one) => is(entry, one))) : removedBy(c).length === number(count))],
  ['(?:It was|They were) never committed, so the log of N replaces (?:it|them)', (c, peer) =>
    c.run.events[c.event.cause].peer === peer && !removedBy(c).some(({ a, term }) => c.run.isCommitted(a, term))],
  // This follows “although a majority had it”, and checks that, too.
  ['Only a commit makes an entry safe', (c) => removedBy(c).every(({ a, term }) =>
    !c.run.isCommitted(a, term) && before(c).isMajority(c.event.node, before(c).disksWith(a, term)))],
  ['N gets # entries that it missed', (c, node, count) => sameInstant(c, 'append', { node, cause: c.event.cause }).length === number(count)],
  ['(?:It still lacks #|Now it has them all)', ({ run, event }, count = '0') =>
    Math.max(0, run.log(run.events[event.cause].peer).terms.length - event.a) === number(count)],
  ['N takes a snapshot of its data', ({ event }, node) => is(event, { kind: 'snapshot_taken', node })],
  ['It can replace the log up to entry #', ({ event }, a) => event.a === number(a)],
  ['N gets a snapshot up to entry #', ({ event }, node, a) => is(event, { kind: 'snapshot_loaded', node, a: number(a) })],
  ['N sent it in place of those entries', ({ run, who }, peer) => run.last('deliver', { node: who, peer, label: 'install_snapshot' })],
];

// Returns true if "lets n4 vote and removes itself" is the difference between two configurations.
function isChange(c, node, words) {
  const [old, now] = [before(c), c.run].map((run) => run.configuration(node));
  const named = (pattern) => names(pattern.exec(words.replaceAll('itself', node))?.[1]);
  const added = (list, known) => list.filter((one) => !known.includes(one));
  return same(named(/lets (.*) vote/), added(now.voters, old.voters)) &&
    same(named(/makes (.*) learner/), added(now.learners, old.learners)) &&
    same(named(/removes (.*)/), added(old.members, now.members));
}

const changes = [
  ['N goes back to an earlier configuration', (c, node) => c.event.a < before(c).last('configured', { node }).a],
  ['N starts to change the voters to L', ({ event }, node, list) => event.node === node && event.old_voters && same(names(list), event.voters)],
  ['N ends the joint phase', (c, node) => before(c).configuration(node).sets.length === 2 && !c.event.old_voters],
  ['The (?:voters are|only voter is) L', ({ event }, list) => same(names(list), event.voters)],
  ['N starts to transfer its leadership to N', ({ event }, node, peer) => is(event, { kind: 'transferring', node, peer })],
  ['N gives up the transfer', ({ event }, node) => is(event, { kind: 'transferring', node, peer: '' })],
  ['It refuses writes, so that N can get its whole log', (c) => next(c, 'proposed transferring role crash')?.kind !== 'proposed'],
  ['It accepts writes again', ({ run, who }) => run.role(who) === 'leader'],
  ['It no longer has the later one', (c) => !holds(c.run, c.who, before(c).last('configured', { node: c.who }))],
  ['N ((?:lets|makes|removes|keeps the members).*)', isChange],
];

// These explain Raft or the sentence before them, and claim nothing more about the run. They must hold
// for a Raft with bugs, too, so none may say what a server will do.
const rules = [
  'The first one whose election timeout expires asks for votes', 'If it crashes, nobody can take over',
  'They tell the others that no election is needed', 'Its heartbeats stop, which is how the others can notice',
  'Only what is on their disks survives', 'Messages wait until it resumes, and its memory stays as it is',
  'The new disk is empty or older', 'They read their logs from disk', 'A later term always wins',
  'Each server may vote only once per term, so that at most one of them wins',
  'So nothing has changed', 'Too many of its entries aren’t committed yet',
  'With a session, the servers can recognize a client’s retries',
  'The servers can’t tell whether it is a retry, so they must not execute it',
  'In this joint phase, decisions need a majority of the old voters and of the new ones',
  'A learner gets the log, but must not count for a majority', 'The old voters may no longer decide alone',
].map((pattern) => [pattern, () => true]);

const rows = [...rules, ...servers, ...links, ...elections, ...requests, ...logs, ...changes, ['(.*)', tellsFault]];
const groups = { N: '([nc]\\d+)', L: '([nc]\\d+(?:,? (?:and )?[nc]\\d+)*)', '#': '(\\w+)' };
const patterns = new Map([...rows, ...reasons].map(([pattern]) =>
  [pattern, new RegExp(`^${pattern.replace(/\b[NL]\b(?!n\])|#/g, (mark) => groups[mark])}$`)]));

export const unusedPatterns = new Set(patterns.keys());

function holdsIn(table, context, sentence) {
  const [pattern, check] = table.find(([name]) => patterns.get(name).test(sentence)) ?? [];
  unusedPatterns.delete(pattern);
  return Boolean(check?.(context, ...patterns.get(pattern).exec(sentence).slice(1)));
}

// Returns the sentences of a caption that are false after its event, after the related events of
// the same instant, and after the whole instant.
export function falseSentences(plain, { seq, text, detail }) {
  const event = plain.events[seq];
  let [related, end] = [seq, seq];
  while (plain.events[end + 1]?.time === event.time) {
    const { cause, kind } = plain.events[++end];
    if (cause === seq || (cause === event.cause && kind === event.kind)) related = end;
  }
  const sentences = `${text} ${detail}`.trim().replace(/\.$/, '').split(/\. (?=[A-Z0-9n])/);
  const isTrue = (sentence) => [seq, related, end].some((now) =>
    holdsIn(rows, { run: plain.at(now), event, text, who: names(text)[0] }, sentence));
  return sentences.filter((sentence) => !isTrue(sentence));
}

// Returns true if the center of the ring says what `run` shows at its moment.
export function isTrueCenter(run, { kind, title, boxes, note }) {
  const [who] = names(title);
  if (kind === 'idle')
    return who ? run.role(who) === 'leader' && title.startsWith(`Term ${run.term(who)},`) : within(run.leaders, run.running).length === 0;
  const filled = boxes.filter(({ isFilled }) => isFilled).map(({ node }) => `n${node}`);
  const shows = (node, nodes) => same(filled, within(run.configuration(node).sets.flat(), nodes)) && isShareOf(note, run.configuration(node), nodes);
  if (kind === 'vote') {
    const votes = run.all('vote_received', { node: who, term: run.term(who) }).filter(({ seq }) => seq > run.last('boot', { node: who }).seq);
    return shows(who, /^(candidate|leader)$/.test(run.role(who)) ? votes.map(({ peer }) => peer) : []);
  }
  return run.all('proposed').reverse().some(({ a, node, op, term }) => (title === `entry ${a}` || tells(run, op, title)) &&
    shows(node, run.disksWith(a, term)) && (!note.endsWith('committed') || run.isCommitted(a, term)));
}
