//! Gives each run the statics that the adapter had when it was loaded.

use std::mem::MaybeUninit;
use std::ptr;
use std::sync::{Mutex, OnceLock};

use super::object::Object;

/// A copy of the statics at one address.
struct Image {
    address: usize,
    bytes: Box<[MaybeUninit<u8>]>,
}

/// The saved statics. They are on the heap, because this variable is itself a static that is
/// copied.
static IMAGES: OnceLock<Box<Mutex<Vec<Image>>>> = OnceLock::new();

pub fn save(object: &Object) {
    let ranges = object.statics();
    #[cfg(whitewater_coverage)]
    let ranges = ranges.flat_map(super::coverage::without_counters);
    let images = ranges
        .map(|range| Image { address: range.start, bytes: Box::new_uninit_slice(range.len()) });
    IMAGES.get_or_init(|| Box::new(Mutex::new(images.collect())));
    // SAFETY: This only reads the statics.
    for_each_image(|statics, image, size| unsafe { ptr::copy(statics, image, size) });
}

/// # Safety
///
/// Nothing may borrow a static that has changed since [`save`].
pub unsafe fn reset() {
    // SAFETY: The image holds a valid value for each static. What they own now is leaked.
    for_each_image(|statics, image, size| unsafe { ptr::copy(image, statics, size) });
}

/// Runs `work` on the saved statics, so that its changes last for all later runs, such as a filled
/// cache. The work must not call the library or its adapter, and must not unwind.
pub(crate) fn with_persistent_statics<T>(work: impl FnOnce() -> T) -> T {
    // SAFETY: Both sets of values are valid, and the callers get theirs back before they go on.
    let exchange = |statics, image, size| unsafe { ptr::swap_nonoverlapping(statics, image, size) };
    for_each_image(exchange);
    let result = behind_barrier(work);
    for_each_image(exchange);
    result
}

fn for_each_image(copy: impl Fn(*mut MaybeUninit<u8>, *mut MaybeUninit<u8>, usize)) {
    let images = IMAGES.get().expect("the object is prepared");
    // std counts the panics in progress in a static. Swapping the statics during a panic changes
    // that count while this lock is held, so the lock seems poisoned.
    for image in images.lock().unwrap_or_else(|error| error.into_inner()).iter_mut() {
        behind_barrier(|| copy(image.address as _, image.bytes.as_mut_ptr(), image.bytes.len()));
    }
}

/// Calls the function in a way that the optimizer can't follow. Otherwise, it might move the use of
/// a variable past the copy that replaces it.
pub fn behind_barrier<T, F: FnOnce() -> T>(work: F) -> T {
    std::hint::black_box::<fn(F) -> T>(|work| work())(work)
}
