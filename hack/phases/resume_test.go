package main

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

func git(t *testing.T, args ...string) {
	t.Helper()
	cmd := exec.Command("git", append([]string{"-c", "user.name=test", "-c", "user.email=test@example.com"}, args...)...)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v: %s", cmd, err, out)
	}
}

// stoppedRun leaves a checkout in which make test-all has passed the phase counted, and has failed in the phase mended.
func stoppedRun(t *testing.T) {
	t.Helper()
	inProject(t)
	must(t, os.WriteFile(".gitignore", []byte("dist\n"), 0o644))
	git(t, "init")
	git(t, "add", ".")
	git(t, "commit", "--message=first")
	out, err := runTwoPhases(t, allSuite, false)
	if err == nil {
		t.Fatalf("the run has passed: %s", out)
	}
	mustContain(t, err.Error(), "make test-all continues")
	must(t, os.WriteFile("dist/mended", nil, 0o644))
}

func runTwoPhases(t *testing.T, s suite, named bool) (string, error) {
	t.Helper()
	var out strings.Builder
	err := runSuite(t.Context(), &out, goals{s}, []phase{{name: "counted", named: named}, {name: "mended", after: []string{"counted"}}}, false)
	return strings.Join(strings.Fields(out.String()), " "), err
}

func mustHaveRun(t *testing.T, want int) {
	t.Helper()
	runs, err := os.ReadFile("dist/runs")
	must(t, err)
	if got := strings.Count(string(runs), "\n"); got != want {
		t.Errorf("the phase that passed at first has run %d times, want %d", got, want)
	}
}

func TestAllContinuesWhereItStopped(t *testing.T) {
	stoppedRun(t)
	out, err := runTwoPhases(t, allSuite, false)
	must(t, err)
	mustContain(t, out, "counted passed in an earlier run", "mended passed in", "2 passed, 0 failed")
	mustHaveRun(t, 1)

	_, err = runTwoPhases(t, allSuite, false)
	must(t, err)
	mustHaveRun(t, 2) // After a complete run, there is nothing to continue.
}

func TestAPhaseThatHasPassedRunsAgain(t *testing.T) {
	for name, tt := range map[string]struct {
		change func(*testing.T)
		suite  suite
		named  bool
	}{
		"on another commit":      {change: func(t *testing.T) { git(t, "commit", "--allow-empty", "--message=second") }, suite: allSuite},
		"with a new file":        {change: func(t *testing.T) { must(t, os.WriteFile("new.go", nil, 0o644)) }, suite: allSuite},
		"after a damaged ledger": {change: func(t *testing.T) { must(t, os.Truncate(logs+"/passed.json", 9)) }, suite: allSuite},
		"if PHASES names it":     {change: func(*testing.T) {}, suite: allSuite, named: true},
		"in another suite":       {change: func(*testing.T) {}, suite: fullSuite},
	} {
		t.Run(name, func(t *testing.T) {
			stoppedRun(t)
			tt.change(t)
			_, err := runTwoPhases(t, tt.suite, tt.named)
			must(t, err)
			mustHaveRun(t, 2)
		})
	}
}
