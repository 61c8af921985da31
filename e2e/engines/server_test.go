package engines

import (
	"context"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/e2e/internal/process"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
)

// server is a running engine.
type server struct {
	url string
	// pid is that of its first process, and the ID of the group of all its processes.
	pid int
}

// start runs the engine with further variables and flags until the test ends, and returns when it is ready.
func (e *engine) start(t *testing.T, env []string, flags ...string) *server {
	t.Helper()
	address := gangwaytesting.FreeAddress(t)
	host, port, _ := net.SplitHostPort(address) // FreeAddress has both.
	command := slices.Concat(e.command(t), []string{"--host", host, "--port", port}, flags)
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Env = append(os.Environ(), env...)
	process.Start(t, e.name, cmd, process.Responds("http://"+address+e.readyPath))
	return &server{url: "http://" + address, pid: cmd.Process.Pid}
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
func (s *server) ask(t *testing.T, method, path, body string) enginerecordings.Response {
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
	return enginerecordings.Response{Status: response.StatusCode, ContentType: response.Header.Get("Content-Type"), Body: withoutClone(string(text))}
}
