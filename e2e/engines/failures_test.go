package engines

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
)

// failureSetUp says how an engine is made to fail.
type failureSetUp struct {
	flags []string
	// badMembers make a request invalid.
	badMembers map[string]any
	// queueFlags limit its queue to queueCapacity. There are none for an engine that lets any number of requests wait.
	queueFlags []string
	// process is the title of the process that computes the tokens. It is empty if the API server does.
	process string
}

// queueCapacity has room for all of enginerecordings.Requests at once.
const queueCapacity = 8

var failureSetUps = map[*engine]failureSetUp{
	vllm: {
		flags: []string{"--max-model-len=8192", "--shutdown-timeout=600"}, queueFlags: []string{"--max-num-queued-reqs=8"},
		badMembers: map[string]any{"top_p": -1, "temperature": "hot"}, process: "VLLM::EngineCore",
	},
	sglang: {
		flags: []string{"--context-length=8192"}, queueFlags: []string{"--max-running-requests=1", "--max-queued-requests=7"},
		badMembers: map[string]any{"top_p": -1, "temperature": "hot"}, process: "sglang::scheduler",
	},
	llamaCpp: {
		flags: []string{"--ctx-size", "8192", "--parallel", "1", "--threads-http", "16"},
		// It ignores most bad values.
		badMembers: map[string]any{"messages": []int{1}, "input": 1, "prompt": true},
	},
}

var slowTokens = []string{"PLAINCPU_STEP_SECONDS=0.1"}

var streamedChat = enginerecordings.Request{API: "chat/completions", Stream: true}

// TestFailures records what the engines answer when a request cannot succeed. TestRecordedFailures in package proxy says what
// the data plane does with each answer.
func TestFailures(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		before, err := e.recording.Failures()
		if err != nil {
			t.Fatal(err)
		}
		setUp, got := failureSetUps[e], enginerecordings.Failures{}
		s := e.start(t, slowTokens, slices.Concat(setUp.flags, setUp.queueFlags)...)
		got[enginerecordings.BadRequest] = s.askEach(t, "hello", setUp.badMembers)
		got[enginerecordings.LongPrompt] = s.askEach(t, strings.Repeat("ab ", 9000), nil)
		if setUp.queueFlags != nil {
			got[enginerecordings.FullQueue] = s.askWhileFull(t)
		}
		got[enginerecordings.Frozen], got[enginerecordings.Dead] = s.freezeAndKill(t, s.process(t, setUp.process), before[enginerecordings.Frozen])
		got[enginerecordings.Stopping] = e.start(t, slowTokens, setUp.flags...).askWhileStopping(t)
		e.expectRecorded(t, "failures", got)
	})
}

// askEach sends one request after the other.
func (s *server) askEach(t *testing.T, prompt string, more map[string]any) map[string]enginerecordings.Response {
	t.Helper()
	answers := map[string]enginerecordings.Response{}
	for _, r := range enginerecordings.Requests() {
		answers[r.Name()] = s.begin(t, r, r.Body(prompt, 1, more)).end(t)
	}
	return answers
}

// beginLongAnswer occupies the engine for minutes.
func (s *server) beginLongAnswer(t *testing.T) *call {
	return s.begin(t, streamedChat, streamedChat.Body("hello", 8000, map[string]any{"ignore_eos": true}))
}

func (s *server) askWhileFull(t *testing.T) map[string]enginerecordings.Response {
	t.Helper()
	calls := []*call{s.beginLongAnswer(t)}
	calls[0].awaitOutput(t)
	for range queueCapacity {
		calls = append(calls, s.beginLongAnswer(t))
	}
	gangwaytesting.Eventually(t, "the one request too many is refused", func(context.Context) error {
		for _, c := range calls {
			if c.hasEnded() {
				return nil
			}
		}
		return errors.New("all are open")
	})
	answers := s.askEach(t, "hello", nil)
	for _, c := range calls {
		c.leave()
	}
	s.awaitIdle(t)
	return answers
}

// awaitIdle waits until the engine has dropped the requests whose clients have left.
func (s *server) awaitIdle(t *testing.T) {
	t.Helper()
	completion := enginerecordings.Request{API: "completions"}
	gangwaytesting.Eventually(t, "the engine is idle", func(context.Context) error {
		answer := s.begin(t, completion, completion.Body("hello", 1, map[string]any{"n": queueCapacity - 1, "temperature": 1})).end(t)
		return gangwaytesting.Equal(http.StatusOK, answer.Status)
	})
}

// freezeAndKill returns the answers so far while a process is stopped, and the whole answers after it has been killed.
func (s *server) freezeAndKill(t *testing.T, pid int, frozenBefore map[string]enginerecordings.Response) (frozen, dead map[string]enginerecordings.Response) {
	t.Helper()
	signal(t, pid, syscall.SIGSTOP)
	calls := map[string]*call{}
	for _, r := range enginerecordings.Requests() {
		calls[r.Name()] = s.begin(t, r, r.Body("hello", 1, nil))
	}
	soFar := func() map[string]enginerecordings.Response {
		answers := map[string]enginerecordings.Response{}
		for name, c := range calls {
			answers[name] = c.soFar()
		}
		return answers
	}
	// Nothing shows that a frozen engine has said all it will. If that differs from the recording, the caller reports it.
	_ = gangwaytesting.Await(t.Context(), time.Minute, func(context.Context) error { return gangwaytesting.Equal(frozenBefore, soFar()) })
	frozen = soFar()
	gangwaytesting.Consistently(t, 3*time.Second, "nothing more comes", func(context.Context) error { return gangwaytesting.Equal(frozen, soFar()) })

	signal(t, pid, syscall.SIGKILL)
	dead = map[string]enginerecordings.Response{}
	for name, c := range calls {
		dead[name] = c.end(t)
	}
	// The data plane asks /health whether a request has ended a server.
	if _, err := gangwaytesting.Get(t.Context(), s.url+"/health"); err == nil {
		t.Error("the dead engine passes /health")
	}
	return frozen, dead
}

func (s *server) askWhileStopping(t *testing.T) map[string]enginerecordings.Response {
	t.Helper()
	s.beginLongAnswer(t).awaitOutput(t)
	signal(t, s.pid, syscall.SIGTERM)
	completion := enginerecordings.Request{API: "completions"}
	gangwaytesting.Eventually(t, "the engine has noticed SIGTERM", func(ctx context.Context) error {
		if _, err := gangwaytesting.Get(ctx, s.url+"/health"); err != nil {
			return nil
		}
		// llama.cpp never answers a request that comes just as it stops.
		probe := s.begin(t, completion, completion.Body("hello", 1, nil))
		defer probe.leave()
		err := gangwaytesting.Await(ctx, 10*time.Second, func(context.Context) error { return gangwaytesting.Equal(true, probe.hasEnded()) })
		if err != nil || probe.soFar().Status != http.StatusOK {
			return nil
		}
		return errors.New("it is healthy, and answers")
	})
	return s.askEach(t, "hello", nil)
}

// process returns the ID of the process of the server that has a title. An empty title stands for the first process.
func (s *server) process(t *testing.T, title string) int {
	t.Helper()
	if title == "" {
		return s.pid
	}
	dirs, _ := filepath.Glob("/proc/[0-9]*") // The pattern is valid.
	for _, dir := range dirs {
		// Processes can end meanwhile.
		pid, _ := strconv.Atoi(filepath.Base(dir))
		command, _ := os.ReadFile(filepath.Join(dir, "cmdline"))
		group, _ := syscall.Getpgid(pid)
		if group == s.pid && bytes.HasPrefix(command, []byte(title)) {
			return pid
		}
	}
	t.Fatalf("the engine has no process %s", title)
	return 0
}

func signal(t *testing.T, pid int, sig syscall.Signal) {
	t.Helper()
	if err := syscall.Kill(pid, sig); err != nil {
		t.Fatalf("send %s: %v", sig, err)
	}
}
