//! A single server that answers clients from its keys, and saves at random after a restart.

use whitewater::disk::{self, Entry, EntryKind, Save, Snapshot};
use whitewater::{Event, Member, Outcome, Request, Role, Status};

use crate::process::note;

/// The first start commits this many entries, so that snapshots can cover them.
const COMMITTED: u64 = 30;
/// It also writes these, which later starts may remove and write again.
const LAST: u64 = 40;

pub struct Storage(Role);

impl Storage {
    pub fn start() -> Self {
        if disk::term() == 0 {
            Save::new().vote(1, Some(1)).sync();
            whitewater::report(&Status { role: Role::Leader, term: 1, ..Status::default() });
            Save::new().append(1, (1..=LAST).map(entry)).sync();
            return Self(Role::Leader);
        }
        if let Some(before) = disk::key("contents") {
            assert_eq!(String::from_utf8_lossy(&before), contents());
            note("compared", disk::first_index());
        }
        Self(Role::Follower)
    }

    pub fn step(&mut self, event: Event) {
        match event {
            Event::Request { id, request } => whitewater::answer(id, serve(request)),
            Event::Operation { name, .. } if name == "strangers" => save_strangers(),
            Event::Operation { .. } => {
                (0..3).for_each(|_| random_save().sync());
                Save::new().key("contents", contents()).sync();
            }
            _ => {}
        }
    }

    pub fn status(&self) -> Status {
        let (commit_index, applied_index) = (COMMITTED, COMMITTED);
        Status {
            role: self.0,
            term: disk::term(),
            commit_index,
            applied_index,
            ..Status::default()
        }
    }
}

fn serve(request: Request) -> Outcome {
    let read = |key: &[u8]| disk::key(&String::from_utf8_lossy(key));
    let (value, key) = match request {
        Request::Get { key } => return read(&key).map_or(Outcome::NoMatch, Outcome::Found),
        Request::Put { key, value } => (value, key),
        Request::Delete { key } => (Vec::new(), key),
        Request::Append { key, value } => ([read(&key).unwrap_or_default(), value].concat(), key),
        Request::Cas { key, expected, value } if read(&key) == Some(expected.clone()) => {
            (value, key)
        }
        Request::Cas { .. } => return Outcome::NoMatch,
    };
    Save::new().key(&String::from_utf8_lossy(&key), value).sync();
    Outcome::Done { index: None }
}

fn entry(index: u64) -> Entry {
    let kind = [EntryKind::Command, EntryKind::Noop, EntryKind::WrappedCommand][index as usize % 3];
    Entry { term: 1, kind, tag: index as u32 % 2, data: vec![index as u8; 2] }
}

fn contents() -> String {
    let log = (disk::first_index(), disk::last_index(), disk::entries(..), disk::snapshot());
    format!("{:?}", (disk::term(), disk::voted_for(), disk::key("a"), log))
}

/// Saves a snapshot with members that the cluster never had.
fn save_strangers() {
    let snapshot = Snapshot { index: COMMITTED, term: 1, ..Snapshot::default() };
    let members = [Member::new(1, true), Member::joint(2, false, true), Member::new(3, false)];
    Save::new().snapshot(snapshot).snapshot_members(members).sync();
}

/// Returns any save that loses no committed entry.
fn random_save() -> Save {
    let between = |low: u64, high: u64| rand::random_range(low..=high);
    let mut covered = disk::snapshot().map_or(0, |snapshot| snapshot.index);
    let mut save = Save::new().key("a", vec![7; between(0, 2) as usize]);
    if rand::random() {
        save = save.vote(disk::term() + 1, Some(between(0, 1)));
    }
    if rand::random() {
        covered = COMMITTED.min(covered + between(1, 6));
        let snapshot = Snapshot { index: covered, term: 1, state: vec![1], metadata: vec![2] };
        save = [Save::snapshot, Save::snapshot_beside_log][between(0, 1) as usize](save, snapshot);
    }
    if rand::random() {
        save = save.compact(between(0, covered));
    }
    if rand::random() {
        let first = between(1, disk::last_index() + 1);
        save = save.append(first, (first..=between(COMMITTED, LAST)).map(entry));
    }
    save
}
