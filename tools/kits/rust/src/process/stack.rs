//! Ends a server's stack where the harness has called it.
//!
//! `Backtrace` looks up a name for every frame. For those of the harness and of glibc, each new
//! process would first unpack their debug information, which takes as long as ten runs.

/// Does the work in a frame that seems to have no caller. The work must not unwind.
#[cfg(target_arch = "x86_64")]
pub(super) fn as_outermost_frame<F: FnOnce()>(work: F) {
    use std::ffi::c_void;

    unsafe extern "C" {
        fn whitewater_outermost_frame(data: *mut c_void, call: extern "C" fn(*mut c_void));
    }
    extern "C" fn call<F: FnOnce()>(data: *mut c_void) {
        // SAFETY: `data` points to the outer function's `work`, which nobody else uses meanwhile.
        if let Some(work) = unsafe { (*data.cast::<Option<F>>()).take() } {
            work();
        }
    }
    let mut work = Some(work);
    // SAFETY: The function only calls `call` with the pointer.
    unsafe { whitewater_outermost_frame((&raw mut work).cast(), call::<F>) }
}

// An undefined return address is DWARF's mark for the end of a stack. The push aligns the stack.
#[cfg(target_arch = "x86_64")]
std::arch::global_asm!(
    ".globl whitewater_outermost_frame",
    ".hidden whitewater_outermost_frame",
    "whitewater_outermost_frame:",
    ".cfi_startproc",
    ".cfi_undefined rip",
    "push rax",
    "call rsi",
    "pop rax",
    "ret",
    ".cfi_endproc",
);

#[cfg(not(target_arch = "x86_64"))]
pub(super) fn as_outermost_frame(work: impl FnOnce()) {
    work();
}
