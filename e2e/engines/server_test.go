package engines

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/recorded"
)

// startLimit is for the start of an engine on a busy machine.
const startLimit = 8 * time.Minute

// server is a running engine.
type server struct {
	url string
	// pid is that of its first process, and the ID of the group of all its processes.
	pid int
	// exited is done when the first process has ended.
	exited context.Context
}

// start runs the engine with further variables and flags until the test ends, and returns when it is ready.
func (e *engine) start(t *testing.T, env []string, flags ...string) *server {
	t.Helper()
	address := gangwaytesting.FreeAddress(t)
	host, port, _ := net.SplitHostPort(address) // FreeAddress has both.
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	command := slices.Concat(e.command(t), []string{"--host", host, "--port", port}, flags)
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), env...), log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	exited, exit := context.WithCancel(context.Background())
	go func() {
		defer exit()
		_ = cmd.Wait() // Tests kill engines, so the exit code says nothing.
	}()
	s := &server{url: "http://" + address, pid: cmd.Process.Pid, exited: exited}
	t.Cleanup(func() {
		_ = syscall.Kill(-s.pid, syscall.SIGKILL) // The processes may have ended.
		<-exited.Done()
		if t.Failed() {
			text, err := os.ReadFile(log.Name())
			t.Logf("the end of the log of %s (%v):\n%s", e.name, err, text[max(0, len(text)-6000):])
		}
	})
	err = gangwaytesting.Await(exited, startLimit, func(ctx context.Context) error {
		_, err := gangwaytesting.Get(ctx, s.url+e.readyPath)
		return err
	})
	if err != nil {
		t.Fatalf("%s has not become ready: %v", e.name, errors.Join(exited.Err(), err))
	}
	return s
}

// open sends JSON, and returns when the headers of the response have come.
func (s *server) open(ctx context.Context, method, path, body string) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, method, s.url+path, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	request.Close = true // An engine that closes an idle connection must not look like one that has died.
	return http.DefaultClient.Do(request)
}

// ask sends JSON, and returns the whole answer.
func (s *server) ask(t *testing.T, method, path, body string) recorded.Answer {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), gangwaytesting.WaitLimit)
	defer cancel()
	response, err := s.open(ctx, method, path, body)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatalf("%s %s: %v", method, path, err)
	}
	return recorded.Answer{Status: response.StatusCode, ContentType: response.Header.Get("Content-Type"), Body: withoutClone(string(text))}
}
