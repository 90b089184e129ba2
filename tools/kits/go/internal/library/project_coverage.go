// Builds a project's own adapter for coverage. No library.json names its library.

package library

import (
	"errors"
	"path/filepath"
	"strings"

	"whitewater/internal/builder"
)

// CoverProject returns the flags with which `go build` counts the statements of a project that lies
// below the folder out. It leaves there what PrintCoverage needs.
//
// An adapter may have a module of its own, so the project is the module with the most files.
func CoverProject(build *builder.Build, out string) (flags []string, err error) {
	packages := map[string][]builder.Package{}
	files := map[string]int{}
	largest := ""
	for _, pkg := range build.Packages {
		module := pkg.Module.Path
		path, err := filepath.EvalSymlinks(pkg.Dir)
		isInProject := err == nil && strings.HasPrefix(path, out+"/")
		if !isInProject || module == "whitewater" || strings.Contains(path[len(out):], "/vendor/") {
			continue
		}
		packages[module] = append(packages[module], pkg)
		files[module] += len(pkg.GoFiles)
		if files[module] > files[largest] {
			largest = module
		}
	}
	if largest == "" {
		return nil, errors.New("the adapter has no package of the project")
	}
	return build.Cover(pathsOf(packages[largest])), saveFunctions(out, largest, packages[largest])
}
