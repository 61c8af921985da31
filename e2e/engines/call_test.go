package engines

import (
	"context"
	"errors"
	"io"
	"net/http"
	"regexp"
	"sync"
	"syscall"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
)

// call is a request whose answer can be looked at while it arrives, and need not be complete.
type call struct {
	leave context.CancelFunc

	mu     sync.Mutex
	answer enginerecordings.Response
}

func (s *server) begin(t *testing.T, r enginerecordings.Request, body string) *call {
	ctx, cancel := context.WithCancel(t.Context())
	c := &call{leave: cancel, answer: enginerecordings.Response{End: enginerecordings.Hangs}}
	go func() {
		response, err := s.open(ctx, http.MethodPost, r.Path(), body)
		if err == nil {
			defer response.Body.Close()
			c.change(func(a *enginerecordings.Response) {
				a.Status, a.ContentType = response.StatusCode, response.Header.Get("Content-Type")
			})
			_, err = io.Copy(c, response.Body)
		}
		var end enginerecordings.End
		if errors.Is(err, syscall.ECONNREFUSED) {
			end = enginerecordings.Refused
		} else if err != nil {
			end = enginerecordings.Closed
		}
		c.change(func(a *enginerecordings.Response) { a.End = end })
	}()
	return c
}

func (c *call) change(f func(*enginerecordings.Response)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f(&c.answer)
}

// Write takes the body of the response.
func (c *call) Write(p []byte) (int, error) {
	c.change(func(a *enginerecordings.Response) { a.Body += string(p) })
	return len(p), nil
}

// What differs between two runs: IDs, times, the measurements of llama.cpp, and the folder of the clone.
var (
	randomID    = regexp.MustCompile(`[0-9a-zA-Z]{32}|[0-9a-f]{16,}`)
	measurement = regexp.MustCompile(`("(?:created|created_at|completed_at|\w+_ms|\w+_per_second)": ?)[\d.e+-]+`)
	engineFile  = regexp.MustCompile(`"/[^"]*/(bin/(?:vllm|sglang)/)`)
)

// soFar returns the answer without what differs between two runs.
func (c *call) soFar() enginerecordings.Response {
	c.mu.Lock()
	defer c.mu.Unlock()
	a := c.answer
	a.Body = randomID.ReplaceAllString(a.Body, "0123456789abcdef")
	a.Body = measurement.ReplaceAllString(a.Body, "${1}1")
	a.Body = withoutClone(a.Body)
	return a
}

// withoutClone makes the paths of an engine's files relative.
func withoutClone(body string) string { return engineFile.ReplaceAllString(body, `"$1`) }

func (c *call) hasEnded() bool { return c.soFar().End != enginerecordings.Hangs }

// end waits for the end of the answer, and returns it.
func (c *call) end(t *testing.T) enginerecordings.Response {
	t.Helper()
	gangwaytesting.Eventually(t, "the answer ends", func(context.Context) error { return gangwaytesting.Equal(true, c.hasEnded()) })
	return c.soFar()
}

func (c *call) awaitOutput(t *testing.T) {
	t.Helper()
	gangwaytesting.Eventually(t, "the stream begins", func(context.Context) error {
		if a := c.soFar(); a.Status != http.StatusOK || a.Body == "" {
			return errors.New("it has no event")
		}
		return nil
	})
}
