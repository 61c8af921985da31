package simulation

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

const (
	// promptBudget is how many tokens of prompts an engine reads in one pass, as with vLLM's --max-num-batched-tokens.
	promptBudget = 2048
	// promptTokensPerStep is how many of them make a pass one step longer.
	promptTokensPerStep = 512
)

// engine schedules as vLLM and llama.cpp do. It accepts any amount of work, runs as many sequences as it has room for in their
// order of arrival, and knows no priorities. It generates whether or not anybody reads the answer.
type engine struct {
	*model
	name, ip string
	listener *listener
	freezes  []freeze
	defect   defect
	replica
	pod

	// jobs are not finished, and in their order of arrival.
	jobs []*job
	// cached has the hashes of the prefixes that it has read.
	cached map[uint64]bool
	// inPass says that a pass of the model has begun. busyFor is the steps that it still takes, with the fraction that earlier
	// passes have left.
	inPass  bool
	busyFor float64
	// readInPass are the tokens of prompts that this pass reads.
	readInPass int

	answers, readTokens, generatedTokens int
	// shown changes only at the end of a pass, as the gauges of vLLM do.
	shown, nextShown gauges
}

type gauges struct{ running, waiting, cacheTokens int }

// job is one HTTP request at an engine: that of a client, a part of its list of prompts, or a health check.
type job struct {
	engine *engine
	// request is nil for a health check.
	request   *request
	sequences []*sequence
	// output has room for all tokens. The ranks that have one sequence of a request each share it.
	output chan tokens
	// first is the index of its first sequence in the answer.
	first int
	// isSpread says that the engine has chosen its rank.
	isSpread bool
	// arrived is when the engine has got the job of a client.
	arrived time.Duration
	// lastOutput is when the engine last generated a token for it.
	lastOutput time.Duration
	// mayHaveMoved says that it arrived just as its data plane ejected another engine, where it may have had its slot.
	mayHaveMoved bool
}

// sequence is one answer to one prompt.
type sequence struct {
	prompt
	isAdmitted bool
	// unread tokens are of the prompt. unsent ones are generated, and wait for the next event.
	unread, generated, unsent int
	// cached is the part of the prompt that the engine did not have to read.
	cached int
}

// tokens are the next ones of a sequence.
type tokens struct {
	sequence, count, cached int
	last                    bool
}

func (s *sequence) isFinished() bool { return s.generated == s.answerTokens }

// room returns the tokens of the cache that it takes while it runs.
func (s *sequence) room() int { return s.tokens() + s.answerTokens }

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

// unfinished yields the sequences in their order of arrival.
func (e *engine) unfinished(yield func(*sequence) bool) {
	for _, j := range e.jobs {
		for _, s := range j.sequences {
			if !s.isFinished() && !yield(s) {
				return
			}
		}
	}
}

// generate makes one step.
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

// beginPass admits the sequences that fit, and returns how many tokens of prompts it reads.
func (e *engine) beginPass() (read int) {
	var g gauges
	budget := max(1, e.Faster) * promptBudget
	for s := range e.unfinished {
		if !s.isAdmitted {
			cacheIsFull := e.CacheTokens > 0 && g.cacheTokens+s.room() > e.CacheTokens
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
		g.cacheTokens += s.room()
	}
	e.nextShown = g
	return read
}

// uncachedTokens returns those that the engine has to read of a prompt, which it then has in its cache.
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

// endPass gives a token to each sequence whose prompt is read.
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
			// vLLM does not show what has just finished. Where prompts take no time, the next sequence has its place at once.
			if s.isFinished() && (e.PromptsTakeTime || e.shown.waiting == 0) {
				e.shown.running--
				e.shown.cacheTokens -= s.room()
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

// probeTime is enough for the one answer with which an engine shows that it works again.
const probeTime = 3 * time.Second

// recoveryTime is how long a data plane may go on avoiding an engine that has been frozen.
var recoveryTime = balancing.DefaultOutliers.MaxEjection() + probeTime

func (e *engine) isHealthy(now time.Duration) bool {
	return !e.Outage.isAt(now) && !slices.ContainsFunc(e.freezes, func(f freeze) bool { return f.From <= now && now < f.Until+recoveryTime })
}

// load returns the sequences that the engine has of the selected requests. All those of a job count until its last has ended,
// since an answer need not show the end of the others.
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
