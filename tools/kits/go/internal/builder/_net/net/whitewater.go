// Asks package tcp for names and interfaces.

package net

import (
	"errors"
	"runtime"
)

// Simulated answers questions about the running server's host names and network interfaces. Package
// tcp installs the implementation.
var Simulated interface {
	IsRunning() bool
	Check(family, kind int) error
	LookUp(name string) string
	NameOf(address string) string
	Interfaces(index int) []Interface
	Addresses(device *Interface) []Addr
} = wwNoMachine{}

// wwNoMachine is the value of Simulated until package tcp is installed. It knows no names and has
// no interfaces.
type wwNoMachine struct{}

func (wwNoMachine) IsRunning() bool             { return false }
func (wwNoMachine) Check(int, int) error        { return nil }
func (wwNoMachine) LookUp(string) string        { return "" }
func (wwNoMachine) NameOf(string) string        { return "" }
func (wwNoMachine) Interfaces(int) []Interface  { return nil }
func (wwNoMachine) Addresses(*Interface) []Addr { return nil }

func wwCheck(family, kind int) error {
	if !runtime.IsObserved() || !Simulated.IsRunning() {
		return errors.New("only a simulated server has a network, so open sockets in its start")
	}
	return Simulated.Check(family, kind)
}

func wwNotFound(name string) error { return newDNSError(errNoSuchHost, name, "") }

func wwFound(question, answer string) ([]string, error) {
	if answer == "" {
		return nil, wwNotFound(question)
	}
	return []string{answer}, nil
}

func wwLookUpIP(name string) ([]IPAddr, error) {
	if address := ParseIP(Simulated.LookUp(name)); address != nil {
		return []IPAddr{{IP: address}}, nil
	}
	return nil, wwNotFound(name)
}
