// Package redis runs a Valkey or Redis server for a test.
package redis

import (
	"bufio"
	"io"
	"os/exec"
	"strconv"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/testing/port"
)

// Server is a Valkey or Redis process that listens on the loopback address and does not persist its data.
type Server struct {
	*exec.Cmd
	// URL is the server's redis:// URL, with a timeout that is long enough for a busy machine.
	URL  string
	Port string
	args []string
}

// Start starts a Server with additional command-line arguments, and waits until it accepts connections. The Server is
// killed when the test ends.
func Start(t testing.TB, args ...string) *Server {
	t.Helper()
	number, err := port.Reserve()
	if err != nil {
		t.Fatal(err)
	}
	p := strconv.Itoa(number)
	s := &Server{URL: "redis://127.0.0.1:" + p + "?timeout=1m", Port: p}
	s.args = append([]string{"--bind", "127.0.0.1", "--port", p, "--save", "", "--dir", t.TempDir()}, args...)
	s.Restart(t)
	t.Cleanup(s.Kill)
	return s
}

// Restart starts the Server again after Kill, on the same port, and waits until it accepts connections.
func (s *Server) Restart(t testing.TB) {
	t.Helper()
	program, err := exec.LookPath("valkey-server")
	if err != nil {
		program = "redis-server"
	}
	s.Cmd = exec.CommandContext(t.Context(), program, s.args...)
	out, err := s.StdoutPipe()
	if err == nil {
		err = s.Start()
	}
	if err != nil {
		t.Fatalf("%v; make need-redis installs it", err)
	}
	var log strings.Builder
	for lines := bufio.NewScanner(io.TeeReader(out, &log)); lines.Scan(); {
		if strings.Contains(lines.Text(), "Ready to accept connections") {
			return
		}
	}
	t.Fatalf("%s has ended:\n%s", program, &log)
}

// Kill kills the process and waits for it to exit.
func (s *Server) Kill() {
	_ = s.Process.Kill() // The process may have exited already.
	_ = s.Wait()
}
