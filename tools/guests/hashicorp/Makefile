# Builds the adapter for hashicorp/raft 1.1.2, without a network, from Debian's
# golang-github-hashicorp-raft-dev. For today's version, use `--raft @hashicorp`.
OUT = .
WHITEWATER_GO = ../go/whitewater-go

.PHONY: $(OUT)/hashicorp_adapter
$(OUT)/hashicorp_adapter:
	GO111MODULE=off GOPATH=/usr/share/gocode $(WHITEWATER_GO) build -tags raft11 -o $@
