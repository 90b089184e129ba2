// A persister that keeps nothing, so the solution works only with the stand-in.

package raft

type Persister struct{}

func (*Persister) Save(state, snapshot []byte) {}
func (*Persister) ReadRaftState() []byte       { return nil }
func (*Persister) ReadSnapshot() []byte        { return nil }
