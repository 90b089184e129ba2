module probe

// Up to Go 1.26, a module this old gets the old timers. Its rand.Seed would affect all servers.
go 1.19

require whitewater v0.0.0

replace whitewater => ../../../../../tools/kits/go
