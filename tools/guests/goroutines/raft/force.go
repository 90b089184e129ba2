// A new cluster from one survivor, after the other servers are lost for good.

package raft

// ForceCluster keeps the log of a stopped server up to the index `last`, and replaces the rest with
// an empty entry of a new term. It returns that entry's index. Afterwards, start the server with
// Config.Servers set to 1. If a crash interrupts the call, repeat it.
func ForceCluster(host Host, state State, last int) int {
	state.Term, state.VotedFor = state.Term+1, 0
	host.Save(state, len(state.Log)+1)
	state.Log = append(state.Log[:last], Entry{Term: state.Term})
	host.Save(state, len(state.Log))
	return len(state.Log)
}
