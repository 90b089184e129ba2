//! Gives each start of a server its own thread-local variables.
//!
//! The variables of a shared object form one block of a few hundred bytes. A server's bytes are in
//! that block only while it runs. So each variable always has the same address.

use std::cell::RefCell;
use std::ffi::c_void;
use std::mem::{ManuallyDrop, MaybeUninit};
use std::ptr;
use std::sync::OnceLock;

use super::object::Object;

pub type Destructor = unsafe extern "C" fn(*mut c_void);

thread_local! {
    /// The destructors of the running server's thread-local variables. `ManuallyDrop` keeps this
    /// list from registering a destructor of its own.
    static DESTRUCTORS: ManuallyDrop<RefCell<Vec<(Destructor, *mut c_void)>>> =
        const { ManuallyDrop::new(RefCell::new(Vec::new())) };
}

struct Layout {
    initial: Box<[MaybeUninit<u8>]>,
    /// The offset of `DESTRUCTORS` in the block. A thread finds its block by subtracting this from
    /// that variable's address.
    anchor_offset: usize,
}

static LAYOUT: OnceLock<Layout> = OnceLock::new();

fn layout() -> &'static Layout {
    LAYOUT.get().expect("the object is prepared")
}

fn anchor_address() -> usize {
    DESTRUCTORS.with(|variable| ptr::from_ref(variable) as usize)
}

pub fn find_layout(object: &Object) {
    let initial: Box<_> =
        object.initial_thread_locals().into_iter().map(MaybeUninit::new).collect();
    let anchor_offset = anchor_address().wrapping_sub(object.thread_locals);
    assert!(anchor_offset < initial.len(), "glibc doesn't tell where the thread's variables are");
    LAYOUT.get_or_init(|| Layout { initial, anchor_offset });
}

/// The variables of a server that isn't running.
pub struct ThreadLocals(Box<[MaybeUninit<u8>]>);

impl ThreadLocals {
    pub fn new() -> Self {
        Self(layout().initial.clone())
    }

    /// Exchanges these variables with those of the thread.
    ///
    /// # Safety
    ///
    /// Nothing on the stack may borrow a thread-local variable.
    pub unsafe fn exchange(&mut self) {
        let block = (anchor_address() - layout().anchor_offset) as *mut MaybeUninit<u8>;
        // SAFETY: Both have the size of the block, and hold a valid value for each variable.
        unsafe { ptr::swap_nonoverlapping(block, self.0.as_mut_ptr(), self.0.len()) };
    }
}

/// # Safety
///
/// It must be sound to call the destructor with the variable when the running server ends.
pub unsafe fn add_destructor(destructor: Destructor, variable: *mut c_void) {
    DESTRUCTORS.with(|list| list.borrow_mut().push((destructor, variable)));
}

/// Does for the running server what the end of a thread does.
pub(crate) fn drop_thread_locals() {
    while let Some((destructor, variable)) = DESTRUCTORS.with(|list| list.borrow_mut().pop()) {
        // SAFETY: The caller of `add_destructor` has promised that this call is sound.
        unsafe { destructor(variable) };
    }
    DESTRUCTORS.with(|list| list.take());
}
