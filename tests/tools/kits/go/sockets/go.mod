// This name lets it import the kit's internal packages.
module whitewater/sockets

go 1.27

require whitewater v0.0.0

replace whitewater => ../../../../../tools/kits/go
