module example

// `init` copies these sources into a module of the user's, which may be this old.
go 1.19

require whitewater v0.0.0

replace whitewater => ../go
