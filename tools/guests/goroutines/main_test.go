// Runs Whitewater as a test of Go. `go test -args -race=lock-order` shows a failure.
package main

import (
	"testing"

	"whitewater/wwtest"
)

func TestSurvivesTheSwarm(t *testing.T) {
	wwtest.Run(t, wwtest.Search{Seeds: "1..40", Arguments: []string{"-race=" + *race}})
}
