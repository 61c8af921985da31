package simulation

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// engine schedules as vLLM and llama.cpp do. It accepts any amount of work, runs as many sequences as it has slots in their
// order of arrival, and knows no priorities. It generates whether or not anybody reads the answer.
type engine struct {
	name, ip string
	slots    int
	freezes  []freeze

	// jobs are not finished, and in their order of arrival.
	jobs            []*job
	generatedTokens int
}

// job is one HTTP request at an engine: that of a client, a part of its list of prompts, or a health check.
type job struct {
	engine *engine
	// request is nil for a health check.
	request *request
	// tokensLeft has an entry for each sequence.
	tokensLeft []int
	// output has room for all tokens, and is closed after the last.
	output chan token
}

type token struct {
	sequence int
	last     bool
}

func (j *job) unfinished() (sequences int) {
	for _, left := range j.tokensLeft {
		sequences += min(left, 1)
	}
	return sequences
}

func (e *engine) add(r *request, sequences, tokens int) *job {
	j := &job{engine: e, request: r, tokensLeft: slices.Repeat([]int{tokens}, sequences), output: make(chan token, sequences*tokens)}
	e.jobs = append(e.jobs, j)
	return j
}

func (e *engine) abort(j *job) {
	e.jobs = slices.DeleteFunc(e.jobs, func(other *job) bool { return other == j })
}

// generate makes one step.
func (e *engine) generate() {
	free := e.slots
	for _, j := range e.jobs {
		for sequence, left := range j.tokensLeft {
			if left == 0 || free == 0 {
				continue
			}
			free--
			e.generatedTokens++
			j.tokensLeft[sequence]--
			j.output <- token{sequence: sequence, last: left == 1}
		}
		if j.unfinished() == 0 {
			close(j.output)
		}
	}
	e.jobs = slices.DeleteFunc(e.jobs, func(j *job) bool { return j.unfinished() == 0 })
}

func (e *engine) isFrozen(now time.Duration) bool {
	return slices.ContainsFunc(e.freezes, func(f freeze) bool { return f.From <= now && now < f.Until })
}

// trialTime is enough for the one answer with which an engine shows that it works again.
const trialTime = 3 * time.Second

// recoveryTime is how long a data plane may go on avoiding an engine that has been frozen.
var recoveryTime = balancing.DefaultOutliers.MaxEjection() + trialTime

func (e *engine) isHealthy(now time.Duration) bool {
	return !slices.ContainsFunc(e.freezes, func(f freeze) bool { return f.From <= now && now < f.Until+recoveryTime })
}

// load returns the sequences that the engine has of the selected requests. All those of a job count until its last has ended,
// since an answer need not show the end of the others.
func (e *engine) load(selected func(*request) bool) (sequences int) {
	for _, j := range e.jobs {
		if j.request != nil && selected(j.request) {
			sequences += len(j.tokensLeft)
		}
	}
	return sequences
}

func anyRequest(*request) bool { return true }

func through(plane int) func(*request) bool {
	return func(r *request) bool { return r.plane == plane }
}
