// The version of the library that an adapter was built with.

package ww

import (
	"runtime/debug"
	"strings"
)

// checkoutVersion describes the folder of --raft-source. The linker sets it.
var checkoutVersion string

// VersionOf returns the version of a module that this program was built with, for Raft.Version:
//
//	ww.VersionOf("go.etcd.io/raft/v3") // "3.7.0"
//
// It returns "" if the program has no such module, as in GOPATH mode.
func VersionOf(module string) string {
	info, ok := debug.ReadBuildInfo()
	if checkoutVersion != "" || !ok {
		return checkoutVersion
	}
	for _, dependency := range append(info.Deps, &info.Main) {
		if dependency.Path != module {
			continue
		}
		if dependency.Replace != nil {
			dependency = dependency.Replace
		}
		return strings.TrimPrefix(dependency.Version, "v")
	}
	return ""
}
