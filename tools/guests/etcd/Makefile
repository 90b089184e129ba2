# Builds the adapter for etcd's raft, without a network, from Debian's golang-etcd-server-dev.
OUT = .
WHITEWATER_GO = ../go/whitewater-go

.PHONY: $(OUT)/etcd_adapter
$(OUT)/etcd_adapter:
	GO111MODULE=off GOPATH=/usr/share/gocode $(WHITEWATER_GO) build -o $@
