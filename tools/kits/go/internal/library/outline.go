// Lists the functions of a library. The build saves that list, because a checkout may change while
// a campaign runs.

package library

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"sort"
	"strings"

	"whitewater/internal/builder"
)

const functionListFile = "functions.json"

// A functionList holds the functions of a library, for the report of coverage.
type functionList struct {
	Library   string
	Functions []*function // by file, then by position
}

// A function is the source range of a declared function, including the closures within it.
type function struct {
	File       string // relative to the library
	Name       string // such as "newLog" or "Raft.run"
	Begin, End position

	statements, executed int
	missedLines          []int
}

type position struct{ Line, Column int }

func (p position) isBefore(other position) bool {
	return p.Line < other.Line || p.Line == other.Line && p.Column < other.Column
}

func (o functionList) functionAt(file string, place position) *function {
	for _, f := range o.Functions {
		if f.File == file && !place.isBefore(f.Begin) && place.isBefore(f.End) {
			return f
		}
	}
	return nil
}

// saveFunctions lists the functions of a module's packages in the folder out.
func saveFunctions(out, module string, packages []builder.Package) error {
	list := functionList{Library: module}
	for _, pkg := range packages {
		for _, name := range pkg.GoFiles {
			file := strings.TrimPrefix(pkg.ImportPath+"/"+name, list.Library+"/")
			if err := list.add(file, filepath.Join(pkg.Dir, name)); err != nil {
				return err
			}
		}
	}
	functions := list.Functions
	sort.SliceStable(functions, func(a, b int) bool { return functions[a].File < functions[b].File })
	text, err := json.Marshal(list)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(out, functionListFile), text, 0o644)
}

// add appends the functions of the library's file that lies at path.
func (o *functionList) add(file, path string) error {
	files := token.NewFileSet()
	tree, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	positionOf := func(offset token.Pos) position {
		place := files.PositionFor(offset, false)
		return position{place.Line, place.Column}
	}
	ast.Inspect(tree, func(node ast.Node) bool {
		name := nameOf(node)
		if name != "" {
			declared := &function{File: file, Name: name,
				Begin: positionOf(node.Pos()), End: positionOf(node.End())}
			o.Functions = append(o.Functions, declared)
		}
		return name == ""
	})
	return nil
}

// nameOf returns the name of a declaration that can contain statements, and "" for any other node.
func nameOf(node ast.Node) string {
	switch node := node.(type) {
	case *ast.FuncDecl:
		if node.Recv != nil {
			return firstNameIn(node.Recv.List[0].Type) + "." + node.Name.Name
		}
		return node.Name.Name
	case *ast.ValueSpec: // var now = func() time.Time { … }
		return node.Names[0].Name
	}
	return ""
}

// firstNameIn returns "queue" for the receiver *queue[T].
func firstNameIn(receiver ast.Expr) (name string) {
	ast.Inspect(receiver, func(node ast.Node) bool {
		if identifier, ok := node.(*ast.Ident); ok && name == "" {
			name = identifier.Name
		}
		return name == ""
	})
	return name
}
