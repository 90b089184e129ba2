//! The structs of `whitewater.h`, which documents each field.

use std::ffi::{CString, c_char, c_void};

pub const HEADER_VERSION: u32 = 15;

/// The ID of a client's proposal, read, or request.
pub type RequestId = u64;

/// Returns the value for the field `struct_size`.
pub const fn size<T>() -> u32 {
    size_of::<T>() as u32
}

/// Converts a server's ID to the 32 bits of the header. An ID that is too large becomes `u32::MAX`,
/// so the harness rejects it instead of taking it for another server.
pub fn server(id: u64) -> u32 {
    id.try_into().unwrap_or(u32::MAX)
}

/// Returns the text as a C string. Escapes each NUL, because C would end the string there.
pub fn text(text: &str) -> CString {
    CString::new(text.replace('\0', "\\0")).expect("no NUL is left")
}

/// Returns null for an empty slice, which the harness reads as "not reported".
pub fn pointer<T>(values: &[T]) -> *const T {
    if values.is_empty() { std::ptr::null() } else { values.as_ptr() }
}

/// # Safety
///
/// Unless `count` is 0, `first` must point to that many values, which stay valid for `'a`.
pub unsafe fn slice<'a, T>(first: *const T, count: usize) -> &'a [T] {
    // SAFETY: The caller vouches for each slice that isn't empty.
    if count == 0 { &[] } else { unsafe { std::slice::from_raw_parts(first, count) } }
}

#[repr(C)]
#[derive(Clone, Copy)]
pub struct Bytes {
    data: *const u8,
    size: usize,
}

impl Bytes {
    pub fn of(bytes: &[u8]) -> Self {
        Self { data: bytes.as_ptr(), size: bytes.len() }
    }

    /// # Safety
    ///
    /// The bytes must be an array of `T` that stays valid for `'a`.
    pub unsafe fn view<'a, T>(self) -> &'a [T] {
        // SAFETY: The caller promises that the bytes are a valid array of `T`.
        unsafe { slice(self.data.cast(), self.size / size_of::<T>()) }
    }

    /// # Safety
    ///
    /// The bytes must be valid.
    pub unsafe fn to_text(self) -> String {
        // SAFETY: The caller promises that the bytes are valid.
        String::from_utf8_lossy(unsafe { self.view() }).into()
    }
}

#[repr(C)]
pub struct Entry {
    pub term: u64,
    pub kind: u32,
    pub tag: u32,
    pub data: Bytes,
}

#[repr(C)]
pub struct Snapshot {
    pub index: u64,
    pub term: u64,
    pub state: Bytes,
    pub metadata: Bytes,
}

#[repr(C)]
pub struct Member {
    pub id: u32,
    pub voter: u32,
}

#[repr(C)]
pub struct Change {
    pub id: u32,
    pub kind: u32,
}

#[repr(C)]
pub struct Key {
    pub key: Bytes,
    pub value: Bytes,
}

#[repr(C)]
pub struct Request {
    pub kind: u32,
    pub key: Bytes,
    pub value: Bytes,
    pub expected: Bytes,
}

#[repr(C)]
pub struct Answer {
    pub struct_size: u32,
    pub outcome: u32,
    pub id: u64,
    pub value: Bytes,
    pub index: u64,
}

#[repr(C)]
pub struct Observation {
    pub struct_size: u32,
    pub sequence: *const c_char,
    pub position: u64,
    pub data: Bytes,
    pub subscriber: u64,
    pub from: u64,
    pub is_progress: u32,
}

/// The first part of `ww_start`. It leaves out the last fields, which are for servers with their
/// own files, because the kit doesn't read them.
#[repr(C)]
pub struct Start {
    pub struct_size: u32,
    pub id: u32,
    pub incarnation: u64,
    pub seed: u64,
    pub now_us: u64,
    pub members: *const Member,
    pub member_count: u32,
    pub pre_vote: u32,
    pub check_quorum: u32,
    pub election_timeout_min_ms: u32,
    pub election_timeout_max_ms: u32,
    pub heartbeat_interval_ms: u32,
    pub term: u64,
    pub voted_for: u32,
    pub first_index: u64,
    pub entries: *const Entry,
    pub entry_count: usize,
    pub snapshot: Snapshot,
    pub keep: u64,
    pub lease_reads: u32,
    pub drift_bound_ppm: u32,
    pub batch: u64,
    pub inflight: u64,
    pub chunk: u64,
    pub keys: *const Key,
    pub key_count: usize,
    pub options: *const *const c_char,
    pub option_count: u32,
    pub is_recorded: u32,
    pub yield_ppm: u32,
    pub stall_ppm: u32,
    pub longest_stall_us: u64,
    pub apply_delay_us: u64,
}

#[repr(C)]
pub struct Event {
    pub struct_size: u32,
    pub kind: u32,
    pub peer: u32,
    pub now_us: u64,
    pub id: u64,
    pub data: Bytes,
    pub apply_delay_us: u64,
    pub disk_faults: u32,
    pub request: *const Request,
    file_faults: *const c_void,
    file_fault_count: usize,
}

#[repr(C)]
pub struct Save {
    pub struct_size: u32,
    pub voted_for: u32,
    pub term: u64,
    pub id: u64,
    pub first_index: u64,
    pub entries: *const Entry,
    pub entry_count: usize,
    pub snapshot: Snapshot,
    pub keys: *const Key,
    pub key_count: usize,
    pub keeps_log: u32,
    pub compact_index: u64,
    pub snapshot_members: *const Member,
    pub snapshot_member_count: usize,
}

#[repr(C)]
pub struct Message {
    pub struct_size: u32,
    pub to: u32,
    pub kind: u32,
    pub accepted: u32,
    pub data: Bytes,
    pub term: u64,
    pub index: u64,
    pub after_save: u64,
    pub text: *const c_char,
    pub last_term: u64,
    pub prev_index: u64,
    pub prev_term: u64,
    pub commit_index: u64,
    pub chunk_offset: u64,
    pub chunk_end: u64,
    pub snapshot_size: u64,
    pub is_retransmission: u32,
    pub stream: u64,
    pub stream_action: u32,
}

#[repr(C)]
pub struct Crash {
    pub struct_size: u32,
    pub kind: *const c_char,
    pub message: *const c_char,
    pub frames: *const *const c_char,
    pub frame_count: u32,
}

#[repr(C)]
pub struct Status {
    pub struct_size: u32,
    pub role: u32,
    pub leader: u32,
    pub term: u64,
    pub commit_index: u64,
    pub applied_index: u64,
    pub next_tick_us: u64,
    pub match_index: *const u64,
    pub votes_received: *const bool,
    pub members: *const Member,
    pub member_count: u32,
    pub lease_end_us: u64,
    pub members_index: u64,
}

/// The functions by which a server acts. Each reads its arguments only during the call, and throws
/// a C++ exception only to end an endless loop of actions.
#[repr(C)]
pub struct Harness {
    pub struct_size: u32,
    pub save: unsafe extern "C-unwind" fn(*mut Self, &Save),
    pub send: unsafe extern "C-unwind" fn(*mut Self, &Message),
    pub apply: unsafe extern "C-unwind" fn(*mut Self, u64, Bytes),
    pub refuse: unsafe extern "C-unwind" fn(*mut Self, u64, u32),
    pub serve_read: unsafe extern "C-unwind" fn(*mut Self, u64, u64),
    pub fail: unsafe extern "C-unwind" fn(*mut Self, *const c_char),
    pub take_snapshot: unsafe extern "C-unwind" fn(*mut Self, u64),
    pub restore: unsafe extern "C-unwind" fn(*mut Self, u64, Bytes),
    /// Unused, because the harness would call back `status` while `step` holds `&mut self`. The kit
    /// passes the status to `report_status` instead.
    report: *const c_void,
    pub state: unsafe extern "C-unwind" fn(*mut Self, u64) -> Bytes,
    pub log: unsafe extern "C-unwind" fn(*mut Self, *const c_char),
    pub leave: unsafe extern "C-unwind" fn(*mut Self),
    pub stall: unsafe extern "C-unwind" fn(*mut Self, u64, *const c_char),
    pub report_status: unsafe extern "C-unwind" fn(*mut Self, &Status),
    pub crashed: unsafe extern "C-unwind" fn(*mut Self, &Crash),
    functions_for_files: [*const c_void; 6],
    pub unobservable: unsafe extern "C-unwind" fn(*mut Self, *const c_char),
    warn: *const c_void,
    pub answer: unsafe extern "C-unwind" fn(*mut Self, &Answer),
    pub observe: unsafe extern "C-unwind" fn(*mut Self, &Observation),
    pub formed: unsafe extern "C-unwind" fn(*mut Self),
    pub machine_fails: unsafe extern "C-unwind" fn(*mut Self, u32) -> u32,
}

#[repr(C)]
pub struct Switch {
    pub name: *const c_char,
    pub values: *const c_char,
}

/// The sizes of the quorums for one number of voters.
#[derive(Clone, Copy, Debug)]
#[repr(C)]
pub struct Quorum {
    /// The number of voters.
    pub voters: u32,
    /// The votes that a candidate needs.
    pub to_elect: u32,
    /// The copies that an entry needs.
    pub to_commit: u32,
}

#[repr(C)]
pub struct Raft<S> {
    pub struct_size: u32,
    pub header_version: u32,
    pub name: *const c_char,
    pub version: *const c_char,
    pub supports: u64,
    pub needs: u64,
    pub min_election_timeout_ms: u32,
    pub start: unsafe extern "C" fn(*mut Harness, &Start) -> Box<S>,
    pub step: unsafe extern "C" fn(&mut S, &Event),
    pub status: extern "C" fn(&mut S, &mut Status),
    pub crash: extern "C" fn(Box<S>),
    pub bootstrap_entry: Option<unsafe extern "C" fn(*const Member, u32) -> Entry>,
    pub obeys: u64,
    pub min_heartbeat_interval_ms: u32,
    pub options: *const Switch,
    pub option_count: u32,
    pub quorums: *const Quorum,
    pub quorum_count: u32,
    pub stacks: extern "C" fn(&mut S) -> *const c_char,
    pub files_option: *const c_char,
    pub requests: u32,
    pub operations: *const c_char,
    pub min_heartbeats_per_election: u32,
    pub checked_log: *const c_char,
    pub checked_meta: *const c_char,
    pub checked_snapshot: *const c_char,
    pub rot_option: *const c_char,
    pub save_errors_option: *const c_char,
}
