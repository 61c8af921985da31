package engines

import (
	"context"
	"crypto/rand"
	"fmt"
	"maps"
	"net/http"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
)

// measuredServer is a server that tells how much it has worked, apart from the usage in its answers.
type measuredServer struct {
	*server
	engine *engine
	// work returns the sums since its start.
	work func() enginerecordings.Work
}

// startMeasured is start for a measuredServer.
func (e *engine) startMeasured(t *testing.T, env []string, flags ...string) *measuredServer {
	t.Helper()
	s := &measuredServer{engine: e}
	fromMetrics := func(sequences, input, output string) func() enginerecordings.Work {
		return func() enginerecordings.Work {
			metrics := s.metrics(t)
			total := func(name string) int64 { return sumOf(t, `(?m)^`+name+`\{.*\} (\S+)$`, metrics) }
			return enginerecordings.Work{Sequences: total(sequences), Input: total(input), Output: total(output)}
		}
	}
	switch e.name {
	case vllm.name:
		s.work = fromMetrics("vllm:request_success_total", "vllm:prompt_tokens_total", "vllm:generation_tokens_total")
	case sglang.name:
		flags = append(flags, "--enable-metrics")
		s.work = fromMetrics("sglang:num_requests_total", "sglang:prompt_tokens_total", "sglang:generation_tokens_total")
	case llamaCpp.name:
		log := filepath.Join(t.TempDir(), "log")
		flags = append(flags, "--metrics", "--log-file", log, "--no-cache-prompt")
		s.work = func() enginerecordings.Work { return s.workOfLlamaCpp(t, log) }
	}
	s.server = e.start(t, env, flags...)
	return s
}

// metrics waits until the server has them. SGLang answers with 503 while the process that renders them starts.
func (s *server) metrics(t *testing.T) string {
	t.Helper()
	var answer enginerecordings.Response
	err := gangwaytesting.Await(t.Context(), gangwaytesting.WaitLimit, func(context.Context) error {
		if answer = s.ask(t, http.MethodGet, "/metrics", ""); answer.Status != http.StatusOK {
			return fmt.Errorf("/metrics answers with %+v", answer)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return answer.Body
}

// workOfLlamaCpp also reads the log, because the metrics count neither sequences nor the input of embeddings.
func (s *server) workOfLlamaCpp(t *testing.T, logFile string) enginerecordings.Work {
	t.Helper()
	w := enginerecordings.Work{Output: sumOf(t, `(?m)^llamacpp:tokens_predicted_total (\S+)$`, s.metrics(t))}
	// The log is written in the background. It is complete when it quotes this invalid body.
	mark := rand.Text()
	s.ask(t, http.MethodPost, "/tokenize", `"`+mark)
	var log string
	err := gangwaytesting.Await(t.Context(), gangwaytesting.WaitLimit, func(context.Context) error {
		if log = readAbsolute(t, logFile); !strings.Contains(log, mark) {
			return fmt.Errorf("the log of llama.cpp does not quote %s", mark)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	w.Sequences = int64(strings.Count(log, "stop processing: "))
	w.Input = sumOf(t, `stop processing: n_tokens = (\d+)`, log) - w.Output
	if w.Output > 0 {
		w.Input += w.Sequences // A slot does not hold the last token of its answer.
	}
	return w
}

// sumOf adds the numbers that the group of an expression matches.
func sumOf(t *testing.T, expression, text string) (sum int64) {
	t.Helper()
	for _, match := range regexp.MustCompile(expression).FindAllStringSubmatch(text, -1) {
		n, err := strconv.ParseFloat(match[1], 64)
		if err != nil {
			t.Fatal(err)
		}
		sum += int64(n)
	}
	return sum
}

// expectRecordedCalls makes the calls for the task of the model, and compares them with their recording.
func (s *measuredServer) expectRecordedCalls(t *testing.T, task string) {
	t.Helper()
	var before, calls []enginerecordings.Call
	if err := s.engine.recording.Read(task, &before); err != nil {
		t.Log(err) // With -update, there need not be a recording.
	}
	for _, text := range callsFor(s.engine.recording, task) {
		c := s.call(t, text)
		if c.Response.Status != http.StatusOK {
			t.Errorf("%s: %+v", text, c.Response)
		}
		for _, old := range before {
			if old.Path == c.Path && old.Request == c.Request && haveSameForm(old.Response, c.Response) {
				c.Response = old.Response
			}
		}
		calls = append(calls, c)
	}
	s.engine.expectRecorded(t, task, calls)
}

// call sends a path and a body with a space between them.
func (s *measuredServer) call(t *testing.T, text string) enginerecordings.Call {
	t.Helper()
	path, request, _ := strings.Cut(text, " ")
	before := s.work()
	answer := s.ask(t, http.MethodPost, path, request)
	after := s.work()
	return enginerecordings.Call{Path: path, Request: request, Response: answer, Work: enginerecordings.Work{
		Sequences: after.Sequences - before.Sequences, Input: after.Input - before.Input, Output: after.Output - before.Output,
	}}
}

// haveSameForm reports whether two answers are alike in what the data plane reads from them. IDs, times, cached tokens and the
// number of events differ from run to run.
func haveSameForm(a, b enginerecordings.Response) bool {
	return a.Status == b.Status && a.ContentType == b.ContentType && maps.Equal(formOf(a.Body), formOf(b.Body))
}

var (
	countOfTokens = regexp.MustCompile(`\.((prompt|completion|input|output|total)_tokens|(prompt_)?eval_count|prompt_n|predicted_n)$`)
	readMember    = regexp.MustCompile(`\.(content|text|delta|response|index|matched_stop|cached_tokens)$`)
)

// formOf returns the paths of these members in the JSON lines or events of a body. A count of tokens has its greatest value.
func formOf(body string) map[string]int64 {
	form := map[string]int64{}
	var walk func(path string, value gjson.Result)
	walk = func(path string, value gjson.Result) {
		switch {
		case value.Type == gjson.JSON:
			for key, member := range value.ForEach {
				walk(path+"."+key.Str, member)
			}
		case countOfTokens.MatchString(path):
			form[path] = max(form[path], value.Int())
		case readMember.MatchString(path):
			form[path] = 0
		}
	}
	for line := range strings.Lines(body) {
		if data := strings.TrimPrefix(line, "data: "); gjson.Valid(data) {
			walk("", gjson.Parse(data))
		}
	}
	return form
}
