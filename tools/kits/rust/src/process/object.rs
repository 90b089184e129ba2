//! Finds the parts of this shared object in memory. The structs and constants are those of `elf.h`.

use std::ffi::{CStr, c_char, c_int, c_void};
use std::ops::Range;

use crate::abi::slice;

const PT_LOAD: u32 = 1;
const PT_DYNAMIC: u32 = 2;
const PT_TLS: u32 = 7;
const PT_GNU_RELRO: u32 = 0x6474_e552;
const PF_W: u32 = 2;

const DT_PLTRELSZ: usize = 2;
const DT_STRTAB: usize = 5;
const DT_SYMTAB: usize = 6;
const DT_RELA: usize = 7;
const DT_RELASZ: usize = 8;
const DT_JMPREL: usize = 23;

#[repr(C)]
struct Segment {
    kind: u32,
    flags: u32,
    offset: usize,
    address: usize,
    physical_address: usize,
    size_in_file: usize,
    size: usize,
    alignment: usize,
}

#[repr(C)]
struct Relocation {
    address: usize,
    kind: u32,
    symbol: u32,
    addend: isize,
}

#[repr(C)]
struct Symbol {
    name: u32,
    rest: [u32; 5],
}

/// The dynamic linker's `dl_phdr_info`.
#[repr(C)]
#[derive(Clone, Copy)]
pub struct Object {
    base: usize,
    name: *const c_char,
    segments: *const Segment,
    segment_count: u16,
    loads_and_unloads: [u64; 2],
    module: usize,
    /// The address of the current thread's variables.
    pub thread_locals: usize,
}

type Visitor = extern "C" fn(&Object, usize, &mut Option<Object>) -> c_int;

unsafe extern "C" {
    #[expect(improper_ctypes, reason = "C only passes the result on")]
    safe fn dl_iterate_phdr(visit: Visitor, result: &mut Option<Object>) -> c_int;
    safe fn getpagesize() -> c_int;
    fn mprotect(address: *mut c_void, size: usize, protection: c_int) -> c_int;
}

impl Object {
    /// Returns the loaded object that holds this very code, which is the adapter with its kit.
    pub fn find_adapter() -> Self {
        extern "C" fn visit(object: &Object, _: usize, result: &mut Option<Object>) -> c_int {
            let code = visit as Visitor as usize;
            let is_own = object.segments(PT_LOAD).any(|part| object.range(part).contains(&code));
            *result = is_own.then_some(*object);
            is_own.into()
        }
        let mut result = None;
        dl_iterate_phdr(visit, &mut result);
        // SAFETY: The name is a string. It is empty for a program, whose statics aren't only ours.
        let is_shared = |object: &Object| unsafe { *object.name != 0 };
        result.filter(is_shared).expect("an adapter must be built as a cdylib")
    }

    fn segments(&self, kind: u32) -> impl Iterator<Item = &Segment> {
        // SAFETY: The table stays while the object is loaded.
        let table = unsafe { slice(self.segments, self.segment_count.into()) };
        table.iter().filter(move |segment| segment.kind == kind)
    }

    fn range(&self, segment: &Segment) -> Range<usize> {
        self.base + segment.address..self.base + segment.address + segment.size
    }

    /// Returns the addresses that only the dynamic linker writes to.
    fn relocated(&self) -> Range<usize> {
        self.segments(PT_GNU_RELRO).next().map_or(0..0, |segment| self.range(segment))
    }

    /// Returns the addresses of all statics that can change.
    pub fn statics(&self) -> impl Iterator<Item = Range<usize>> {
        let writable = self.segments(PT_LOAD).filter(|segment| segment.flags & PF_W != 0);
        let ranges = writable.map(|segment| self.range(segment));
        ranges
            .map(|range| range.start.max(self.relocated().end)..range.end)
            .filter(|rest| !rest.is_empty())
    }

    /// Returns the bytes with which the variables of a new thread begin.
    pub fn initial_thread_locals(&self) -> Vec<u8> {
        let segment = self.segments(PT_TLS).next().expect("std has thread-local variables");
        let first = self.range(segment).start as *const u8;
        // SAFETY: This part of the segment is loaded, and never changes.
        let mut bytes = unsafe { slice(first, segment.size_in_file) }.to_vec();
        bytes.resize(segment.size, 0);
        bytes
    }

    /// Returns a value of the dynamic section, or 0. glibc has made its addresses absolute.
    fn dynamic(&self, tag: usize) -> usize {
        const PAIR_SIZE: usize = size_of::<[usize; 2]>(); // a tag and its value
        let segment = self.range(self.segments(PT_DYNAMIC).next().expect("the object is shared"));
        // SAFETY: The segment is an array of such pairs.
        let pairs = unsafe { slice(segment.start as *const [usize; 2], segment.len() / PAIR_SIZE) };
        pairs.iter().find(|pair| pair[0] == tag).map_or(0, |pair| pair[1])
    }

    /// Redirects each imported function for which `replacement` returns an address. Other shared
    /// objects still call the original.
    ///
    /// # Safety
    ///
    /// Each replacement must fulfill the contract of the function with that name.
    pub unsafe fn replace_imports(&self, replacement: fn(&CStr) -> Option<*const c_void>) {
        const READ_AND_WRITE: c_int = 3;
        let Range { start, end } = self.relocated();
        let page = start - start % getpagesize() as usize;
        let symbols = self.dynamic(DT_SYMTAB) as *const Symbol;
        let names = self.dynamic(DT_STRTAB) as *const c_char;
        // SAFETY: The dynamic linker has used the same tables, and has written the same words.
        unsafe {
            assert_eq!(mprotect(page as _, end - page, READ_AND_WRITE), 0);
            for (table, size) in [(DT_RELA, DT_RELASZ), (DT_JMPREL, DT_PLTRELSZ)] {
                let count = self.dynamic(size) / size_of::<Relocation>();
                for relocation in slice(self.dynamic(table) as *const Relocation, count) {
                    let name = names.add((*symbols.add(relocation.symbol as usize)).name as usize);
                    if let Some(function) = replacement(CStr::from_ptr(name)) {
                        *((self.base + relocation.address) as *mut *const c_void) = function;
                    }
                }
            }
        }
    }
}
