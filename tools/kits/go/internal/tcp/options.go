// The options of a socket. All are remembered, but only those that this file names have an effect.

package tcp

import (
	"maps"
	"syscall"
	"time"
)

type option struct{ level, name int }

var (
	reuseAddress = option{syscall.SOL_SOCKET, syscall.SO_REUSEADDR}
	// SO_REUSEPORT; the first listener gets all connections.
	reusePort    = option{syscall.SOL_SOCKET, 15}
	linger       = option{syscall.SOL_SOCKET, syscall.SO_LINGER}
	lastError    = option{syscall.SOL_SOCKET, syscall.SO_ERROR}
	keepAlive    = option{syscall.SOL_SOCKET, syscall.SO_KEEPALIVE}
	keepIdle     = option{syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE}
	keepInterval = option{syscall.IPPROTO_TCP, syscall.TCP_KEEPINTVL}
	keepCount    = option{syscall.IPPROTO_TCP, syscall.TCP_KEEPCNT}
	userTimeout  = option{syscall.IPPROTO_TCP, 18} // TCP_USER_TIMEOUT
)

// A setting is the value of a socket option: one int of C, or two for SO_LINGER.
type setting [2]int32

var defaults = map[option]setting{
	keepIdle: {7200}, keepInterval: {75}, keepCount: {9},

	{syscall.SOL_SOCKET, syscall.SO_DOMAIN}:   {syscall.AF_INET},
	{syscall.SOL_SOCKET, syscall.SO_TYPE}:     {syscall.SOCK_STREAM},
	{syscall.SOL_SOCKET, syscall.SO_PROTOCOL}: {syscall.IPPROTO_TCP},
	{syscall.SOL_SOCKET, syscall.SO_SNDBUF}:   {sendBuffer},
	{syscall.SOL_SOCKET, syscall.SO_RCVBUF}:   {window},
}

type options struct {
	settings map[option]setting

	// These fields cache values from settings, because each event reads them for each stream.
	keepsAlive, resetsOnClose   bool
	idle, interval, userTimeout time.Duration
	probeCount                  int32
}

func (o options) clone() options {
	o.settings = maps.Clone(o.settings)
	return o
}

func (o *options) setting(name option) setting {
	if value, ok := o.settings[name]; ok {
		return value
	}
	return defaults[name]
}

func (o *options) get(name option) int32 { return o.setting(name)[0] }

// set answers setsockopt. It rejects the values that Linux rejects, and updates the fields that the
// timers read.
func (o *options) set(name option, value setting) errno {
	switch number := value[0]; {
	case (name == keepIdle || name == keepInterval) && (number < 1 || number > 32767),
		name == keepCount && (number < 1 || number > 127),
		name == userTimeout && number < 0:
		return syscall.EINVAL
	}
	o.settings[name] = value
	o.keepsAlive, o.probeCount = o.get(keepAlive) != 0, o.get(keepCount)
	o.resetsOnClose = o.get(linger) != 0 && o.setting(linger)[1] == 0
	o.idle = time.Duration(o.get(keepIdle)) * time.Second
	o.interval = time.Duration(o.get(keepInterval)) * time.Second
	o.userTimeout = time.Duration(o.get(userTimeout)) * time.Millisecond
	return 0
}
