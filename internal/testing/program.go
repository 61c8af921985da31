package gangwaytesting

import (
	"bytes"
	"os"
	"os/exec"
	"testing"
)

// asProgramEnv is the environment variable that makes a test binary run as the program that it tests.
const asProgramEnv = "GANGWAY_TEST_AS_PROGRAM"

// IsProgram reports whether this process was started by StartProgram. If so, TestMain must call main instead of running
// the tests.
func IsProgram() bool { return os.Getenv(asProgramEnv) != "" }

// ProgramEnv returns the environment in which the test binary runs as the program.
func ProgramEnv() []string { return append(os.Environ(), asProgramEnv+"=1") }

// Program is a running process of the program under test, as started by StartProgram.
type Program struct {
	*os.Process
	// Ended receives the result of waiting for the process when it exits, and is then closed.
	Ended chan error
	// Stdout and Stderr must be read only after the process has exited.
	Stdout, Stderr bytes.Buffer
}

// StartProgram runs the test binary as the program under test with the given arguments, and kills it when the test
// ends. The package's TestMain must check IsProgram.
func StartProgram(t testing.TB, args ...string) *Program {
	t.Helper()
	p := &Program{Ended: make(chan error, 1)}
	cmd := exec.Command(os.Args[0], args...)
	cmd.Env = ProgramEnv()
	cmd.Stdout, cmd.Stderr = &p.Stdout, &p.Stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	p.Process = cmd.Process
	go func() { p.Ended <- cmd.Wait(); close(p.Ended) }()
	t.Cleanup(func() {
		_ = p.Kill()        // The process may have exited already.
		for range p.Ended { // Wait until the channel is closed.
		}
		if t.Failed() {
			t.Logf("log of the program:\n%s", p.Stderr.String())
		}
	})
	return p
}
