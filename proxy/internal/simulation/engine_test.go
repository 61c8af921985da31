package simulation

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

const (
	// promptBudget is how many prompt tokens an engine processes in one forward pass, like vLLM's
	// --max-num-batched-tokens.
	promptBudget = 2048
	// promptTokensPerStep is how many prompt tokens make a forward pass one step longer.
	promptTokensPerStep = 512
)

// engine simulates one rank of an inference server, and schedules work as vLLM and llama.cpp do. It accepts any amount
// of work, runs as many sequences as fit in their order of arrival, and ignores priorities. It generates tokens whether
// or not the response is being read.
type engine struct {
	*model
	name, ip string
	listener *listener
	freezes  []freeze
	defect   defect
	replica
	pod

	// jobs contains the unfinished jobs in their order of arrival.
	jobs []*job
	// cached contains the hashes of the prompt prefixes in the engine's prefix cache.
	cached map[uint64]bool
	// inPass is true during a forward pass. busyFor is the number of steps that the pass still takes, including the
	// fraction left over from earlier passes.
	inPass  bool
	busyFor float64
	// readInPass is the number of prompt tokens that the current pass processes.
	readInPass int

	responses, readTokens, generatedTokens int
	// shown contains the values that the metrics report. Like vLLM's gauges, they change only at the end of a pass,
	// when nextShown replaces them.
	shown, nextShown gauges
}

type gauges struct{ running, waiting, cacheTokens int }

// job is one HTTP request at an engine: a client's request, a part of its prompt list, or a health check.
type job struct {
	engine *engine
	// request is the client's request. It is nil for a health check and for a call to a prefill server.
	request   *request
	sequences []*sequence
	// output carries the generated tokens, and its buffer can hold all of them. If a request's sequences are spread
	// over several ranks, their jobs share the channel.
	output chan tokens
	// first is the index of the job's first sequence in the response.
	first int
	// isSpread is true if the engine, and not the proxy, chose the job's rank.
	isSpread bool
	// arrived is when the engine received the job. It is set only if request is not nil.
	arrived time.Duration
	// lastOutput is when the engine last generated a token for the job.
	lastOutput time.Duration
	// mayHaveMoved is true if the job arrived just as its proxy Pod ejected another engine, on which the job may have
	// had its slot.
	mayHaveMoved bool
}

// sequence is one completion of one prompt. It occupies one slot while it runs.
type sequence struct {
	prompt
	isAdmitted bool
	// unread counts the prompt tokens that the engine has yet to process. unsent counts the generated tokens that wait
	// for the next event.
	unread, generated, unsent int
	// cached is the number of prompt tokens that the engine found in its prefix cache.
	cached int
}

// tokens is a batch of newly generated tokens of one sequence.
type tokens struct {
	sequence, count, cached int
	last                    bool
}

func (s *sequence) isFinished() bool { return s.generated == s.outputTokens }

// kvCacheTokens returns how many tokens of the KV cache the sequence occupies while it runs.
func (s *sequence) kvCacheTokens() int { return s.tokens() + s.outputTokens }

func (j *job) isFinished() bool {
	return !slices.ContainsFunc(j.sequences, func(s *sequence) bool { return !s.isFinished() })
}

func (e *engine) add(r *request, prompts []prompt, first int, output chan tokens) *job {
	j := &job{engine: e, request: r, first: first, output: output}
	for _, p := range prompts {
		j.sequences = append(j.sequences, &sequence{prompt: p})
	}
	e.jobs = append(e.jobs, j)
	return j
}

func (e *engine) abort(j *job) {
	e.jobs = slices.DeleteFunc(e.jobs, func(other *job) bool { return other == j })
}

// unfinished yields the engine's unfinished sequences in their order of arrival.
func (e *engine) unfinished(yield func(*sequence) bool) {
	for _, j := range e.jobs {
		for _, s := range j.sequences {
			if !s.isFinished() && !yield(s) {
				return
			}
		}
	}
}

// generate advances the engine by one step.
func (e *engine) generate(now time.Duration) {
	if !e.inPass {
		e.inPass = true
		e.readInPass = e.beginPass()
		e.busyFor += 1 + float64(e.readInPass)/float64(max(1, e.Faster)*promptTokensPerStep)
	}
	e.busyFor--
	if e.busyFor < 1 {
		e.inPass = false
		e.endPass(now)
	}
}

// beginPass admits the sequences that fit, and returns how many prompt tokens the forward pass processes.
func (e *engine) beginPass() (read int) {
	var g gauges
	budget := max(1, e.Faster) * promptBudget
	for s := range e.unfinished {
		if !s.isAdmitted {
			cacheIsFull := e.CacheTokens > 0 && g.cacheTokens+s.kvCacheTokens() > e.CacheTokens
			if g.waiting > 0 || g.running == e.Slots || read == budget || cacheIsFull {
				g.waiting++
				continue
			}
			s.isAdmitted, s.unread = true, e.uncachedTokens(&s.prompt)
			s.cached = s.tokens() - s.unread
		}
		n := min(s.unread, budget-read)
		s.unread, read = s.unread-n, read+n
		g.running++
		g.cacheTokens += s.kvCacheTokens()
	}
	e.nextShown = g
	return read
}

// uncachedTokens returns how many tokens of a prompt the engine has to process, and adds the prompt to the prefix
// cache. It does nothing and returns 0 unless PromptsTakeTime is set.
func (e *engine) uncachedTokens(p *prompt) int {
	if !e.PromptsTakeTime {
		return 0
	}
	uncached := p.tokens()
	for _, prefix := range p.prefixes {
		if e.cached[prefix.hash] {
			uncached = p.tokens() - prefix.tokens
		}
		e.cached[prefix.hash] = true
	}
	return uncached
}

// endPass ends a forward pass, and generates one token for each running sequence whose prompt is fully processed.
func (e *engine) endPass(now time.Duration) {
	e.shown, e.readTokens = e.nextShown, e.readTokens+e.readInPass
	for _, j := range e.jobs {
		for i, s := range j.sequences {
			if !s.isAdmitted || s.unread > 0 || s.isFinished() {
				continue
			}
			e.generatedTokens++
			s.generated++
			s.unsent++
			j.lastOutput = now
			if s.generated == 1 || s.isFinished() || s.unsent >= e.StreamInterval {
				j.output <- tokens{sequence: j.first + i, count: s.unsent, cached: s.cached, last: s.isFinished()}
				s.unsent = 0
			}
			// vLLM's gauges exclude sequences that have just finished. If prompts take no time, a waiting sequence
			// takes over the slot at once.
			if s.isFinished() && (e.PromptsTakeTime || e.shown.waiting == 0) {
				e.shown.running--
				e.shown.cacheTokens -= s.kvCacheTokens()
			}
			if r := j.request; r != nil && r.firstToken == 0 {
				r.firstToken = now
			}
		}
	}
	e.jobs = slices.DeleteFunc(e.jobs, (*job).isFinished)
}

func (e *engine) isFrozen(now time.Duration) bool {
	return e.Outage.Kind == freezes && e.Outage.isAt(now) ||
		slices.ContainsFunc(e.freezes, func(f freeze) bool { return f.From <= now && now < f.Until })
}

// probeTime is long enough for the one response with which an ejected engine shows that it works again.
const probeTime = 3 * time.Second

// recoveryTime is how long a proxy Pod may continue to avoid an engine after a freeze has ended.
var recoveryTime = balancing.DefaultOutliers.MaxEjection() + probeTime

func (e *engine) isHealthy(now time.Duration) bool {
	return !e.Outage.isAt(now) && !slices.ContainsFunc(e.freezes, func(f freeze) bool { return f.From <= now && now < f.Until+recoveryTime })
}

// load returns how many sequences of the selected requests are on the engine. All sequences of a job count until the
// last one has ended, because a response does not have to show when the others end.
func (e *engine) load(selected func(*request) bool) (sequences int) {
	for _, j := range e.jobs {
		if j.request != nil && selected(j.request) {
			sequences += len(j.sequences)
		}
	}
	return sequences
}

func anyRequest(*request) bool { return true }

func through(plane int) func(*request) bool {
	return func(r *request) bool { return r.plane == plane }
}
