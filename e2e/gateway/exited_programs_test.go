package gateway

import (
	"bytes"
	"os"
	"regexp"
	"testing"

	"github.com/gangway-serving/gangway/e2e/cluster"
)

// causeOfExit matches the first line of a crash, or else the last line of a log.
var causeOfExit = regexp.MustCompile(`(?m)^(panic: .*|fatal error: .*|.*\z)`)

// logExitedPrograms says which programs of the cluster have exited, and why. Without it, a failed test shows only a
// refused connection, and continuous integration may not keep the logs.
func logExitedPrograms(t testing.TB) {
	t.Helper()
	status, err := cluster.ReadStatus(local.Dir())
	if err != nil {
		t.Error(err)
		return
	}
	for _, p := range status.Processes {
		if p.Running {
			continue
		}
		output, err := os.ReadFile(p.Log)
		if err != nil {
			t.Error(err)
		}
		t.Logf("%s has exited: %s", p.Name, causeOfExit.Find(bytes.TrimSpace(output)))
	}
}
