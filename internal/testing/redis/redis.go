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

// Server is a process on the loopback address that stores nothing.
type Server struct {
	*exec.Cmd
	// URL has a timeout that suffices on a busy machine.
	URL  string
	Port string
	args []string
}

// Start returns a Server that accepts connections until the end of the test.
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

// Restart starts a Server that was killed.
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

// Kill ends the process at once.
func (s *Server) Kill() {
	_ = s.Process.Kill() // It may have ended.
	_ = s.Wait()
}
