package inferenceprobe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// engine has one slot, which requests get in the order of their arrival. Its API server answers also while it is frozen.
type engine struct {
	// owner is as in /v1/models. metric is a counter that it shows.
	owner, metric string
	// slots is its answer at /slots, in which COUNT grows while it works. With slotsHang, a frozen engine gives none.
	slots     string
	slotsHang bool
	// answers replace those for a path: a status and a body. "*" is for all POSTs without an entry.
	answers map[string]string
	// delay is the time that those take.
	delay  time.Duration
	proven bool

	slot chan struct{}

	mu                  sync.Mutex
	frozen, unreachable bool
	// stopped is when it froze, heard when a client of this data plane last had output, and owed when one began to wait.
	stopped, heard, owed time.Time
	posts                []string
}

func (e *engine) change(f func()) {
	e.mu.Lock()
	defer e.mu.Unlock()
	f()
}

func (e *engine) freeze() {
	e.change(func() { e.frozen, e.stopped = true, time.Now() })
	e.slot <- struct{}{}
}

// occupy queues an answer that takes so long.
func (e *engine) occupy(ctx context.Context, d time.Duration) bool {
	select {
	case e.slot <- struct{}{}:
	case <-ctx.Done():
		return false
	}
	defer func() { <-e.slot }()
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}

func (e *engine) Accepts(context.Context) (accepts bool) {
	e.change(func() { accepts = !e.unreachable })
	return accepts
}

func (e *engine) HeardSince(t time.Time) (heard bool) {
	e.change(func() { heard = e.heard.After(t) })
	return heard
}

func (e *engine) HasRequestWithoutOutput(before time.Time) (owes bool) {
	e.change(func() { owes = !e.owed.IsZero() && e.owed.Before(before) })
	return owes
}

func (e *engine) Send(r *http.Request) (*http.Response, error) {
	httpResponse := ""
	if e.Accepts(r.Context()) {
		httpResponse = e.answer(r)
	}
	if httpResponse == "" {
		<-r.Context().Done()
		return nil, errors.New("no answer")
	}
	response := &http.Response{Body: io.NopCloser(strings.NewReader(httpResponse[3:]))}
	_, err := fmt.Sscan(httpResponse[:3], &response.StatusCode)
	return response, err
}

// answer returns "" for none.
func (e *engine) answer(r *http.Request) string {
	var frozen bool
	var stopped time.Time
	e.change(func() { frozen, stopped = e.frozen, e.stopped })
	path, set := r.URL.Path, e.answers[r.URL.Path]
	if r.Method == http.MethodPost {
		body, _ := io.ReadAll(r.Body)
		e.change(func() { e.posts = append(e.posts, path+" "+gjson.GetBytes(body, "[model,max_tokens]").Raw) })
		set = cmp.Or(set, e.answers["*"])
	}
	switch {
	case set != "":
		select {
		case <-time.After(e.delay):
			return set
		case <-r.Context().Done():
		}
	case path == "/v1/models":
		return `200{"data":[{"id":"base","owned_by":"` + e.owner + `"},{"id":"adapter"}]}`
	case path == "/metrics" && e.metric != "":
		return fmt.Sprintf("200process_cpu_seconds_total %d\n%s %d\n", time.Now().Unix(), e.metric, cmp.Or(stopped, time.Now()).Unix())
	case path == "/slots" && e.slots != "":
		if frozen && e.slotsHang {
			return ""
		}
		return "200" + strings.ReplaceAll(e.slots, "COUNT", fmt.Sprint(cmp.Or(stopped, time.Now()).Unix()))
	case path == "/health_generate" && e.owner == "sglang":
		if frozen {
			return ""
		}
		return "200"
	case r.Method == http.MethodGet:
		return "404"
	case e.occupy(r.Context(), time.Second):
		return `200{"choices":[{"text":"a"}]}`
	}
	return ""
}

// watch checks an engine every 10 s, with a timeout of 5 s and a replaceAfter of a minute. run returns the verdicts of the
// next checks, each by its first letter.
func watch(t *testing.T, e *engine, test func(t *testing.T, c *Check, run func(checks int) string)) {
	synctest.Test(t, func(t *testing.T) {
		e.slot = make(chan struct{}, 1)
		c := &Check{Server: e, Proven: &atomic.Bool{}, Settings: balancing.HealthCheck{Interval: 10 * time.Second, Timeout: 5 * time.Second, ReplaceAfter: time.Minute}}
		c.Proven.Store(e.proven)
		test(t, c, func(checks int) (results string) {
			for range checks {
				time.Sleep(c.Settings.Interval)
				results += string(c.Next(t.Context()).Result[:1])
			}
			return results
		})
	})
}

func expect(t *testing.T, what, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("%s: %s, want %s", what, got, want)
	}
}

const generatingSlot = `[{"is_processing":false},{"is_processing":true,"id_task":7,"next_token":[{"has_next_token":true,"n_decoded":COUNT}]}]`

// showingProgress returns engines that show whether they work.
func showingProgress() map[string]*engine {
	return map[string]*engine{
		"vLLM":                    {metric: `vllm:generation_tokens_total{engine="0"}`},
		"vLLM in a long prompt":   {metric: `vllm:kv_cache_usage_perc{engine="0"}`},
		"llama.cpp with metrics":  {metric: "llamacpp:n_decode_total"},
		"llama.cpp":               {slots: generatingSlot},
		"llama.cpp in a prompt":   {slots: `[{"is_processing":true,"n_prompt_tokens_processed":COUNT,"next_token":[{"n_decoded":0}]}]`},
		"llama.cpp that embeds":   {slots: `[{"is_processing":true,"id_task":COUNT,"next_token":[{"n_decoded":0}]}]`},
		"an older llama.cpp":      {slots: generatingSlot, slotsHang: true},
		"SGLang, also for decode": {owner: "sglang", answers: map[string]string{"*": "400"}},
	}
}

func TestAFrozenEngineIsAvoidedAfterTwoChecksAndThenHung(t *testing.T) {
	engines := showingProgress()
	engines["without counters"] = &engine{}
	for name, e := range engines {
		watch(t, e, func(t *testing.T, _ *Check, run func(int) string) {
			expect(t, name, run(2), "ww")
			e.freeze()
			want := "wssshh"
			if e.slotsHang {
				want = "wsshhh" // Each check also waits for /slots.
			}
			expect(t, name+", frozen", run(6), want)
			e.change(func() { e.frozen, e.stopped = false, time.Time{} })
			<-e.slot
			expect(t, name+", thawed", run(1), "w")
		})
	}
}

func TestAnEngineThatIsFullWithTheRequestsOfOthersDoesNotFail(t *testing.T) {
	for name, e := range showingProgress() {
		watch(t, e, func(t *testing.T, _ *Check, run func(int) string) {
			go e.occupy(t.Context(), time.Hour)
			if got := run(50); strings.Trim(got, "wb") != "" {
				t.Errorf("%s: %s", name, got)
			}
		})
	}
}

func TestALateCheckKeepsItsPlaceInTheQueue(t *testing.T) {
	e := &engine{}
	watch(t, e, func(t *testing.T, _ *Check, run func(int) string) {
		for range 4 {
			go func() {
				for t.Context().Err() == nil {
					e.occupy(t.Context(), 10*time.Second)
				}
			}()
		}
		if got := run(50); strings.Contains(got, "h") {
			t.Errorf("behind a queue that is never empty: %s", got)
		}
	})
}

func TestWithoutCountersAnOpenRequestMayBeTheReason(t *testing.T) {
	e := &engine{}
	watch(t, e, func(t *testing.T, _ *Check, run func(int) string) {
		e.change(func() { e.owed = time.Now() })
		e.freeze()
		expect(t, "while it is open", run(9), "wssssssss")
		e.change(func() { e.owed = time.Now() })
		expect(t, "with only later ones", run(5), "ssssh")
	})
}

func TestAnEngineThatProducesIsNotAsked(t *testing.T) {
	e := &engine{}
	watch(t, e, func(t *testing.T, _ *Check, run func(int) string) {
		for range 3 {
			time.Sleep(time.Second)
			e.change(func() { e.heard = time.Now().Add(time.Second) })
			run(1)
		}
		expect(t, "requests while it produces", fmt.Sprint(e.posts), "[]")
		run(1)
		expect(t, "requests after that", fmt.Sprint(e.posts), `[/v1/completions ["base",1]]`)
	})
}

func TestAServerThatCannotBeReachedIsNeverHung(t *testing.T) {
	e := &engine{metric: "llamacpp:n_decode_total"}
	watch(t, e, func(t *testing.T, _ *Check, run func(int) string) {
		e.freeze()
		expect(t, "frozen", run(4), "wsss")
		e.change(func() { e.unreachable = true })
		expect(t, "unreachable", run(9), "uuuuuuuuu")
		e.change(func() { e.unreachable = false })
		expect(t, "the time begins again", run(5), "ssssh")
	})
}

func TestAProxyThatGivesUpLateShowsWhetherTheServerCanBeReached(t *testing.T) {
	for status, hangs := range map[string]bool{"502": false, "503": false, "504": true} {
		watch(t, &engine{answers: map[string]string{"*": status}, delay: 12 * time.Second}, func(t *testing.T, _ *Check, run func(int) string) {
			if got := run(20); strings.Contains(got, "h") != hangs || strings.Contains(got[1:], "w") {
				t.Errorf("status %s: %s", status, got)
			}
		})
	}
}

func TestSGLangIsNotHungWhileItWarmsUp(t *testing.T) {
	for delay, want := range map[time.Duration]Result{0: Unavailable, 3 * time.Second: Hung, 20 * time.Second: Hung} {
		e := &engine{owner: "sglang", answers: map[string]string{"/health_generate": "503"}, delay: delay}
		watch(t, e, func(t *testing.T, c *Check, run func(int) string) {
			run(20)
			expect(t, fmt.Sprint("503 after ", delay), string(c.verdict.Result), string(want))
		})
	}
}

func TestAnswersWithoutAToken(t *testing.T) {
	const dead = `{"error":{"message":"EngineCore encountered an issue.","code":400}}`
	for _, c := range []struct {
		answer string
		proven bool
		want   ResultWithStatus
	}{
		{"400", true, ResultWithStatus{Refused, 400}},
		{"401", true, ResultWithStatus{Refused, 401}},
		{`404{"error":{"message":"no such model"}}`, true, ResultWithStatus{Refused, 404}},
		{`200{"error":{"message":"The model does not support Completions API","code":400}}`, true, ResultWithStatus{Refused, 400}},
		{"501", true, ResultWithStatus{Refused, 501}},
		{"500", false, ResultWithStatus{Refused, 500}},
		{"500", true, ResultWithStatus{Hung, 500}},
		{"400" + dead, false, ResultWithStatus{Hung, 400}},
		{"429", true, ResultWithStatus{Busy, 429}},
		{`503{"error":{"message":"The request queue is full."}}`, true, ResultWithStatus{Busy, 503}},
		{`503{"error":{"message":"Loading model"}}`, true, ResultWithStatus{Unavailable, 503}},
		{"502", true, ResultWithStatus{Unavailable, 502}},
	} {
		watch(t, &engine{answers: map[string]string{"*": c.answer}, proven: c.proven}, func(t *testing.T, check *Check, run func(int) string) {
			run(20)
			expect(t, c.answer, fmt.Sprint(check.verdict), fmt.Sprint(c.want))
		})
	}
}

func TestTheRequestSuitsTheModel(t *testing.T) {
	e := &engine{answers: map[string]string{"/v1/completions": `200{"error":{"message":"no","code":400}}`, "/v1/chat/completions": "501"}}
	watch(t, e, func(t *testing.T, c *Check, run func(int) string) {
		c.Settings.Model = `a "name"`
		expect(t, "an embedding model", run(2), "ww")
		expect(t, "the requests from the third on", fmt.Sprint(e.posts[2:]), `[/v1/embeddings ["a \"name\""] /v1/embeddings ["a \"name\""]]`)
		e.freeze()
		expect(t, "frozen", run(5), "wsssh")
	})
}

func TestWithoutReplaceAfterNoServerIsHung(t *testing.T) {
	e := &engine{}
	watch(t, e, func(t *testing.T, c *Check, run func(int) string) {
		c.Settings.ReplaceAfter = 0
		e.freeze()
		expect(t, "frozen", run(9), "wssssssss")
	})
}

func TestAFullQueueDoesNotHideAFrozenEngine(t *testing.T) {
	const full, counter = `503{"error":{"message":"The request queue is full."}}`, `vllm:generation_tokens_total{engine="0"}`
	for _, c := range []struct{ name, answer, metric, frozen string }{
		{"vLLM", full, counter, "bbssssshh"},
		{"without counters", full, "", "bbbbbbbbb"},
		{"behind a rate limit", "429", counter, "bbbbbbbbb"},
	} {
		e := &engine{metric: c.metric, answers: map[string]string{"*": c.answer}}
		watch(t, e, func(t *testing.T, _ *Check, run func(int) string) {
			expect(t, c.name, run(9), "bbbbbbbbb")
			time.Sleep(time.Second)
			e.freeze()
			expect(t, c.name+", frozen", run(9), c.frozen)
		})
	}
}

func TestAnOpenRequestExcusesUnchangedSlotsOnlyInAnUncountedPrompt(t *testing.T) {
	for slots, want := range map[string]string{
		generatingSlot: "wssshh",
		`[{"is_processing":true,"n_prompt_tokens_processed":512,"next_token":[{"n_decoded":0}]}]`: "wssshh",
		`[{"is_processing":true,"next_token":[{"has_next_token":true,"n_decoded":0}]}]`:           "wsssss",
		`[{"is_processing":true,"next_token":{"has_next_token":false,"n_decoded":9}}]`:            "wsssss",
	} {
		e := &engine{slots: slots}
		watch(t, e, func(t *testing.T, _ *Check, run func(int) string) {
			e.change(func() { e.owed = time.Now() })
			e.freeze()
			expect(t, slots, run(6), want)
		})
	}
}
