// Each server writes to the connections that it has dialed, and reads from the others.
#include <asio/connect.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/thread_pool.hpp>
#include <asio/write.hpp>
#include <sstream>
#include <transport.hpp>

namespace example {

namespace {

using asio::ip::tcp;

constexpr unsigned short port = 7000;

// A frame is the size of its text, a newline, and the text.
std::string encode(Number from, const Message& message) {
    std::ostringstream text;
    text << from << ' ' << message.kind << ' ' << message.term << ' ' << message.index << ' '
         << message.index_term << ' ' << message.commit_index << ' ' << message.is_accepted;
    for (const Entry& entry : message.entries)
        text << ' ' << entry.term << ' ' << entry.command.size() << ':' << entry.command;
    return std::to_string(text.str().size()) + '\n' + text.str();
}

}  // namespace

std::optional<Frame> first_frame(std::string_view bytes) {
    const std::size_t end_of_size = bytes.find('\n');
    if (end_of_size == std::string_view::npos) return std::nullopt;
    Frame frame;
    frame.size = end_of_size + 1 + std::stoul(std::string(bytes.substr(0, end_of_size)));
    if (bytes.size() < frame.size) return std::nullopt;
    std::istringstream text(std::string(bytes.substr(0, frame.size).substr(end_of_size)));
    Message& message = frame.message;
    Number kind = 0;
    text >> frame.from >> kind >> message.term >> message.index >> message.index_term >>
        message.commit_index >> message.is_accepted;
    message.kind = static_cast<Message::Kind>(kind);
    std::streamsize size = 0;
    // Each entry has the form "TERM SIZE:COMMAND", and ignore() skips the colon.
    for (Entry entry; (text >> entry.term >> size).ignore(); message.entries.push_back(entry)) {
        entry.command.resize(static_cast<std::size_t>(size));
        text.read(entry.command.data(), size);
    }
    return frame;
}

class Transport::Sockets {
  public:
    explicit Sockets(Number id) : id_(id) {}
    ~Sockets() {
        context_.stop();
        if (thread_.joinable()) thread_.join();
    }

    void listen(Receiver receive) {
        receive_ = std::move(receive);
        accept();
        thread_ = std::thread([this] { context_.run(); });
    }

    void send(Number to, const Message& message) {
        const std::string bytes = encode(id_, message);
        const std::lock_guard lock(mutex_);
        std::shared_ptr<Connection>& link = dialed_[to];
        if (!link) dial(to, link = std::make_shared<Connection>(Connection{tcp::socket(context_)}));
        link->bytes += bytes;
        if (link->is_open) flush(to, *link);
    }

  private:
    struct Connection {
        tcp::socket socket;
        std::string bytes{};  // not yet written, or not yet handled
        bool is_open = false;
    };

    void dial(Number to, const std::shared_ptr<Connection>& link) {
        const auto found = tcp::resolver(context_).resolve(tcp::v4(), "n" + std::to_string(to),
                                                           std::to_string(port));
        link->socket.async_connect(*found.begin(), [this, to, link](std::error_code error) {
            const std::lock_guard lock(mutex_);
            link->is_open = !error;
            flush(to, *link);
        });
    }

    // REQUIRES: the mutex is locked.
    void flush(Number to, Connection& link) {
        std::error_code error;
        if (link.is_open) asio::write(link.socket, asio::buffer(link.bytes), error);
        link.bytes.clear();
        if (error || !link.is_open) dialed_.erase(to);
    }

    void accept() {
        acceptor_.async_accept([this](std::error_code error, tcp::socket socket) {
            if (!error) read(std::make_shared<Connection>(Connection{std::move(socket)}));
            accept();
        });
    }

    // Reads from a connection until it fails. Each complete frame goes to a thread of the pool, so
    // a handler that blocks doesn't stop the reading.
    void read(const std::shared_ptr<Connection>& link) {
        constexpr std::size_t room = 16'384;
        // The buffer may hold the beginning of a frame, so read into the space after it.
        const std::size_t kept = link->bytes.size();
        link->bytes.resize(kept + room);
        const auto on_read = [this, link, kept](std::error_code error, std::size_t count) {
            if (error) return;
            link->bytes.resize(kept + count);
            while (const std::optional<Frame> frame = first_frame(link->bytes)) {
                link->bytes.erase(0, frame->size);
                asio::post(handlers_, [this, frame] { receive_(frame->from, frame->message); });
            }
            read(link);
        };
        link->socket.async_read_some(asio::buffer(link->bytes) + kept, on_read);
    }

    const Number id_;
    Receiver receive_;
    asio::io_context context_;
    tcp::acceptor acceptor_{context_, {tcp::v4(), port}};
    std::mutex mutex_;  // for the dialed connections
    std::map<Number, std::shared_ptr<Connection>> dialed_;
    asio::thread_pool handlers_{3};
    std::thread thread_;
};

Transport::Transport(Number id) : sockets_(std::make_unique<Sockets>(id)) {}

Transport::~Transport() = default;

void Transport::listen(Receiver receive) {
    sockets_->listen(std::move(receive));
}

void Transport::send(Number to, const Message& message) {
    sockets_->send(to, message);
}

}  // namespace example
