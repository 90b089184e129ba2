// Starts, watches, and kills worker processes.
#include "scenarios/workers/worker.hpp"

#include <fcntl.h>
#include <stdio_ext.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <new>
#include <system_error>

#include "scenarios/adapters/transport/process_tree.hpp"
#include "scenarios/workers/keep_memory.hpp"
#include "scenarios/workers/stack.hpp"

namespace whitewater::workers {

namespace {

// An answer begins with three numbers: that of its batch of seeds, the size of its result, and the
// size of its output.
constexpr std::size_t number_bytes = sizeof(std::uint64_t);
constexpr std::size_t answer_header_bytes = 3 * number_bytes;
constexpr std::size_t largest_copied_answer = 64 << 10;

[[noreturn]] void fail(const char* what) {
    throw std::system_error(errno, std::generic_category(), what);
}

// Writes everything, or ends the process if the main process is gone.
void write_all(int socket, ByteView bytes) {
    while (!bytes.empty()) {
        const ssize_t written = ::write(socket, bytes.data(), bytes.size());
        if (written < 0 && errno == EINTR) continue;
        if (written <= 0) ::_exit(1);
        bytes = bytes.subspan(static_cast<std::size_t>(written));
    }
}

// Waits for `size` bytes, or ends the process if the main process is gone.
Bytes read_exactly(int socket, std::size_t size) {
    Bytes bytes(size);
    for (std::size_t done = 0; done < size;) {
        const ssize_t count = ::read(socket, bytes.data() + done, size - done);
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0) ::_exit(1);
        done += static_cast<std::size_t>(count);
    }
    return bytes;
}

// Runs the task, and aborts if it throws. The worker is a fork, so an exception would unwind a copy
// of the main process's stack, whose destructors kill the other workers.
Bytes answer_or_abort(const WorkerTask& task, const Assignment& assignment) noexcept {
    return task(assignment);
}

// Returns how many bytes to keep from each end of a run's output. A shared object gets more,
// because people debug it by printing. A program's log is only stored with a failure.
std::int64_t output_to_keep(const Activity& activity) {
    constexpr std::int64_t bytes_of_program_log = 64 << 10;
    if (activity.program != Activity::Program::none) return bytes_of_program_log;
    return adapters::CapturedOutput::bytes_kept_at_each_end;
}

}  // namespace

// The memory that both processes see.
struct Worker::SharedState {
    Activity activity;
    CrashStack stack;
    std::atomic<bool> should_stop = false;
    // The number of the order (a batch of seeds) whose answers the main process wants. It starts at
    // 1, and cancel_orders() increments it.
    std::atomic<std::uint64_t> wanted_order = 1;
    std::atomic<std::uint64_t> begun_order = 1;  // the batch being run; 0 after a planned exit
};

// Forks the worker, which never returns from here. The two processes get a socket for orders and
// answers, and shared memory, where the main process can read what the worker was doing even after
// a crash. The main process's end of the socket doesn't block, because it serves many workers.
Worker::Worker(const WorkerTask& task) {
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
        fail("cannot create a socket for a worker");
    void* memory = ::mmap(nullptr, sizeof(SharedState), PROT_READ | PROT_WRITE,
                          MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    const pid_t parent = ::getpid();
    if (memory != MAP_FAILED) {
        shared_ = new (memory) SharedState;
        prepare_stack_walks();
        std::fflush(stdout);  // or the worker would have the same text in its buffer
        process_ = ::fork();
    }
    if (process_ == 0) {
        // The worker ends with the main process, even if that is killed.
        ::prctl(PR_SET_PDEATHSIG, SIGKILL);
        if (::getppid() != parent) ::_exit(1);  // the main process has ended before prctl()
        socket_ = ends[1];
        work(task);
    }
    const int start_error = errno;
    ::close(ends[1]);
    if (process_ < 0) {  // fork() has failed, or mmap() has, and `process_` is still -1
        ::close(ends[0]);
        if (memory != MAP_FAILED) ::munmap(memory, sizeof(SharedState));
        errno = start_error;
        fail("cannot start a worker");
    }
    socket_ = ends[0];
    ::fcntl(socket_, F_SETFL, O_NONBLOCK);
}

Worker::~Worker() {
    if (!death().has_value()) {
        ::kill(process_, SIGKILL);
        while (::waitpid(process_, nullptr, 0) < 0 && errno == EINTR) {
        }
    }
    ::close(socket_);
    ::munmap(shared_, sizeof(SharedState));
}

// Prepares the forked process, and then runs each order that arrives on the socket. An order is its
// size and then its bytes.
void Worker::work(const WorkerTask& task) {
    // These signals may reach all processes at once, for example from a terminal or from
    // timeout(1). Only the main process decides what to do.
    std::signal(SIGINT, SIG_IGN);
    std::signal(SIGTERM, SIG_IGN);
    std::signal(SIGHUP, SIG_IGN);
    // Drop any text of the main process that is still in the buffer of standard output, as after a
    // full disk. Otherwise, it would be captured as the Raft's output.
    ::__fpurge(stdout);
    std::setvbuf(stdout, nullptr, _IOLBF, 0);  // so a crash loses no line
    output_.capture();
    note_stack_at_crash(shared_->stack);
    keep_memory_between_runs();
    share_activity(shared_->activity);
    while (true) {
        const std::uint64_t size = load_le64(read_exactly(socket_, number_bytes).data());
        run_order(read_exactly(socket_, size), task);
    }
}

// Runs in the worker: calls the task for each seed of an order that assign() has encoded, and sends
// each answer at once, so a crash loses only the current seed. Returns early if the main process
// cancels the order.
void Worker::run_order(ByteView order, const WorkerTask& task) {
    Reader reader(order);
    const std::uint64_t order_number = shared_->begun_order = reader.u64();
    const SeedRange seeds{reader.u64(), reader.u64(), reader.u64()};  // braces keep the order
    const auto is_wanted = [&] { return shared_->wanted_order == order_number; };
    Assignment assignment{seeds.scenario, seeds.first,
                          [&] { return shared_->should_stop || !is_wanted(); }};
    for (; is_wanted(); ++assignment.seed) {
        // An order has either an input for each seed, or none at all.
        if (!reader.at_end()) assignment.input = reader.blob();
        const Bytes answer = answer_or_abort(task, assignment);
        std::fflush(nullptr);  // so that what the Raft has printed counts for this seed
        const std::string output = output_.take(output_to_keep(shared_->activity));
        Bytes message;
        Writer writer(message);
        writer.u64(order_number);
        writer.u64(answer.size());
        writer.u64(output.size());
        // Each write wakes the main process, so a usual answer takes only one.
        if (answer.size() <= largest_copied_answer) writer.raw(answer);
        write_all(socket_, message);
        if (answer.size() > largest_copied_answer) write_all(socket_, answer);
        write_all(socket_, as_bytes(output));
        // Exit if the adapter's program has ended. If it ran in our memory, only that frees its
        // heap.
        if (shared_->activity.program == Activity::Program::ended) {
            shared_->begun_order = 0;  // so that died_in_current_order() blames no seed
            ::_exit(0);
        }
        // Test this before the increment, because `last` may be UINT64_MAX.
        if (assignment.seed == seeds.last) return;
    }
}

void Worker::assign(const Order& order) {
    Bytes fields;
    Writer writer(fields);
    writer.u64(shared_->wanted_order);
    writer.u64(order.seeds.scenario);
    writer.u64(order.seeds.first);
    writer.u64(order.seeds.last);
    for (const Bytes& input : order.inputs) writer.blob(input);
    Writer queue(unsent_);
    queue.u64(fields.size());
    queue.raw(fields);
    send_orders();
}

// Sends as much of the queued batches of seeds as the socket takes. It must not block, because the
// worker may hang in a canceled batch, and never read them.
void Worker::send_orders() {
    if (unsent_.empty()) return;
    const ssize_t sent = ::send(socket_, unsent_.data(), unsent_.size(), MSG_NOSIGNAL);
    if (sent > 0) unsent_.erase(unsent_.begin(), unsent_.begin() + sent);
}

void Worker::cancel_orders() {
    ++shared_->wanted_order;
    shared_->should_stop = false;
    watch_ = {};
}

bool Worker::is_new() const {
    return shared_->wanted_order == 1;
}

pollfd Worker::news() const {
    return {socket_, static_cast<short>(unsent_.empty() ? POLLIN : POLLIN | POLLOUT), 0};
}

// Reads what the worker has sent, without waiting, and returns the complete answers. The beginning
// of a further answer stays in `received_`. Answers to a canceled order are dropped, because the
// worker may have sent them before it noticed.
std::vector<Worker::Answer> Worker::receive() {
    send_orders();  // the socket may have had no room for them in assign()
    std::array<std::uint8_t, 65'536> part;
    ssize_t size = 0;
    while ((size = ::read(socket_, part.data(), part.size())) > 0 || (size < 0 && errno == EINTR))
        if (size > 0) received_.insert(received_.end(), part.begin(), part.begin() + size);

    std::vector<Answer> answers;
    std::size_t consumed = 0;
    while (received_.size() - consumed >= answer_header_bytes) {
        const std::uint8_t* const header = received_.data() + consumed;
        const std::uint64_t order_number = load_le64(header);
        const std::uint64_t result_size = load_le64(header + number_bytes);
        const std::uint64_t output_size = load_le64(header + 2 * number_bytes);
        const ByteView body = ByteView(received_).subspan(consumed + answer_header_bytes);
        if (body.size() < result_size + output_size) break;
        if (order_number == shared_->wanted_order) {
            const ByteView result = body.first(result_size);
            const ByteView output = body.subspan(result_size, output_size);
            answers.push_back({{result.begin(), result.end()}, std::string(as_text(output))});
        }
        consumed += answer_header_bytes + result_size + output_size;
    }
    received_.erase(received_.begin(), received_.begin() + static_cast<std::ptrdiff_t>(consumed));
    return answers;
}

std::optional<Death> Worker::death() {
    int status = 0;
    if (death_.has_value() || ::waitpid(process_, &status, WNOHANG) != process_) return death_;
    death_.emplace();
    death_->activity = shared_->activity;
    death_->cause = WIFSIGNALED(status) ? Death::Cause::signal : Death::Cause::exit;
    death_->code = WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status);
    if (killed_for_.has_value() && WIFSIGNALED(status)) death_->cause = *killed_for_;
    death_->output = output_.text(output_to_keep(shared_->activity));
    death_->top_frames = top_frames(shared_->stack);
    return death_;
}

bool Worker::died_in_current_order() const {
    return shared_->begun_order == shared_->wanted_order;
}

void Worker::request_stop() {
    shared_->should_stop = true;
}

void Worker::kill(Death::Cause cause) {
    if (death().has_value()) return;
    killed_for_ = cause;
    const adapters::Descendants programs = adapters::descendants_of(process_);
    ::kill(process_, SIGKILL);  // first, or it would report that its programs crashed
    for (const pid_t program : programs.processes) ::kill(program, SIGKILL);
}

const Activity& Worker::activity() const {
    return shared_->activity;
}

std::optional<Death::Cause> Worker::hang(const HangLimits& limits) {
    if (!watch_.is_due()) return std::nullopt;
    output_.trim();
    return watch_.hang(process_, shared_->activity, limits);
}

}  // namespace whitewater::workers
