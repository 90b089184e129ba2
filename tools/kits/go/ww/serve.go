// The loop that answers Whitewater's frames.

package ww

import "whitewater/internal/counters"

// Server is one start of one server. Its methods are called one at a time. If it also has a
// method Crash(), that is called at its end.
type Server interface {
	Step(Event)
	Status() Status
}

// Threaded is a Server that has threads of its own. Package sim provides one.
type Threaded interface {
	Server
	Crash()         // ends the threads
	Stacks() string // says where threads have been blocked for a long time
}

// A transport carries the frames.
type transport interface {
	read() (letter byte, fields reader)
	write(frames []byte)
}

func connect() transport {
	if sharedMailbox != nil {
		return &sharedMemory{mailbox: sharedMailbox}
	}
	return openPipe()
}

// Serve runs servers until Whitewater closes the pipe, and then ends the program. start creates a
// server from what has survived on its disk. The same starts and events must lead to the same
// actions, so take the time and all random numbers from Whitewater.
func Serve(raft Raft, start func(*Harness, *Start) Server) {
	out := &writer{}
	h := &Harness{pipe: connect(), out: out}
	defer h.Flush() // keeps the actions and the log before a panic
	defer counters.SaveAgain()
	defer h.reportPanic()
	servers := map[uint64]Server{}
	for {
		letter, in := h.pipe.read()
		h.reportsPanics = letter == 'B' || letter == 'E'
		switch letter {
		case 'H':
			raft.write(out)
		case 'I':
			entry := raft.FirstEntry(in.members())
			out.begin('I').entry(entry).end()
		case 'B':
			number := in.number()
			from := in.start(raft.Options)
			h.applyDelay = in.time()
			in.files(from)
			h.diskFaults = DiskFaults(in.number())
			from.SnapshotEvery = in.number()
			h.fileFaults = in.fileFaults()
			from.MixesVersions, from.ForcesCluster = in.flag(), in.flag()
			servers[number] = start(h, from)
			h.finish(servers[number].Status())
		case 'E':
			server := servers[in.number()]
			event := in.event()
			h.applyDelay = in.time()
			h.diskFaults = DiskFaults(in.number())
			h.fileFaults = in.fileFaults()
			server.Step(event)
			h.finish(server.Status())
		case 'W':
			stacks := servers[in.number()].(Threaded).Stacks()
			out.begin('W').text(stacks).end()
		case 'C':
			number := in.number()
			if server, ok := servers[number].(interface{ Crash() }); ok {
				server.Crash()
			}
			delete(servers, number)
		case 'V':
			counters.SaveIn(string(in.bytes()))
			out.begin('V').end()
		}
		h.Flush()
	}
}

func (h *Harness) finish(status Status) { h.out.begin('D').status(status).end() }
