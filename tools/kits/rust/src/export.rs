//! The functions that the harness calls.

use std::cell::RefCell;
use std::ffi::{CString, c_char, c_void};
use std::ptr;
use std::sync::{LazyLock, Once, OnceLock};

use crate::description::Raft;
use crate::disk::Entry;
use crate::event::Event;
use crate::node::Node;
use crate::process::{self, Process};
use crate::server::Server;
use crate::start::Start;
use crate::status::{Member, Status};
use crate::{abi, bridge, panics};

/// The adapter's description of its library. It is on the heap, so that it survives the reset of
/// the statics before each run.
static RAFT: LazyLock<Box<OnceLock<Raft>>> = LazyLock::new(Box::default);

fn raft() -> &'static Raft {
    RAFT.get().expect("the harness has the description")
}

/// Prepares this shared object for the simulation, and returns its `ww_raft`.
pub fn describe_to_harness<S: Server>() -> *const c_void {
    let raft = RAFT.get_or_init(|| {
        process::prepare();
        S::describe()
    });
    Box::into_raw(Box::new(to_abi::<S>(raft))).cast()
}

/// Converts the description to a `ww_raft`. Leaks its strings, because the harness keeps them until
/// the program ends.
fn to_abi<S: Server>(raft: &'static Raft) -> abi::Raft<Instance<S>> {
    let text = |text: &str| abi::text(text).into_raw().cast_const();
    let options = raft.options.iter().map(|option| abi::Switch {
        name: text(option.name),
        values: text(&option.values.join(" ")),
    });
    abi::Raft {
        struct_size: abi::size::<abi::Raft<Instance<S>>>(),
        header_version: abi::HEADER_VERSION,
        name: text(&raft.name),
        version: text(&raft.version),
        supports: raft.supports.0,
        needs: raft.needs.0,
        min_election_timeout_ms: raft.min_election_timeout.as_millis() as u32,
        start: Instance::start,
        step: Instance::step,
        status: Instance::status,
        crash: Instance::crash,
        bootstrap_entry: raft.first_entry.map(|_| first_entry as _),
        obeys: raft.obeys.0,
        min_heartbeat_interval_ms: raft.min_heartbeat_interval.as_millis() as u32,
        options: abi::pointer(options.collect::<Vec<_>>().leak()),
        option_count: raft.options.len() as u32,
        quorums: abi::pointer(&raft.quorums),
        quorum_count: raft.quorums.len() as u32,
        stacks: Instance::stacks,
        files_option: ptr::null(),
        requests: raft.requests.0 as u32,
        operations: text(&raft.operations.join(" ")),
        min_heartbeats_per_election: raft.min_heartbeats_per_election,
        checked_log: ptr::null(),
        checked_meta: ptr::null(),
        checked_snapshot: ptr::null(),
        rot_option: ptr::null(),
        save_errors_option: ptr::null(),
    }
}

unsafe extern "C" fn first_entry(members: *const abi::Member, count: u32) -> abi::Entry {
    thread_local! {
        /// Keeps the first entry alive, because the harness reads it after this function returns.
        static KEPT: RefCell<Option<Entry>> = const { RefCell::new(None) };
    }
    // SAFETY: The harness passes an array of this length.
    let members = unsafe { abi::slice(members, count as usize) };
    let members: Vec<_> = members.iter().map(Member::from_abi).collect();
    let entry = raft().first_entry.expect("the adapter has declared it")(&members);
    KEPT.with_borrow_mut(|kept| kept.insert(entry).to_abi())
}

/// One start of a server, as the harness holds it.
struct Instance<S> {
    process: Process,
    node: Node,
    /// The adapter's server, which is missing if its `start` has panicked.
    server: Option<S>,
    // The harness reads `status` and `members` through pointers, after a call has returned.
    status: Status,
    members: Vec<abi::Member>,
    stacks: CString,
}

impl<S: Server> Instance<S> {
    /// Creates a server with its own process and node. The first server of a run also installs the
    /// panic hook and the loggers, because the reset of the statics has removed them.
    unsafe extern "C" fn start(harness: *mut abi::Harness, from: &abi::Start) -> Box<Self> {
        let mut this = Box::new(Self {
            process: Process::new(raft()),
            // SAFETY: `harness` and `from` are the arguments of the harness's current call.
            node: unsafe { Node::new(harness, from, raft().fixed_election_timeout) },
            server: None,
            status: Status::default(),
            members: Vec::new(),
            stacks: CString::default(),
        });
        // SAFETY: `from` is the argument of the harness's current call.
        let start = unsafe { Start::from_abi(from, &raft().options, &this.node.clock) };
        this.run(from.now_us, |_, server| {
            static ONCE_FOR_THESE_STATICS: Once = Once::new();
            ONCE_FOR_THESE_STATICS.call_once(|| {
                panics::install_hook();
                bridge::install();
            });
            bridge::set_levels();
            *server = Some(S::start(&start));
        });
        this
    }

    unsafe extern "C" fn step(&mut self, event: &abi::Event) {
        self.node.apply_delay_us.set(event.apply_delay_us);
        self.run(event.now_us, |node, server| {
            // SAFETY: `event` is the argument of the harness's current call.
            let (event, peer) = (unsafe { Event::from_abi(event) }, event.peer);
            if let Event::Saved(save) = event {
                node.disk.borrow_mut().mark_durable(if peer == 0 { 0 } else { save.0 }..=save.0);
            }
            server.as_mut().expect("it has started").step(event);
        });
    }

    /// Does the work as this server, and then takes its status.
    fn run(&mut self, now_us: u64, work: impl FnOnce(&Node, &mut Option<S>)) {
        let Self { process, node, server, status, .. } = self;
        if node.has_ended.get() {
            return;
        }
        process.run(node, || {
            node.clock.set(now_us);
            work(node, server);
            let latest = server.as_ref().expect("it has started").status();
            latest.check_lengths(node);
            *status = latest;
        });
    }

    extern "C" fn status(&mut self, status: &mut abi::Status) {
        *status = self.status.to_abi(&self.node, &mut self.members);
    }

    extern "C" fn stacks(&mut self) -> *const c_char {
        self.stacks = abi::text(&self.node.executor.describe_waits(&self.node.clock));
        self.stacks.as_ptr()
    }

    /// Drops the server, its tasks, and its thread-local variables, to free their memory. Their
    /// destructors may still use the clock and the kit, but their actions have no effect.
    extern "C" fn crash(mut self: Box<Self>) {
        let Self { process, node, server, .. } = &mut *self;
        node.has_ended.set(true);
        process.run(node, || *server = None);
        process.run(node, || node.executor.drop_tasks());
        process.run(node, process::drop_thread_locals);
    }
}
