module example

go 1.27

// Editors, vet, `go doc`, and a plain `go test` need these two lines. `whitewater-go build` and
// `whitewater-go test` can provide the module themselves.
require whitewater v0.0.0

replace whitewater => ../go
