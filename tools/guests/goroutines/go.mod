module example

go 1.25

// Only editors and a plain `go test` need these two lines. whitewater-go provides the module itself.
require whitewater v0.0.0

replace whitewater => ../go
