// Knows which Log.Extensions a command must have. They depend on the options of its proposer.

package main

import "slices"

// extension is the only byte of each command's Log.Extensions, with the option `proposals direct`.
const extension = 'x'

// proposers says how the servers of this run have proposed so far. A server can restart with
// another option, and its log then has commands of both kinds.
var proposers struct{ direct, guarded bool }

// noteProposer adds a starting server to `proposers`. All first starts precede all restarts.
func (s *server) noteProposer() {
	if s.Incarnation == 1 {
		proposers.direct, proposers.guarded = false, false
	}
	// The other version runs in another process, so we don't know the options of its servers.
	proposers.direct = proposers.direct || s.proposesDirectly() || s.MixesVersions
	proposers.guarded = proposers.guarded || !s.proposesDirectly() || s.MixesVersions
}

func wereProposed(extensions []byte) bool {
	if slices.Equal(extensions, []byte{extension}) {
		return proposers.direct
	}
	return proposers.guarded
}
