package simulation

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// A batch job with long prompts saturates an engine while most of its slots are free. The workloads in this file
// compare the results with and without a queue in that situation.

const (
	// chatMedian and chatP95 are the limits for the time to first token of a chat that runs alongside a batch job with
	// long prompts.
	chatMedian, chatP95 = 3500 * time.Millisecond, 6 * time.Second
	// leastThroughput is the minimum ratio of the prompt tokens processed with a queue to the prompt tokens processed
	// without one.
	leastThroughput = 0.97
	// leastShareOfPriority is the minimum fraction of the responses that a batch job must get when it competes with a
	// job of a lower priority.
	leastShareOfPriority = 0.9
	// If no client benefits from the queue, the queue may increase the median wait by the factor maxMedianCost or by
	// maxMedianDelay, whichever is more.
	maxMedianCost, maxMedianDelay = 1.1, 500 * time.Millisecond
)

// jobDay is a workload in which a batch job saturates the engines.
type jobDay struct {
	name  string
	model func() *model
	// Waits are measured for the calls that begin between from and until. The run continues for drain, so that those
	// calls get their first tokens.
	from, until, drain time.Duration
	expect             []jobExpectation
	// isMain is true if the workload always runs. The other workloads are variants, which some test tiers skip.
	isMain bool
}

// jobExpectation checks a workload's results with a queue against its results without one.
type jobExpectation func(t *testing.T, with, without jobFigures)

// jobFigures contains the results of one run of a jobDay, without the warm-up period.
type jobFigures struct {
	// waits contains the sorted times to first token, by client. responses counts the successful calls, and tokens
	// counts their output.
	waits             map[string][]time.Duration
	responses, tokens map[string]int
	// asked is the approximate number of prompt tokens in the successful calls.
	asked int
	// read counts the prompt tokens that were not in a prefix cache, and generated counts the output tokens.
	read, generated int
}

func (f jobFigures) median(client string) time.Duration {
	return medianOf(f.waits[client])
}

// hitShare returns the fraction of prompt tokens that the engines found in a prefix cache.
func (f jobFigures) hitShare() float64 { return 1 - float64(f.read)/float64(f.asked) }

func (f jobFigures) String() string {
	var figures []string
	for _, client := range slices.Sorted(maps.Keys(f.waits)) {
		figures = append(figures, fmt.Sprintf("%s waits %.1f s (95%%: %.1f s) and gets %d answers",
			client, f.median(client).Seconds(), percentile95(f.waits[client]).Seconds(), f.responses[client]))
	}
	return strings.Join(figures, ", ")
}

func chatWaitsAtMost(median, p95 time.Duration) jobExpectation {
	return func(t *testing.T, with, _ jobFigures) {
		if with.median("chat") > median || percentile95(with.waits["chat"]) > p95 {
			t.Errorf("want the chat's first token within %v in the median, and within %v at the 95th percentile", median, p95)
		}
	}
}

var chatIsQuick = chatWaitsAtMost(chatMedian, chatP95)

func enginesStayBusy(t *testing.T, with, without jobFigures) {
	if float64(with.read) < leastThroughput*float64(without.read) {
		t.Errorf("want at least %g of the throughput without a queue", leastThroughput)
	}
}

func medianOf(times []time.Duration) time.Duration {
	return slices.Sorted(slices.Values(times))[len(times)/2]
}

// longestMedian returns the longest acceptable median wait with a queue, given the median wait without one.
func longestMedian(without time.Duration) time.Duration {
	return max(time.Duration(maxMedianCost*float64(without)), without+maxMedianDelay)
}

func noClientWaitsLonger(t *testing.T, with, without jobFigures) {
	for client := range without.waits {
		if most := longestMedian(without.median(client)); with.median(client) > most {
			t.Errorf("want %s to wait at most %v in the median", client, most)
		}
	}
}

// burstIsSoonRead is the variant of noClientWaitsLonger for a single burst. The burst's median wait is the duration of
// one forward pass, and varies by a step with the timing of the metric readings. The queue makes it up to
// maxMedianDelay longer, so the limit allows two extra steps.
func burstIsSoonRead(t *testing.T, with, without jobFigures) {
	if most := longestMedian(without.median("job")) + 2*step; with.median("job") > most {
		t.Errorf("want the burst to wait at most %v in the median", most)
	}
}

func jobGetsAtLeast(share float64) jobExpectation {
	return func(t *testing.T, with, _ jobFigures) {
		if float64(with.responses["job"]) < share*float64(with.responses["job"]+with.responses["other"]) {
			t.Errorf("want the job to get at least %g of the answers", share)
		}
	}
}

// summaries returns a batch job with non-streaming responses of between tokens and 1.5 times tokens.
func summaries(workers, promptBytes, tokens int) *client {
	return &client{Name: "job", Planes: bothPlanes, Workers: workers, PromptBytes: promptBytes, Tokens: tokens, ExtraTokens: tokens / 2}
}

// shortChats returns a client that simulates independent users with short prompts.
func shortChats(perSecond float64, tokens int) *client {
	return &client{
		Name: "chat", Planes: bothPlanes, PerSecond: perSecond, AtRandom: true, PromptBytes: 200, Tokens: tokens, ExtraTokens: tokens / 2, Stream: true,
	}
}

func urgently(c *client) *client {
	c.Priority = 1
	return c
}

func onlyThrough(plane int, c *client) *client {
	c.Planes = []int{plane}
	return c
}

func tenTimesFaster(m *model) *model {
	m.Faster = 10
	return m
}

var jobDays = []jobDay{
	{
		name: "a chat beside a job, while an idle client has a higher priority", isMain: true,
		model: func() *model {
			return onVLLM(1, 64, shortChats(1, 50), classification(12, 0, 0), &client{Name: "support", Priority: 1})
		},
		expect: []jobExpectation{chatIsQuick, enginesStayBusy},
	},
	{
		name: "a chat beside a flood of the same priority", drain: 70 * time.Second, isMain: true,
		model:  func() *model { return onVLLM(1, 64, shortChats(0.5, 4), classification(100, 0, 0)) },
		expect: []jobExpectation{chatIsQuick, enginesStayBusy},
	},
	{
		name: "a chat of a higher priority when a job begins", isMain: true,
		model: func() *model {
			return onVLLM(1, 64, urgently(shortChats(1, 50)), classification(40, 20*time.Second, 0))
		},
		expect: []jobExpectation{chatIsQuick, enginesStayBusy},
	},
	{
		name: "a chat beside a job without streams", from: 40 * time.Second, until: 140 * time.Second, drain: 60 * time.Second, isMain: true,
		model:  func() *model { return onVLLM(1, 64, shortChats(0.5, 20), summaries(100, 8000, 10)) },
		expect: []jobExpectation{chatIsQuick, enginesStayBusy},
	},
	{
		name: "a job of a higher priority in another data plane", isMain: true,
		model: func() *model {
			return onVLLM(1, 64, onlyThrough(0, urgently(classification(20, 0, 0))), onlyThrough(1, named("other", classification(20, 0, 0))))
		},
		expect: []jobExpectation{jobGetsAtLeast(leastShareOfPriority), enginesStayBusy},
	},
	{
		name: "a job and a chat behind one key", until: 200 * time.Second, isMain: true,
		model:  func() *model { return onVLLM(1, 64, named("job", shortChats(1, 50)), classification(40, 0, 0)) },
		expect: []jobExpectation{noClientWaitsLonger, enginesStayBusy},
	},
	{
		name: "a burst on a fast engine that has been idle", from: -step, until: step, drain: 10 * time.Second, isMain: true,
		model:  func() *model { return tenTimesFaster(onVLLM(1, 256, summaries(200, 4000, 50))) },
		expect: []jobExpectation{burstIsSoonRead},
	},
	{
		name: "a flood on a slow engine that has been idle", from: time.Second, until: 40 * time.Second,
		model:  func() *model { return onVLLM(1, 64, shortChats(1, 4), classification(100, 0, 0)) },
		expect: []jobExpectation{chatIsQuick, enginesStayBusy},
	},
	{
		name: "a job of a higher priority in both data planes",
		model: func() *model {
			return onVLLM(1, 64, urgently(classification(20, 0, 0)), named("other", classification(20, 0, 0)))
		},
		expect: []jobExpectation{jobGetsAtLeast(leastShareOfPriority), enginesStayBusy},
	},
	{
		name: "a flood of a higher priority in another data plane",
		model: func() *model {
			return onVLLM(1, 64, onlyThrough(0, urgently(classification(100, 0, 0))), onlyThrough(1, named("other", classification(20, 0, 0))))
		},
		expect: []jobExpectation{jobGetsAtLeast(leastShareOfPriority), enginesStayBusy},
	},
	{
		name: "a job of a higher priority in another data plane, on four engines", until: 50 * time.Second,
		model: func() *model {
			return onVLLM(4, 64, onlyThrough(0, urgently(classification(60, 0, 0))), onlyThrough(1, named("other", classification(60, 0, 0))))
		},
		expect: []jobExpectation{jobGetsAtLeast(leastShareOfPriority), enginesStayBusy},
	},
	{
		name: "a flood beside a larger one in another data plane",
		model: func() *model {
			return onVLLM(1, 64, onlyThrough(0, classification(40, 0, 0)), onlyThrough(1, named("other", classification(240, 0, 0))))
		},
		expect: []jobExpectation{jobGetsAtLeast(0.25), enginesStayBusy},
	},
	{
		name: "a chat in another data plane than the job",
		model: func() *model {
			return onVLLM(1, 64, onlyThrough(0, shortChats(1.5, 50)), onlyThrough(1, classification(100, 0, 0)))
		},
		expect: []jobExpectation{chatIsQuick, enginesStayBusy},
	},
	{
		name: "a chat and a job in the same data plane",
		model: func() *model {
			return onVLLM(1, 64, onlyThrough(0, shortChats(1, 50)), onlyThrough(0, classification(100, 0, 0)))
		},
		expect: []jobExpectation{chatIsQuick, enginesStayBusy},
	},
	{
		name:   "many chats of a higher priority",
		model:  func() *model { return onVLLM(1, 64, urgently(shortChats(4, 15)), classification(12, 0, 0)) },
		expect: []jobExpectation{chatIsQuick, enginesStayBusy},
	},
	{
		name:   "four engines",
		model:  func() *model { return onVLLM(4, 64, shortChats(3, 50), classification(100, 0, 0)) },
		expect: []jobExpectation{chatIsQuick, enginesStayBusy},
	},
	{
		name: "two ranks",
		model: func() *model {
			m := onVLLM(1, 64, shortChats(1, 50), classification(60, 0, 0))
			m.Ranks = 2
			return m
		},
		expect: []jobExpectation{chatIsQuick, enginesStayBusy},
	},
	{
		name: "prefill and decode",
		model: func() *model {
			m := onVLLM(2, 64, shortChats(1, 50), summaries(60, 8000, 4))
			m.PrefillDecode = true
			return m
		},
		expect: []jobExpectation{chatIsQuick, enginesStayBusy},
	},
	{
		name: "a job that sends lists of documents",
		model: func() *model {
			job := classification(2, 0, 0)
			job.Prompts, job.HasDistinctPrompts = 30, true
			return onVLLM(1, 64, shortChats(1, 20), job)
		},
		expect: []jobExpectation{chatIsQuick, enginesStayBusy},
	},
	{
		name: "a fast engine and no streams", until: 50 * time.Second,
		model:  func() *model { return tenTimesFaster(onVLLM(1, 256, shortChats(2, 20), summaries(300, 16000, 10))) },
		expect: []jobExpectation{chatIsQuick, enginesStayBusy},
	},
	{
		// Each proxy Pod can have one long prompt waiting, in addition to the prompt that the engine is processing.
		name: "prompts that take 2 seconds", until: 200 * time.Second,
		model:  func() *model { return onVLLM(1, 64, shortChats(1, 50), summaries(12, 32000, 1)) },
		expect: []jobExpectation{chatWaitsAtMost(8*time.Second, 12*time.Second), enginesStayBusy},
	},
	{
		name:   "a job alone",
		model:  func() *model { return onVLLM(1, 64, classification(12, 0, 0)) },
		expect: []jobExpectation{noClientWaitsLonger, enginesStayBusy},
	},
	{
		name: "a flood alone", from: time.Minute, until: 200 * time.Second, drain: 70 * time.Second,
		model:  func() *model { return onVLLM(1, 64, classification(100, 0, 0)) },
		expect: []jobExpectation{noClientWaitsLonger, enginesStayBusy},
	},
	{
		name: "a job with long answers alone", until: 200 * time.Second,
		model:  func() *model { return onVLLM(1, 64, summaries(100, 2000, 80)) },
		expect: []jobExpectation{noClientWaitsLonger, enginesStayBusy},
	},
	{
		name: "a burst after light traffic", from: 20*time.Second - step, until: 20*time.Second + step, drain: 10 * time.Second,
		model: func() *model {
			return tenTimesFaster(onVLLM(1, 256, named("job", shortChats(4, 20)), from(20*time.Second, summaries(200, 4000, 50))))
		},
		expect: []jobExpectation{burstIsSoonRead},
	},
}

func TestDaysOfAJob(t *testing.T) {
	for _, d := range jobDays {
		t.Run(d.name, func(t *testing.T) {
			if !d.isMain {
				gangwaytesting.Variant(t)
			}
			for seed := uint64(1); seed <= *runsOfADay; seed++ {
				with, without := d.run(t, seed, true), d.run(t, seed, false)
				t.Logf("Throughput %.3f. With a queue, %v. Without, %v.", float64(with.read)/float64(without.read), with, without)
				for _, expect := range d.expect {
					expect(t, with, without)
				}
			}
		})
	}
}

func (d jobDay) run(t *testing.T, seed uint64, hasQueue bool) jobFigures {
	from, until := cmp.Or(d.from, 20*time.Second), cmp.Or(d.until, 100*time.Second)
	m := d.model()
	m.Team, m.NoQueue = "a", !hasQueue
	f := jobFigures{waits: map[string][]time.Duration{}, responses: map[string]int{}, tokens: map[string]int{}}
	countTokens := func(w *world, sign int) {
		w.locked(func() {
			for _, e := range w.deployments[0].engines {
				for _, each := range e.servers() {
					f.read, f.generated = f.read+sign*each.readTokens, f.generated+sign*each.generatedTokens
				}
			}
		})
	}
	s := &scenario{Duration: until + cmp.Or(d.drain, 30*time.Second), Models: []*model{m}, SharesPrompts: true}
	w := simulate(t, s, seed, func(t *testing.T, w *world) {
		for w.now < s.Duration {
			if w.now == from {
				countTokens(w, -1)
			}
			if m.Rollout > 0 && w.now%time.Second == 0 {
				w.manage(t)
			}
			w.sendRequests(t)
			w.generate()
		}
		countTokens(w, 1)
		w.letClientsLeave()
	})
	for _, c := range (runs{w}).calls {
		if from <= c.began && c.began < until {
			f.waits[c.Name] = append(f.waits[c.Name], cmp.Or(c.last.firstToken, c.ended)-c.began)
		}
		if c.succeeded() && from <= c.ended {
			f.responses[c.Name]++
			f.tokens[c.Name] += c.allTokens()
			f.asked += (c.turn + 1) * c.PromptBytes / bytesPerToken
		}
	}
	for _, waits := range f.waits {
		slices.Sort(waits)
	}
	return f
}
