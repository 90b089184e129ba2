//! Answers a server's calls of the C library: for time, random numbers, threads, processes, and
//! sockets.

use std::ffi::{CStr, c_char, c_int, c_long, c_uint, c_void};
use std::os::unix::fs::MetadataExt;
use std::ptr;
use std::sync::OnceLock;

use super::object::Object;
use super::thread_locals::{self, Destructor};
use crate::node::{self, Node};

const SYS_GETRANDOM: c_long = if cfg!(target_arch = "x86_64") { 318 } else { 278 };
const SYS_FUTEX: c_long = if cfg!(target_arch = "x86_64") { 202 } else { 98 };
const FUTEX_COMMAND_MASK: usize = 0x7f; // the higher bits are flags
const FUTEX_WAIT: usize = 0;
const FUTEX_WAIT_BITSET: usize = 9;
const RANDOM_DEVICES: [u64; 2] = [0x108, 0x109]; // /dev/random and /dev/urandom
const EPERM: c_int = 1;

type Lookup = unsafe extern "C" fn(*mut c_void, *const c_char) -> *const c_void;

/// The real `dlsym`, which finds the other real functions.
static LOOKUP: OnceLock<Lookup> = OnceLock::new();

pub fn intercept_calls(object: &Object) {
    unsafe extern "C" {
        fn dlsym(handle: *mut c_void, name: *const c_char) -> *const c_void;
    }
    LOOKUP.get_or_init(|| std::hint::black_box(dlsym));
    // SAFETY: Each replacement has the signature and the contract of its namesake.
    unsafe { object.replace_imports(replacement) };
}

/// Defines a substitute for each listed C function, and `replacement`, which finds one by its name.
/// A substitute calls the real function if no server is running, or if its body returns `None`.
macro_rules! intercept {
    ($(fn $name:ident($node:pat, $($argument:ident: $type:ty),*) -> $result:ty $body:block)*) => {
        $(unsafe extern "C" fn $name($($argument: $type),*) -> $result {
            node::try_with(|$node| $body).flatten().unwrap_or_else(|| {
                let lookup = LOOKUP.get().expect("it is set first");
                // SAFETY: The real function has this signature, and gets the caller's arguments.
                unsafe {
                    let name = concat!(stringify!($name), "\0").as_ptr().cast();
                    type Real = unsafe extern "C" fn($($type),*) -> $result;
                    let real = lookup(ptr::null_mut(), name);
                    std::mem::transmute::<*const c_void, Real>(real)($($argument),*)
                }
            })
        })*

        fn replacement(name: &CStr) -> Option<*const c_void> {
            match name.to_str().ok()? {
                $(stringify!($name) => Some($name as *const c_void),)*
                _ => None,
            }
        }
    };
}

intercept! {
    fn clock_gettime(node, clock: c_int, time: *mut [i64; 2]) -> c_int {
        let now = node.clock.since_1970();
        // SAFETY: The caller passes room for seconds and nanoseconds.
        unsafe { time.write([now.as_secs() as i64, now.subsec_nanos().into()]) };
        Some(0)
    }

    fn timespec_get(_, time: *mut [i64; 2], base: c_int) -> c_int {
        // SAFETY: Both functions take the same room.
        Some(unsafe { clock_gettime(0, time) } + base)
    }

    fn gettimeofday(node, time: *mut [i64; 2], zone: usize) -> c_int {
        let now = node.clock.since_1970();
        // SAFETY: The caller passes null, or room for seconds and microseconds.
        *unsafe { time.as_mut() }? = [now.as_secs() as i64, now.subsec_micros().into()];
        Some(0)
    }

    fn time(node, copy: *mut i64) -> i64 {
        let seconds = node.clock.since_1970().as_secs() as i64;
        // SAFETY: The caller passes null, or room for the result.
        *unsafe { copy.as_mut() }.unwrap_or(&mut 0) = seconds;
        Some(seconds)
    }

    fn clock(node,) -> i64 { Some(node.clock.since_1970().as_micros() as i64) }
    fn times(node, usage: usize) -> i64 { refuse_usage(node).map(i64::from) }
    fn getrusage(node, who: c_int, usage: usize) -> c_int { refuse_usage(node) }

    fn getpid(node,) -> c_int { Some(node.process_id) }
    fn getppid(_,) -> c_int { Some(1) }

    fn getrandom(node, room: *mut u8, size: usize, flags: c_uint) -> isize {
        for offset in 0..size {
            // SAFETY: The caller passes room for this many bytes.
            unsafe { room.add(offset).write(node.random.next() as u8) };
        }
        Some(size as isize)
    }

    fn read(_, descriptor: c_int, room: *mut u8, size: usize) -> isize {
        let device = std::fs::metadata(format!("/proc/self/fd/{descriptor}")).ok()?.rdev();
        // SAFETY: Both functions take the same room.
        RANDOM_DEVICES.contains(&device).then(|| unsafe { getrandom(room, size, 0) })
    }

    // The crate getrandom comes here before its version 0.3. On Linux, a variadic function gets
    // its integers like any other.
    fn syscall(node, number: c_long, a: usize, b: usize, c: usize, d: usize, e: usize, f: usize)
        -> isize {
        let waits = matches!(b & FUTEX_COMMAND_MASK, FUTEX_WAIT | FUTEX_WAIT_BITSET);
        match number {
            // Nothing can end this wait, and a lock tries again after an error. The panic can't
            // leave this function, so it aborts the process.
            SYS_FUTEX if waits && d == 0 => panic!("{} blocks the only thread", caller()),
            SYS_FUTEX if waits => refuse_sleep(node).map(|result| result as isize),
            // SAFETY: The system call has the arguments of the function.
            SYS_GETRANDOM => Some(unsafe { getrandom(a as _, b, 0) }),
            _ => None,
        }
    }

    // From version 0.3 on, the crate getrandom finds the function `getrandom` with `dlsym`.
    fn dlsym(_, handle: *mut c_void, name: *const c_char) -> *const c_void {
        // SAFETY: The caller passes a string.
        replacement(unsafe { CStr::from_ptr(name) })
    }

    fn __cxa_thread_atexit_impl(_, end: Destructor, variable: *mut c_void, object: usize) -> c_int {
        // SAFETY: For its variables, the end of a server is the end of the thread.
        unsafe { thread_locals::add_destructor(end, variable) };
        Some(0)
    }

    // rand 0.8 would add a handler in each run, but a server never forks.
    fn __register_atfork(_, before: usize, parent: usize, child: usize, object: usize) -> c_int {
        Some(0)
    }

    // Rust aborts if a destructor panics during a panic, or if the profile has `panic = "abort"`.
    // The panic hook's report is lost with the process, so this prints the first panic to standard
    // error, where the harness looks for it.
    fn abort(node,) -> () {
        eprintln!("{}", node.first_panic.get()?);
        None
    }

    fn pthread_create(node, thread: usize, attributes: usize, code: usize, data: usize) -> c_int {
        forbid(node, "starts a thread", "do its work in `step`, or in `whitewater::task::spawn`");
        Some(EPERM)
    }

    fn fork(node,) -> c_int {
        forbid(node, "starts a process", "do its work in this one");
        Some(-1)
    }

    fn posix_spawnp(_, id: usize, file: usize, a: usize, b: usize, c: usize, d: usize) -> c_int {
        // SAFETY: While a server runs, our `fork` only ends the run.
        unsafe { fork() };
        Some(EPERM)
    }

    // Returning an error makes std's `sleep` panic. That ends a loop that would poll and sleep
    // forever.
    fn clock_nanosleep(node, clock: c_int, flags: c_int, duration: usize, rest: usize) -> c_int {
        refuse_sleep(node).map(|_| EPERM)
    }

    fn nanosleep(node, duration: usize, rest: usize) -> c_int { refuse_sleep(node) }
    fn usleep(node, microseconds: c_uint) -> c_int { refuse_sleep(node) }
    fn sleep(node, seconds: c_uint) -> c_uint { refuse_sleep(node).and(Some(seconds)) }

    // A runtime of tokio asks for events without a timeout, which is no wait.
    fn epoll_wait(node, poller: c_int, events: usize, count: c_int, timeout: c_int) -> c_int {
        if timeout == 0 { None } else { refuse_sleep(node) }
    }

    fn socket(node, domain: c_int, kind: c_int, protocol: c_int) -> c_int {
        forbid(node, "opens a socket", "use `whitewater::send` or `call`");
        Some(-1)
    }
}

/// Ends the run because of a wait in real time, and returns the result of a call that has failed.
fn refuse_sleep(node: &Node) -> Option<c_int> {
    forbid(node, "lets the thread sleep", "use `next_tick`, or `whitewater::task::sleep`");
    node.clock.skip_a_day(); // `recv_timeout` tries again until its deadline has passed
    Some(-1)
}

fn refuse_usage(node: &Node) -> Option<c_int> {
    forbid(node, "measures the real process", "use `Instant`");
    Some(-1)
}

/// Ends the run, and sets `errno` for the call that must now fail.
fn forbid(node: &Node, action: &str, advice: &str) {
    unsafe extern "C" {
        fn __errno_location() -> *mut c_int;
    }
    if !node.has_ended.get() {
        let caller = caller();
        node.give_up(&format!("{caller} {action}, which the simulation doesn't control; {advice}"));
    }
    // SAFETY: This is the address of the thread's `errno`.
    unsafe { *__errno_location() = EPERM };
}

fn caller() -> String {
    let frames = super::callers::callers();
    frames.first().and_then(|frame| frame.split('\t').next()).unwrap_or("the server").into()
}
