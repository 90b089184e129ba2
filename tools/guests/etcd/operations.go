// The calls that an application makes now and then. The swarm draws them, and a scenario can say
// `do campaign on n2`.

package main

// An operation gets a random number for its choices. Each may run on any server, in any role.
var operations = []struct {
	name    string
	perform func(s *server, random uint64)
}{
	{"campaign", func(s *server, _ uint64) { s.node.Campaign() }},
	{"forget-leader", func(s *server, _ uint64) { s.forgetLeader() }},
	{"request-transfer", (*server).requestTransfer},
	{"propose-empty", func(s *server, _ uint64) { s.node.Propose(nil) }},
	{"propose-empty-change", (*server).proposeEmptyChange},
	{"reject-change", (*server).proposeRejectedChange},
	{"delay-ready", (*server).delayReady},
	{"advance-early", func(s *server, _ uint64) { s.earlyUntil = s.now + s.electionTimeout }},
	{"tick-promptly", func(s *server, _ uint64) { s.eachTickUntil = s.now + s.electionTimeout }},
	{"inspect", func(s *server, _ uint64) { s.inspect() }},
}

func operationNames() (names []string) {
	for _, operation := range operations {
		names = append(names, operation.name)
	}
	return names
}

func (s *server) operate(name string, random uint64) {
	for _, operation := range operations {
		if operation.name == name {
			operation.perform(s, random)
		}
	}
}

// requestTransfer asks that this server or a random member leads. A follower forwards the request,
// and a leader that names itself cancels its transfer.
func (s *server) requestTransfer(random uint64) {
	successor := s.id
	if members := s.status.Members; random%2 == 0 && len(members) > 0 {
		successor = members[random/2%uint64(len(members))].ID
	}
	s.node.TransferLeader(successor)
}

// delayReady keeps the application busy for up to an election timeout. The library still gets ticks
// and messages, so the next Ready sums up many of them.
func (s *server) delayReady(random uint64) {
	s.busyUntil = s.now + s.electionTimeout>>(random%6)
}

func (s *server) isBusy() bool { return s.now < s.busyUntil }
