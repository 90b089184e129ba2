# Builds the adapter for libraft. It needs Debian's libraft-dev, or the library's own `make install`.
# The folder of whitewater.h, in the repository and in a package.
HEADER = ../../../raft/guest ../../../../include
OUT = .

$(OUT)/libraft_adapter.so: libraft_adapter.c $(wildcard *.h)
	$(CC) -std=gnu23 -O2 -Wall -shared -fPIC -o $@ $< $(addprefix -I,$(HEADER)) -lraft
