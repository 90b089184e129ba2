module probe

// By default, a module this old gets timers that ignore the simulation, and a shared rand.Seed.
go 1.19

require whitewater v0.0.0

replace whitewater => ../../../../tools/kits/go
