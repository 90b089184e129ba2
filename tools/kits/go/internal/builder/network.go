// Changes Go's standard library for package tcp, which answers the system calls for sockets.

package builder

import "fmt"

const poller, lookups = "internal/poll/fd_poll_runtime.go", "net/lookup_unix.go"

// networkHooks are the patches that make Go's standard library call our files in the folder _net.
var networkHooks = []hook{
	// The kernel opens no socket, not even for a package that initializes itself.
	{calls, "\tvar errno uintptr",
		"@; if trap == SYS_SOCKET || trap == SYS_SOCKETPAIR { return ^uintptr(0), 0, EACCES }"},
	{"net/sock_posix.go", "func socket(…{",
		"@ if err := wwCheck(family, sotype); err != nil { return nil, err };"},

	// Patches that let goroutines wait for a simulated socket
	{poller, "type pollDesc struct {", "@ ww syscall.Poller;"},
	{poller, "*pollDesc) init(…{", "@ if pd.wwInit(fd) { return nil };"},
	{poller, "*pollDesc) evict() {", "@ if pd.ww != nil { pd.ww.Evict() };"},
	{poller, "*pollDesc) pollable(…{", "@ if pd.ww != nil { return true };"},
	{poller, "*pollDesc) prepare(…{",
		"@ if pd.ww != nil { return wwError(pd.ww.Check(mode), isFile) };"},
	{poller, "*pollDesc) wait(…{",
		"@ if pd.ww != nil { return wwError(pd.ww.Wait(mode), isFile) };"},
	{poller, "if fd.pd.runtimeCtx == 0 {",
		"if fd.pd.ww != nil { fd.pd.ww.SetDeadline(mode, d); return nil }; @"},
	// Without this, fcntl on a simulated socket would go straight to the kernel.
	{"internal/syscall/unix/fcntl_unix.go", "func Fcntl(…{",
		"@ if syscall.PollerOf(fd) != nil { return syscall.ObservedFcntl(fd, cmd, arg) };"},
	// Splice would open real pipes. Its callers fall back on read and write.
	{"internal/poll/splice_linux.go", "func Splice(…{", "@ if true { return };"},

	// Patches that replace facts about the real machine's network
	{"net/ipsock_posix.go", ") probe() {", "@ if true { p.ipv4Enabled = true; return };"},
	{"net/mptcpsock_linux.go", "func supportsMultipathTCP(…{", "@ if true { return false };"},
	{"net/sock_linux.go", "func maxListenerBacklog(…{", "@ if true { return 4096 };"},
	{"net/port_unix.go", "func readServices() {", "@ if true { return };"},
	{"net/interface_linux.go", "func interfaceTable(…{",
		"@ if true { return Simulated.Interfaces(ifindex), nil };"},
	{"net/interface_linux.go", "func interfaceAddrTable(…{",
		"@ if true { return Simulated.Addresses(ifi), nil };"},
	{"net/interface_linux.go", "func interfaceMulticastAddrTable(…{",
		"@ if true { return nil, nil };"},

	// Patches that answer lookups of host names from the simulation
	{lookups, ") lookupHost(…{", "@ if true { return wwFound(host, Simulated.LookUp(host)) };"},
	{lookups, ") lookupAddr(…{", "@ if true { return wwFound(addr, Simulated.NameOf(addr)) };"},
	{lookups, ") lookupIP(…{", "@ if true { return wwLookUpIP(host) };"},
	{lookups, ") lookupCNAME(…{", `@ if true { return "", wwNotFound(name) };`},
	{"net/dnsclient_unix.go", "*Resolver) lookup(…{",
		`@ if true { return dnsmessage.Parser{}, "", wwNotFound(name) };`},
}

func (b *Build) changeNetwork() error {
	b.tags += ",whitewater_network"
	for _, patch := range networkHooks {
		if err := b.files.apply(b.toolchain.source(), patch); err != nil {
			return fmt.Errorf("%s can't simulate TCP, because %v\n"+
				"Use Go 1.%d to 1.%d, or update Whitewater.",
				b.toolchain.GOVERSION, err, oldestGo, newestGo)
		}
	}
	return b.files.addSource("internal/builder/_net", b.toolchain.source())
}
