// A whole server that is no Raft, and only tries out its machine.
//
// usage: machine ACTIVITY      Each start does this in place of starting, so it never has started.
package main

import (
	"fmt"
	"log"
	"os"
	"os/signal"
	"syscall"
	"time"

	"machine/chores"
	"whitewater/sim"
	"whitewater/whole"
	"whitewater/ww"
)

var activities = map[string]func(*whole.Machine){
	"facts":  printFacts,
	"chores": func(*whole.Machine) { chores.Run() },
	"fatal":  func(*whole.Machine) { log.New(os.Stdout, "", 0).Fatal("no license\nand a stack") },
	"exit":   giveUp,
	"return": func(m *whole.Machine) { m.Run(func() {}) },
	"signal": func(m *whole.Machine) { m.Run(exitOnSignal) },
	"agree":  func(m *whole.Machine) { m.Observe("name", 1, []byte("same")) },
	"differ": func(m *whole.Machine) { m.Observe("name", 1, fmt.Append(nil, m.ID)) },
	"skip":   func(m *whole.Machine) { watch(m).Observe(7, nil) },
	"hurry":  func(m *whole.Machine) { watch(m).Progress(6) },
	"every":  func(m *whole.Machine) { fmt.Println("a snapshot every", m.SnapshotEvery) },
	"health": haltLongAfterDiskError,

	"promise": func(m *whole.Machine) { m.ReportSnapshots() },
	"take":    func(m *whole.Machine) { m.ReportSnapshots().Taken(7) },
	"install": func(m *whole.Machine) { m.ReportSnapshots().Installed(7) },
	"restore": func(m *whole.Machine) { m.ReportSnapshots().Restored(7) },
}

func main() {
	if os.Args[1] == "block" {
		select {}
	}
	raft := ww.Raft{Name: "machine", Supports: ww.SupportsShutdown | ww.SupportsSnapshots}
	whole.Main(sim.Adapter{Library: main, Raft: raft}, func(m *whole.Machine) whole.Server {
		activities[os.Args[1]](m)
		select {}
	})
}

func giveUp(*whole.Machine) { os.Exit(3) }

// haltLongAfterDiskError is an adapter that learns of the error only from a health check.
func haltLongAfterDiskError(m *whole.Machine) {
	var err error
	for ; err == nil; time.Sleep(m.ElectionTimeoutMax) {
		err = os.WriteFile("log", []byte("entry"), 0o600)
	}
	m.Halt(fmt.Errorf("unhealthy: %v", err))
}

func exitOnSignal() {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTERM)
	fmt.Println("got the signal", <-signals)
	signal.Stop(signals)
	time.Sleep(time.Millisecond) // the kit must wait for the exit
	fmt.Println("cleaned up")
	os.Exit(0)
}

// watch returns a subscriber that has seen position 5, but not 6.
func watch(m *whole.Machine) *sim.Subscriber {
	subscriber := m.Subscribe("revision", 5)
	subscriber.Observe(5, nil)
	m.Observe("revision", 6, nil)
	return subscriber
}
