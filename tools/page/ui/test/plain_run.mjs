// A second, simpler reading of a trace. It shares no index with the page, ignores the trace's facts,
// and answers each question by going through the events. Servers and clients are names: "n1".

function nameOf(address) {
  if (address === 0) return '';
  return address < 64 ? `n${address}` : `c${address - 64}`;
}

// Returns the events as objects, with their details. The first has the number 1.
function eventsOf({ details, events, header: { schema }, texts }) {
  const wordOf = (list, value) => schema.labels.find(({ name }) => name === list)?.words[value];
  const all = Array.from({ length: events.count + 1 }, (_, seq) => {
    const row = schema.kinds.find(({ kind }) => kind === events.kind[seq]);
    const [time, cause, msg, term, op, a, b] = ['time', 'cause', 'msg', 'term', 'op', 'a', 'b'].map((key) => events[key][seq]);
    return {
      time, cause, msg, term, op, a, b, seq, kind: seq === 0 ? 'start' : row.name.replaceAll(' ', '_'),
      label: wordOf(row?.label, events.label[seq]), node: nameOf(events.node[seq]),
      peer: nameOf(events.peer[seq]), text: texts.has(seq) ? Buffer.from(texts.get(seq)).toString() : '',
    };
  });
  for (let i = 0; i < details.seq.length; ++i) {
    const [, name, type, list] = schema.details.find(([key]) => key === details.key[i]);
    const [event, value] = [all[details.seq[i]], details.value[i]];
    if (type === 'nodes' || type === 'groups') event[name] = [...event[name] ?? [], nameOf(value)];
    else event[name] = type === 'word' ? wordOf(list, value) : value;
  }
  return all;
}

// Returns true if the fault lets no message pass from one server to another.
function blocks(fault, from, to, healed) {
  const isHealed = healed.includes(from) || healed.includes(to);
  if (fault.label === 'partition') {
    const groups = fault.groups.join(' ').split('  ').map((group) => group.split(' '));
    return !isHealed && [from, to].every((node) => fault.groups.includes(node)) &&
      !groups.some((group) => group.includes(from) && group.includes(to));
  }
  const losesAll = /^(drop|damage)$/.test(fault.label) && !fault.messages && !fault.nth && !fault.share_ppm;
  if (fault.label !== 'cut' && !losesAll) return false;
  const isolates = fault.both_ways && fault.from.every((node) => fault.to.includes(node));
  const covers = (a, b) => fault.from.includes(a) && fault.to.includes(b) && !(isolates ? healed.includes(a) : isHealed);
  return covers(from, to) || (fault.both_ways === 1 && covers(to, from));
}

// Each method answers for the moment after the event `this.now`.
export class PlainRun {
  constructor(trace) {
    this.events = eventsOf(trace);
    this.byKind = new Map();
    for (const event of this.events) {
      if (!this.byKind.has(event.kind)) this.byKind.set(event.kind, []);
      this.byKind.get(event.kind).push(event);
    }
    this.servers = [...new Set(this.events.map(({ node }) => node))].filter((name) => name[0] === 'n');
    this.now = 0;
  }

  at(now) {
    return Object.assign(Object.create(this), { now });
  }
  get end() {
    return this.at(this.events.length);
  }

  // Returns the events so far that have one of these kinds and all these fields.
  all(kinds, fields = {}) {
    const wanted = Object.entries(fields);
    const found = [];
    for (const kind of kinds.split(' '))
      for (const event of this.byKind.get(kind) ?? []) {
        if (event.seq > this.now) break;
        if (wanted.every(([key, value]) => event[key] === value)) found.push(event);
      }
    return found.sort((x, y) => x.seq - y.seq);
  }
  last(kinds, fields) {
    return this.all(kinds, fields).at(-1);
  }

  isUp(node) {
    return this.last('boot crash', { node })?.kind === 'boot';
  }
  get running() {
    return this.servers.filter((node) => /boot|resume/.test(this.last('boot crash pause resume', { node })?.kind));
  }
  role(node) {
    const event = this.last('role boot crash', { node });
    return event?.kind === 'role' ? event.label : '';
  }
  term(node) {
    return this.last('term recovered', { node })?.term ?? 0;
  }
  get leaders() {
    return this.servers.filter((node) => this.role(node) === 'leader');
  }

  // Returns the term of each entry from index 1 on, or 0 if the entry came in a snapshot, and how
  // many entries are on the disk.
  log(node) {
    let [terms, durable, writes] = [[], 0, []];
    for (const { kind, a, b, term } of this.all('recovered append truncate snapshot_loaded persisting persisted', { node })) {
      if (kind === 'recovered') [terms, durable, writes] = [[], a, []];
      if (kind === 'append') terms[a - 1] = term;
      if (kind === 'snapshot_loaded') terms = Array(a).fill(0);
      if (kind === 'persisting') writes.push({ token: b, last: a });
      if (kind === 'persisted') durable = writes.filter(({ token }) => token <= b).at(-1)?.last ?? durable;
      if (kind !== 'truncate') continue;
      terms.length = a - 1;
      durable = Math.min(durable, a - 1);
      for (const write of writes) write.last = Math.min(write.last, a - 1);
    }
    return { terms, durable };
  }
  disksWith(index, term) {
    return this.servers.filter((node) => {
      const { durable, terms } = this.log(node);
      const met = (label) => this.all('fault_on', { label })
        .some(({ nodes, seq }) => nodes.includes(node) && seq > this.last('boot', { node })?.seq);
      // Only the next restart shows which entries a flipped bit has cost.
      const isRotten = met('log_rots') && !this.isUp(node) &&
        this.end.all('recovered', { node }).find(({ seq }) => seq > this.now)?.a < index;
      return !met('wipe') && !isRotten && durable >= index && [term, 0].includes(terms[index - 1]);
    });
  }
  isCommitted(index, term) {
    return this.all('commit').some(({ a, node, seq }) => a >= index && this.at(seq).log(node).terms[index - 1] === term);
  }

  // Returns the configuration that a server uses, or else the committed one. `sets` has the old
  // voters, if there are any, and the new ones.
  configuration(node) {
    const own = node ? this.last('configured recovered', { node }) : this.last('members');
    const { voters = this.servers, old_voters: old, learners = [] } =
      (own?.voters ? own : this.end.last('members', { a: 0 })) ?? {};
    return { sets: old ? [old, voters] : [voters], voters, learners, members: [...old ?? [], ...voters, ...learners] };
  }
  isMajority(node, nodes) {
    return this.configuration(node).sets.every((set) => 2 * set.filter((one) => nodes.includes(one)).length > set.length);
  }

  passes(from, to) {
    return !this.all('fault_on').some((fault) => !this.last('fault_off', { a: fault.a }) && blocks(fault, from, to,
      this.all('fault_on', { label: 'heal' }).filter(({ seq }) => seq > fault.seq).flatMap(({ nodes }) => nodes ?? [])));
  }
  // Returns the other running members for which `isLinked` holds.
  peers(node, isLinked = (other) => this.passes(node, other) && this.passes(other, node)) {
    const { members } = this.configuration(node);
    return this.running.filter((other) => other !== node && members.includes(other) && isLinked(other));
  }
  // Returns true if a fault loses or holds all messages of this kind on a link.
  stops(kind, from, to) {
    const isHealed = (fault) => this.last('fault_off', { a: fault.a }) || this.last('fault_on', { label: 'heal' })?.seq > fault.seq;
    return this.all('fault_on').some((fault) => /^(drop|damage|hold)$/.test(fault.label) && !fault.nth && !fault.share_ppm &&
      (fault.messages ?? kind) === kind && fault.from.includes(from) && fault.to.includes(to) && !isHealed(fault));
  }
  canCommit(node) {
    return this.isMajority(node, [node, ...this.peers(node).filter((other) => this.term(other) <= this.term(node) &&
      !this.stops('append_entries', node, other) && !this.stops('append_entries_reply', other, node))]);
  }
}
