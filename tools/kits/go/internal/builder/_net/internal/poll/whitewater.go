// Lets goroutines wait for simulated sockets.

package poll

import "syscall"

func (pd *pollDesc) wwInit(fd *FD) bool {
	pd.ww = syscall.PollerOf(fd.Sysfd)
	return pd.ww != nil
}

func wwError(errno syscall.Errno, isFile bool) error {
	switch errno {
	case 0:
		return nil
	case syscall.ETIMEDOUT:
		return ErrDeadlineExceeded
	}
	return errClosing(isFile)
}
