module probe

// A module this old has other defaults. For example, its rand.Seed would affect all servers.
go 1.19

require whitewater v0.0.0

replace whitewater => ../../../../../tools/kits/go
