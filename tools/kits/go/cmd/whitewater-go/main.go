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
	"whitewater/internal/library"
)

const usage = `Builds an adapter for Whitewater that is written in Go.

usage: whitewater-go build [-o FILE] [-tags A,B] [PACKAGE | FILE.go...]
       whitewater-go vet [-tags A,B] [PACKAGE... | FILE.go...]
       whitewater-go test [the arguments of go test]
       whitewater-go lab OUT PACKAGE [parts=PARTS] [VARIABLE=FIELD]...
       whitewater-go library OUT [--version VERSION | --source FOLDER] [--coverage]
       whitewater-go coverage OUT COUNTERS

The first three run the go command here, with the module "whitewater" and the build tag
"whitewater". If the adapter imports whitewater/sim, the build gets a runtime that simulates
goroutines, which needs Go 1.27 or later. Neither your installation of Go nor your go.mod changes.
GOFLAGS sets other flags, such as -trimpath=false for a debugger.

"lab" builds the program OUT for the solution of MIT's Raft lab in the folder PACKAGE. It recognizes
the fields in a short trial, and asks for a word such as votedFor=state.vote if it can't. The word
parts=ABC leaves out the later parts. Without it, all four parts must work.

Whitewater runs the last two for --raft @NAME, in a folder with a library.json. "library" builds
OUT/adapter. "coverage" prints a line for each function of the library: its file, line, and name,
how many statements it has, and how many of them were executed.
`

func main() {
	err := run(os.Args[1:])
	var ofGo *exec.ExitError
	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Print(usage)
	case errors.As(err, &ofGo): // the go command has already printed its error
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
	case "lab":
		if len(arguments) < 3 {
			return errors.New("expected lab OUT PACKAGE; see --help")
		}
		return builder.BuildLab(arguments[1], arguments[2], arguments[3:])
	case "library":
		return buildLibrary(arguments[1:])
	case "coverage":
		if len(arguments) != 3 {
			return errors.New("expected coverage OUT COUNTERS; see --help")
		}
		return library.PrintCoverage(os.Stdout, arguments[1], arguments[2])
	case "-h", "--help", "help":
		return flag.ErrHelp
	default:
		return fmt.Errorf("expected a command such as build, but found %q; see --help", verb)
	}
}

func buildOrVet(verb string, arguments []string) error {
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	file, tags := flags.String("o", "", ""), flags.String("tags", "", "")
	if err := flags.Parse(arguments); err != nil {
		return fmt.Errorf("%w; see --help", err)
	}
	var options []string
	if *file != "" {
		options = append(options, "-o="+*file)
	}
	return runGo(flags.Args(), *tags, verb, append(options, flags.Args()...)...)
}

func buildLibrary(arguments []string) error {
	if len(arguments) == 0 || arguments[0] == "" || arguments[0][0] == '-' {
		return errors.New("expected library OUT; see --help")
	}
	request := library.Request{Out: arguments[0]}
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.StringVar(&request.Version, "version", "", "")
	flags.StringVar(&request.Source, "source", "", "")
	flags.BoolVar(&request.HasCoverage, "coverage", false, "")
	switch err := flags.Parse(arguments[1:]); {
	case err != nil:
		return fmt.Errorf("%w; see --help", err)
	case flags.NArg() > 0:
		return fmt.Errorf("didn't expect %q; see --help", flags.Arg(0))
	case request.Version != "" && request.Source != "":
		return errors.New("pass either --raft-version or --raft-source")
	}
	return library.Build(request)
}

// runGo runs `go VERB ARGUMENTS` with the overlay that an adapter needs, and passes its output on.
func runGo(adapter []string, tags, verb string, arguments ...string) error {
	// `whitewater test --base` sets this for a build in its own copy of the project.
	coverageFolder := os.Getenv("WHITEWATER_COVERAGE")
	hasCoverage := coverageFolder != "" && verb == "build"
	if hasCoverage {
		tags += ",whitewater_coverage"
	}
	build, err := builder.Prepare(adapter, tags)
	if err != nil {
		return err
	}
	defer build.Close()
	if hasCoverage {
		flags, err := library.CoverProject(build, coverageFolder)
		if err != nil {
			return err
		}
		arguments = append(flags, arguments...)
	}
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
