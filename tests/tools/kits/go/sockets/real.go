// Runs the cases on real sockets.

//go:build !whitewater

package main

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"sync"
	"time"
)

// With the simulated program as argument, it only tests that this can't reach a real listener.
func main() {
	if len(os.Args) > 1 {
		staysUnreached(os.Args[1])
		return
	}
	for _, test := range cases {
		fmt.Println(test.name)
		var both sync.WaitGroup
		server, client := test.sides("127.0.0.1")
		both.Go(server)
		both.Go(client)
		both.Wait()
	}
	fmt.Println(len(cases), "cases pass on Linux")
}

func staysUnreached(program string) {
	listener := must(net.Listen("tcp", "127.0.0.1:0")).(*net.TCPListener)
	command := exec.Command(program)
	command.Env = append(os.Environ(), "REAL_LISTENER="+listener.Addr().String())
	command.Stdout, command.Stderr = os.Stdout, os.Stderr
	check(command.Run())

	// A connection of that program would wait in the queue before this one.
	own := dial(listener.Addr().String())
	check(listener.SetDeadline(time.Now().Add(time.Minute)))
	equal(must(listener.Accept()).RemoteAddr().String(), own.LocalAddr().String())
	fmt.Println("the real listener wasn't reached")
}
