module server

go 1.27

// The Raft and its store
require example v0.0.0

replace example => ../goroutines

require whitewater v0.0.0

replace whitewater => ../go
