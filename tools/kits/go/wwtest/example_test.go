// The example of the reference documentation.

package wwtest_test

import (
	"testing"

	"whitewater/wwtest"
)

var t *testing.T // the parameter of your test

// This is the body of a test that runs each scenario of Whitewater's library with 20 seeds.
func ExampleRun() {
	wwtest.Run(t, wwtest.Search{Adapter: "./adapter", Scenarios: []string{"@all"}, Seeds: "1..20"})
}
