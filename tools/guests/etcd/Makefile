# Builds the adapter for etcd's raft, without a network, from Debian's golang-etcd-server-dev.
OUT = .

$(OUT)/etcd_adapter: $(wildcard *.go)
	GO111MODULE=off GOPATH=/usr/share/gocode go build -o $@
