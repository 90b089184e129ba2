// Lets an ordinary build compile, such as that of an editor or of `go vet`.

//go:build !whitewater_network

package tcp

// Install does nothing here, because only `whitewater-go build` can simulate a server.
func Install(current func() *Stack) {}
