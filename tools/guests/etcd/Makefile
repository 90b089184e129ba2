# Builds the adapter in _debian for etcd's raft 3.4, without a network, from Debian's
# golang-etcd-server-dev. Whitewater itself builds the one in this folder: use --raft @etcd.
OUT = .
WHITEWATER_GO = ../go/whitewater-go

.PHONY: $(OUT)/etcd_adapter
$(OUT)/etcd_adapter:
	GO111MODULE=off GOPATH=/usr/share/gocode $(WHITEWATER_GO) build -o $@ ./_debian
