// Answers the calls that would let a run depend on the real machine: memory, chance, and hardware.
#include <malloc.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/sysinfo.h>

#include <cstdlib>
#include <threads/calls/machine.hpp>
#include <threads/descriptor.hpp>
#include <threads/endings.hpp>
#include <utility>

namespace ww::threads {

namespace {

// A program may order or hash its objects by their addresses, so those must repeat. Turning off the
// kernel's randomization needs personality(), which many containers forbid. Instead, the heap and
// the stacks get addresses from here on, where the kernel puts nothing by itself.
constexpr long first_address = 0x2000'0000'0000;
long next_address = first_address;

long take_addresses(long size) {
    constexpr long alignment = 1 << 16;
    return std::exchange(next_address, next_address + (size / alignment + 1) * alignment);
}

// The beginning and the end of each shared mapping that must stay read-only. Addresses are never
// used again. This is null until there is one, because malloc() calls mprotect(), which then must
// not allocate.
std::map<long, long>* shared_mappings = nullptr;

void note_shared_mapping(long address, long size) {
    if (shared_mappings == nullptr) shared_mappings = new std::map<long, long>;
    (*shared_mappings)[address] = address + size;
}

bool overlaps_shared_mapping(long address, long size) {
    if (shared_mappings == nullptr) return false;
    const auto after = shared_mappings->lower_bound(address + size);
    return after != shared_mappings->begin() && std::prev(after)->second > address;
}

}  // namespace

// Uses up the part of the heap that malloc() got before the trap was set, at a random address.
void leave_random_heap() {
    mallopt(M_ARENA_MAX, 1);
    for (std::size_t size = 4096; size > 0; size -= size > 1024 ? 1024 : 16)
        for (void* volatile block = nullptr; as_argument(block) < first_address;)
            block = std::malloc(size);
}

long fill_randomly(char* bytes, std::size_t size) {
    for (std::size_t i = 0; i < size; ++i)
        bytes[i] = static_cast<char>(scheduler().draw_for_program());
    return static_cast<long>(size);
}

// Answers mmap(), and chooses an address that is the same in each run, unless the caller has one.
// malloc() makes this call, so the answer for an anonymous mapping must not allocate.
long map_memory(const SystemCall& call) {
    SystemCall placed = call;
    if (call.arguments[0] == 0) placed.arguments[0] = take_addresses(call.arguments[1]);
    if ((call.integer(3) & MAP_ANONYMOUS) != 0) return call_kernel(placed);
    const std::shared_ptr<Descriptor> file = descriptor_at(call.integer(4));
    if (!file) return -EBADF;
    const bool is_shared = (call.integer(3) & MAP_SHARED) != 0;
    if (is_shared && (call.integer(2) & PROT_WRITE) != 0) refuse_call("to map a file for writing");
    const long address = file->answer(placed).value_or(-ENODEV);
    if (is_shared && address >= 0 && !file->allows_unseen_writes())
        note_shared_mapping(address, call.arguments[1]);
    return address;
}

// Answers mremap(). A mapping that grows must move, because the next one may follow closely.
long remap_memory(const SystemCall& call) {
    // The arguments are (address, size, new size, flags, new address).
    SystemCall placed = call;
    const bool grows = call.arguments[2] > call.arguments[1];
    if (call.integer(3) == 0 && grows) return -ENOMEM;
    if ((call.integer(3) & MREMAP_FIXED) == 0 && (grows || call.integer(3) > MREMAP_MAYMOVE)) {
        placed.arguments[3] |= MREMAP_FIXED;
        placed.arguments[4] = take_addresses(call.arguments[2]);
    }
    const long address = call_kernel(placed);
    if (address >= 0 && overlaps_shared_mapping(call.arguments[0], 1))
        note_shared_mapping(address, call.arguments[2]);
    return address;
}

long protect_memory(const SystemCall& call) {
    const bool allows_writes = (call.integer(2) & PROT_WRITE) != 0;
    if (allows_writes && overlaps_shared_mapping(call.arguments[0], call.arguments[1]))
        refuse_call("to map a file for writing");
    return call_kernel(call);
}

long draw_random_bytes(const SystemCall& call) {
    return fill_randomly(call.pointer<char>(0), static_cast<std::size_t>(call.arguments[1]));
}

long tell_processors(const SystemCall& call) {
    constexpr std::uint64_t first_two = 0b11;
    if (static_cast<std::size_t>(call.arguments[1]) < sizeof first_two) return -EINVAL;
    *call.pointer<std::uint64_t>(2) = first_two;
    return sizeof first_two;
}

long tell_current_processor(const SystemCall& call) {
    if (auto* const processor = call.pointer<unsigned>(0)) *processor = 0;
    if (auto* const node = call.pointer<unsigned>(1)) *node = 0;
    return 0;
}

long tell_usage(const SystemCall& call) {
    const int whose = call.integer(0);
    if (whose != RUSAGE_SELF && whose != RUSAGE_THREAD && whose != RUSAGE_CHILDREN) return -EINVAL;
    *call.pointer<rusage>(1) = {};
    return 0;
}

long tell_memory(const SystemCall& call) {
    struct sysinfo machine{};
    machine.mem_unit = 1;
    machine.totalram = 8UL << 30;
    machine.freeram = machine.totalram / 2;
    machine.procs = 1;
    *call.pointer<struct sysinfo>(0) = machine;
    return 0;
}

long use_limit(const SystemCall& call) {
    if (call.integer(0) != 0 && call.integer(0) != process_id) return -ESRCH;
    SystemCall for_caller = call;
    for_caller.arguments[0] = 0;  // to the real kernel, process 1 is somebody else
    return call_kernel(for_caller);
}

}  // namespace ww::threads
