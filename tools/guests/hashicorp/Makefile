# Builds the adapter for hashicorp/raft, without a network, from Debian's
# golang-github-hashicorp-raft-dev. In a module of your own, `whitewater-go build` is all it takes.
OUT = .
WHITEWATER_GO = ../go/whitewater-go

.PHONY: $(OUT)/hashicorp_adapter
$(OUT)/hashicorp_adapter:
	GO111MODULE=off GOPATH=/usr/share/gocode $(WHITEWATER_GO) build -o $@
