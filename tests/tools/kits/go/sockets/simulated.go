// Runs the cases on our stack.

//go:build whitewater

package main

import (
	"flag"
	"fmt"
	"hash/crc32"
	"slices"
	"time"

	"whitewater/internal/tcp"
)

var seeds = flag.Uint64("seeds", 10, "run each case with this many seeds on a bad network")

func main() {
	flag.Parse()
	tcp.Install(func() *tcp.Stack { return current })
	if realListener != "" {
		missesEverywhere(newNetwork(0, faults{}))
		return
	}
	trials := slices.Concat(partitions, crashes, costs, machines)
	for _, test := range trials {
		fmt.Println(test.name)
		p := newPair()
		test.run(p)
		p.close()
	}
	for _, test := range cases {
		fmt.Println(test.name)
		test.simulate(newNetwork(0, faults{}), "127.0.0.1", 1)
		test.simulate(newNetwork(0, faults{}), "n1", 1)
		test.simulate(newNetwork(0, faults{}), "n1", 2)
		for seed := range *seeds {
			bad := faults{int(seed % 4 * 10), int(seed % 3 * 15), time.Millisecond << (seed % 10)}
			test.simulate(newNetwork(seed, bad), "n1", 2)
		}
	}
	fmt.Printf("%d trials and %d cases pass in the simulation, with the fingerprint %x\n",
		len(trials), len(cases), fingerprint.Sum32())
}

var fingerprint = crc32.NewIEEE()

// simulate runs the server on n1.
func (c testCase) simulate(n *network, host string, clientID uint64) {
	server, client := c.sides(host)
	n.start(1, server)
	n.run(clientID, client)
	equal(len(n.sent) == 0, clientID == 1)
	for _, packet := range n.sent {
		fmt.Fprint(fingerprint, packet.arrival, packet.text)
	}
	n.close()
}
