// The program that Whitewater runs.

//go:build whitewater

package main

import "course/raft"

func main() { raft.Whitewater() }
