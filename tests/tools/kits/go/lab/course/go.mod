// A mock of the course's folder, with a solution. Older years of the course declare this old a Go.
module course

go 1.15

require whitewater v0.0.0

replace whitewater => ../../../../../../tools/guests/go
