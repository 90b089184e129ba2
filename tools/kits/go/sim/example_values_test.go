// The examples for messages and private fields.

package sim_test

import (
	"fmt"
	"math/big"

	"whitewater/sim"
)

func ExampleEncode() {
	type vote struct {
		Term      *big.Int
		candidate string
	}
	data := sim.Encode(vote{big.NewInt(7), "n2"})

	var received vote
	sim.Decode(data, &received)
	fmt.Println(received.Term, received.candidate)
	// Output: 7 n2
}

// A message can begin with a value that says what follows.
func ExampleDecode() {
	data := append(sim.Encode("commit"), sim.Encode(12)...)

	var method string
	var index int
	rest := sim.Decode(data, &method)
	sim.Decode(rest, &index)
	fmt.Println(method, index)
	// Output: commit 12
}

func ExampleField() {
	var raft struct{ state struct{ term uint64 } }
	term := sim.Field[uint64](&raft, "state.term")

	raft.state.term = 3
	fmt.Println(*term)
	// Output: 3
}
