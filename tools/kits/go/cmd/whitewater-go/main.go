// The command that builds an adapter. The script whitewater-go compiles and runs it.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"

	"whitewater/internal/builder"
)

const usage = `Builds an adapter for Whitewater that is written in Go.

usage: whitewater-go build [-o FILE] [-tags A,B] [PACKAGE | FILE.go...]
       whitewater-go vet [-tags A,B] [PACKAGE... | FILE.go...]
       whitewater-go test [the arguments of go test]

Each runs the go command here, with the module "whitewater" and the build tag "whitewater". If the
adapter imports whitewater/sim, the build gets a runtime that simulates goroutines, which needs Go
1.25 or 1.26. Neither your installation of Go nor your go.mod changes. GOFLAGS sets other flags.
`

func main() {
	err := run(os.Args[1:])
	var ofGo *exec.ExitError
	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Print(usage)
	case errors.As(err, &ofGo): // it has said why
		os.Exit(ofGo.ExitCode())
	case err != nil:
		fmt.Fprintln(os.Stderr, "whitewater-go:", err)
		os.Exit(2)
	}
}

func run(arguments []string) error {
	switch verb := append(arguments, "")[0]; verb {
	case "build", "vet":
		return buildOrVet(verb, arguments[1:])
	case "test": // package wwtest builds the adapter itself, and needs only the module
		return runGo([]string{"whitewater/ww"}, "", verb, arguments[1:]...)
	case "-h", "--help", "help":
		return flag.ErrHelp
	default:
		return fmt.Errorf("expected build, vet, or test, but found %q; see --help", verb)
	}
}

func buildOrVet(verb string, arguments []string) error {
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	file, tags := flags.String("o", "", ""), flags.String("tags", "", "")
	if err := flags.Parse(arguments); err != nil {
		return fmt.Errorf("%w; see --help", err)
	}
	// The race detector would take the turns of the simulation for synchronization.
	options := []string{"-race=false"}
	if *file != "" {
		options = append(options, "-o="+*file)
	}
	return runGo(flags.Args(), *tags, verb, append(options, flags.Args()...)...)
}

func runGo(adapter []string, tags, verb string, arguments ...string) error {
	build, err := builder.Prepare(adapter, tags)
	if err != nil {
		return err
	}
	defer build.Close()
	if build.ProvidesModule && verb == "test" {
		arguments = append([]string{"-vet=off"}, arguments...)
	} else if build.ProvidesModule && verb == "vet" {
		return errors.New("vet needs `require whitewater` and its `replace` in your go.mod; " +
			"see that of the example in guests/goroutines")
	}
	command, err := build.Command(verb, arguments...)
	if err != nil {
		return err
	}
	command.Stdout, command.Stderr = os.Stdout, os.Stderr
	return command.Run()
}
