// Runs the initialization of packages, and main, under the server's simulated scheduler and clock.
//
// Packages start goroutines, make channels and timers, and draw random names while they are
// initialized. All of these belong to the server, and must repeat. This file runs before any
// package is initialized, so it uses only variables that the linker sets.

//go:build whitewater_runtime

package whole

import (
	"os"
	"os/signal"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"syscall"
	_ "unsafe" // for go:linkname

	"whitewater/internal/files"
)

//go:linkname initializer runtime.wwInitializer
var initializer = initializePackages

//go:linkname runner runtime.wwRunner
var runner = runMain

//go:linkname kernel syscall.wwKernel
var kernel = answerCall

var process struct {
	world     *runtime.World
	now       int64 // the time on the server's simulated clock
	isInMain  bool
	isWaiting bool   // runInWorld waits for its function to return
	serve     func() // nil until Main is called
}

// initializePackages runs the init functions of all packages under a simulated scheduler, which the
// server later takes over. The seed of the start decides the process ID, the clock, and the random
// numbers that they see.
func initializePackages(initialize func(), environment []string) {
	var seed uint64
	for _, variable := range environment {
		if name, value, _ := strings.Cut(variable, "="); name == "WHITEWATER_START_SEED" {
			seed, _ = strconv.ParseUint(value, 10, 64)
		}
	}
	const year2000 = 946684800e9
	process.now = year2000 - int64(seed%1e9)
	// The seed is one more than the server's, which would otherwise draw the same numbers again.
	process.world = runtime.NewWorld(seed+1, func(uintptr) {})
	process.world.UseFiles(func(call string) { giveUp("a whole server can't use " + call) })
	runtime.GOMAXPROCS(1)             // also stops Go from adjusting it later
	percent := debug.SetGCPercent(-1) // nearly all that packages allocate stays
	runInWorld(initialize)
	debug.SetGCPercent(percent)
}

func runMain(main func()) {
	process.isInMain = true
	if process.serve == nil {
		runInWorld(main)
	}
	if process.serve != nil {
		process.world.Keep()
		process.serve()
	}
}

// takeOver makes the main goroutine, which the simulation doesn't schedule, call serve. It blocks
// forever if it is called from main, and returns if it is called from an init function.
func takeOver(serve func()) {
	process.serve = serve
	if process.isInMain {
		process.isWaiting = false
		select {}
	}
}

// runInWorld runs a function under the simulated scheduler until it returns. Goroutines that it
// leaves behind go on in the server's first event.
func runInWorld(function func()) {
	world := process.world
	world.Enter(process.now)
	process.isWaiting = true
	go func() {
		function()
		process.isWaiting = false
	}()
	const longestWait = 60e9
	for limit := process.now + longestWait; process.isWaiting; {
		if world.HasWork() {
			world.RunOne()
		} else if process.now = world.Leave(); process.now != 0 && process.now < limit {
			world.Enter(process.now)
		} else {
			giveUp("the program blocks before it calls whole.Main; start the server in `start`")
		}
	}
	world.Leave()
}

func giveUp(sentence string) {
	println(sentence)
	syscall.Exit(2)
}

func deliver(s os.Signal) bool { return signal.Deliver(s) }

// answerCall handles each system call of the server, and first those that would reveal the real
// machine.
func answerCall(number uintptr, arguments [6]files.Argument) (uintptr, syscall.Errno) {
	call := files.Call{Number: number, Arguments: arguments}
	if result, err, ok := call.AnswerForMachine(machine{}); ok {
		return result, err
	} else if current == nil {
		return call.Pass()
	}
	return syscall.Observer(number, arguments)
}
