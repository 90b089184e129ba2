// Package methods checks that a server has a method for each feature that its adapter declares.
package methods

import (
	"fmt"

	"whitewater/ww"
)

// Check returns an error that names the first method that raft.Supports needs and S lacks. It can't
// check an interface type, and returns nil for one.
func Check[S any](raft ww.Raft) error {
	var server S
	if any(server) == nil {
		return nil
	}
	supports := raft.Supports
	if supports&ww.PlannedChanges != 0 {
		supports &^= ww.SupportsMembership // Change takes the place of ChangeMembers
	}
	if supports&ww.OwnState != 0 {
		supports &^= ww.SupportsReads // Execute takes the place of Read
	}
	for _, method := range []struct {
		feature   ww.Features
		isThere   bool
		signature string
	}{
		{ww.SupportsReads, is[interface{ Read() (uint64, bool) }](server), "Read() (uint64, bool)"},
		{ww.SupportsSnapshots, is[interface{ Compact(uint64, []byte) }](server),
			"Compact(uint64, []byte)"},
		{ww.SupportsMembership, is[interface{ ChangeMembers([]ww.Member, bool) }](server),
			"ChangeMembers([]ww.Member, bool)"},
		{ww.PlannedChanges, is[interface{ Change([]ww.Change) }](server), "Change([]ww.Change)"},
		{ww.SupportsTransfer, is[interface{ Transfer(uint64) }](server), "Transfer(uint64)"},
		{ww.SupportsShutdown, is[interface{ Shutdown() }](server), "Shutdown()"},
		{ww.OwnState, is[executor](server), "Execute(ww.Request) (ww.Result, error)"},
	} {
		if supports&method.feature != 0 && !method.isThere {
			return fmt.Errorf("Supports promises %s, but %T lacks it", method.signature, server)
		}
	}
	if len(raft.Operations) > 0 && !is[interface{ Operate(string, uint64) }](server) {
		return fmt.Errorf("Operations promises Operate(string, uint64), but %T lacks it", server)
	}
	return nil
}

type executor interface {
	Execute(ww.Request) (ww.Result, error)
}

func is[T any](value any) bool {
	_, ok := value.(T)
	return ok
}
