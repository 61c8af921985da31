package simulation

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"syscall"
	"time"

	"github.com/tidwall/gjson"
)

// providerIP is the address of the provider to which a model falls back.
const providerIP = "203.0.113.200"

// pod is the part of an engine's state that concerns its Pod: the other ranks, the paired prefill Pod, and connection
// failures. Each entry of deployment.engines is the first rank of a Pod that generates responses.
type pod struct {
	// furtherRanks are the Pod's other data-parallel ranks. They share the first rank's address, and crash with it.
	furtherRanks []*engine
	// prefill is the prefill Pod that is created and deleted together with this Pod, or nil.
	prefill    *engine
	isProvider bool
	// lastCut is when the engine last crashed or lost its connections, or 0.
	lastCut time.Duration
	// isEjectedAsSilent and lastEjection record, for each proxy Pod, whether it has ejected the engine as unresponsive,
	// and when it last ejected the engine for any reason.
	isEjectedAsSilent [planes]bool
	lastEjection      [planes]time.Duration
	// lastSilence is when an ejection for being unresponsive last ended, or 0.
	lastSilence time.Duration
	// hadImpatientClient is true if a client has given up on a request that reached the engine.
	hadImpatientClient bool
}

// equip gives a new engine its other ranks, its prefill Pod, and its scheduled freezes.
func (d *deployment) equip(e *engine) {
	like := func(original *engine, name string) *engine {
		other := *original
		other.name, other.cached, other.pod = name, map[uint64]bool{}, pod{}
		return &other
	}
	if d.PrefillDecode {
		e.prefill = like(e, "prefill of "+e.name)
		e.prefill.ip = fmt.Sprint("203.0.113.", d.firstIP+d.created)
	}
	for _, p := range e.pods() {
		for rank := 1; rank < d.Ranks; rank++ {
			p.furtherRanks = append(p.furtherRanks, like(p, fmt.Sprint(p.name, " rank ", rank)))
		}
	}
	for _, f := range d.Freezes {
		frozen := e
		if f.OfPrefill && e.prefill != nil {
			frozen = e.prefill
		}
		if f.Engine == d.created {
			frozen.freezes = append(frozen.freezes, f)
		}
	}
}

// newProvider returns an engine that simulates an external provider. It always has free slots, and the scenario's
// failures do not affect it.
func newProvider(m *model) *engine {
	large := &model{Slots: 10_000, StreamInterval: m.StreamInterval}
	return &engine{model: large, name: "the provider", ip: providerIP, isProvider: true, cached: map[uint64]bool{}}
}

func (e *engine) address() string { return fmt.Sprint(e.ip, ":", enginePort) }

func (e *engine) ranks() []*engine { return append([]*engine{e}, e.furtherRanks...) }

// pods returns the first rank of each Pod of a replica.
func (e *engine) pods() []*engine {
	if e.prefill == nil {
		return []*engine{e}
	}
	return []*engine{e, e.prefill}
}

// servers returns all ranks of all Pods of a replica.
func (e *engine) servers() (all []*engine) {
	for _, p := range e.pods() {
		all = append(append(all, p), p.furtherRanks...)
	}
	return all
}

// isIdle reports whether all ranks of all Pods of a replica are without work.
func (e *engine) isIdle() bool {
	return !slices.ContainsFunc(e.servers(), func(server *engine) bool { return len(server.jobs) > 0 })
}

// stop terminates a replica. Its Pods refuse new connections, and reset the open ones.
func (e *engine) stop() {
	for _, p := range e.pods() {
		p.listener.setState(refusing)
		p.listener.cutConnections(syscall.ECONNRESET)
	}
}

func isForPrefill(body map[string]gjson.Result) bool {
	return body["kv_transfer_params"].Get("do_remote_decode").Bool()
}

// limitOf returns the maximum number of output tokens that a request body allows, or 0 if it sets no limit.
func limitOf(body map[string]gjson.Result) int {
	return int(cmp.Or(body["max_tokens"].Int(), body["max_completion_tokens"].Int(), body["max_output_tokens"].Int()))
}

// spread creates the jobs for a request's sequences on the given ranks. Like vLLM, it assigns each sequence to the
// least busy rank.
func spread(ranks []*engine, r *request, prompts []prompt) (jobs []*job) {
	bufferSize := 0
	for _, p := range prompts {
		bufferSize += p.outputTokens
	}
	output := make(chan tokens, bufferSize)
	if len(ranks) == 1 {
		return []*job{ranks[0].add(r, prompts, 0, output)}
	}
	for i := range prompts {
		leastBusy := slices.MinFunc(ranks, func(a, b *engine) int { return len(a.jobs) - len(b.jobs) })
		jobs = append(jobs, leastBusy.add(r, prompts[i:i+1], i, output))
	}
	return jobs
}

// takeOver adds a job's prompts to its engine's prefix cache, as happens when a decode server reads them from a prefill
// server.
func (j *job) takeOver() {
	for _, s := range j.sequences {
		for _, prefix := range s.prefixes {
			j.engine.cached[prefix.hash] = true
		}
	}
}

// receive starts the sequences in a request body on the ranks of a Pod. r is nil for a health check. When the response
// ends, the caller must call end while holding w.mu.
func (w *world) receive(ranks []*engine, r *request, body map[string]gjson.Result) (jobs []*job, end func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	abort := func() {
		for _, j := range jobs {
			j.engine.abort(j)
		}
	}
	if r != nil {
		r.seenBy = append(r.seenBy, ranks[0])
	}
	switch {
	case r == nil:
		jobs = spread(ranks, nil, readPrompts(body, 1))
		return jobs, abort
	case isForPrefill(body): // The prefill server's token is not the response's first token, so these jobs are not linked to the request.
		jobs = spread(ranks, nil, readPrompts(body, 1))
		r.notePrompt(jobs[0].engine, w.now)
		r.atPrefill++
		r.paired = w.now
		return jobs, func() { abort(); r.atPrefill-- }
	}
	prompts, d := readPrompts(body, min(r.tokens, cmp.Or(limitOf(body), r.tokens))), r.deployment
	jobs = spread(ranks, r, prompts)
	if body["kv_transfer_params"].Get("do_remote_prefill").Bool() {
		jobs[0].takeOver()
	}
	if r.delivered == 0 {
		r.reached = w.now
	}
	r.delivered += len(prompts)
	for _, j := range jobs {
		j.arrived, j.isSpread = w.now, len(ranks) > 1
		j.mayHaveMoved = d.hasJustEjected(r.plane, j.engine, w.now)
	}
	r.jobs = append(r.jobs, jobs...)
	r.notePrompt(jobs[0].engine, w.now)
	r.noteEngine(jobs[0].engine, w.now)
	d.arrivals = append(d.arrivals, jobs...)
	d.story.note(w.now, "%v reaches %s with %d of its %d sequences", r, jobs[0].engine.name, len(prompts), r.sequences())
	return jobs, abort
}

// openRequestWith returns the latest open request whose topic occurs in body, or nil.
func (w *world) openRequestWith(body []byte) *request {
	for number := len(w.requests); number > 0; number-- {
		if r := w.requests[number]; r.result == nil && bytes.Contains(body, []byte(r.topic)) {
			return r
		}
	}
	return nil
}
