// The two ways to start a program and exchange bytes with it.
#pragma once

#include <memory>
#include <string>

#include "sim/base/bytes.hpp"

namespace whitewater::adapters {

class Executable;
class FileWatch;

// The seconds that a program may take to start. It is generous, because the machine may be busy.
inline constexpr int startup_timeout_s = 120;

class Transport {
  public:
    Transport() = default;
    Transport(const Transport&) = delete;
    virtual ~Transport() = default;  // ends the program

    // Sends the bytes. Returns false if the program has ended.
    virtual bool write(ByteView bytes) = 0;
    // Waits for the program, and appends what it wrote. Returns false if it has ended.
    virtual bool receive(Bytes& into) = 0;
    // Waits up to a second for output. Returns false if none has come.
    virtual bool wait_for_output() = 0;
    // Returns the status as waitpid() does. REQUIRES: the program has ended.
    virtual int final_status() = 0;
};

// Starts the command with a shell. The file `errors` becomes its standard error. `watch` may be
// null.
std::unique_ptr<Transport> start_with_pipes(const std::string& command, int errors,
                                            const FileWatch* watch);

// Starts a program that shares our memory, standard output, and standard error. Returns null if
// that fails. REQUIRES: this is a worker process, because our code will run on the program's
// thread.
std::unique_ptr<Transport> start_in_our_memory(const Executable& executable);

}  // namespace whitewater::adapters
