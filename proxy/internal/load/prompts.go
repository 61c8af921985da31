package load

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// An engine computes prompts one after another, so a request waits for the prompts that reached its server earlier.
// Prompt sizes are in bytes, because the proxy has no tokenizer.

// maxPromptQueue is the length at which a server's promptQueue stops accepting prompts from other proxy Pods.
const maxPromptQueue = 1024

// Prompt describes the input that a server has to compute before a call's first token.
type Prompt struct {
	// ID identifies the prompt among the prompts at its server. It must not be 0.
	ID uint64
	// Uncached is the size in bytes of the part of the prompt that the server is not expected to have cached.
	Uncached int
	// Streamed is true if the first output arrives as soon as the prompt is computed. Otherwise that moment has to be
	// estimated.
	Streamed bool
}

// BeginPrompt adds the prompt of the call that has just begun to its server's pending prompts. The prompt counts until
// EndPrompt, or until the next call begins.
func (w *Work) BeginPrompt(p Prompt, now time.Time) {
	w.backend.mu.Lock()
	defer w.backend.mu.Unlock()
	w.prompt, w.promptSent = p, now
	w.server.prompts.add(p, w.backend.speedOf(w.server).bytesPerSecond(), now)
	w.backend.notePromptChange()
}

// EndPrompt removes the prompt that BeginPrompt added, if it has the given id. computed is true if the first output has
// arrived, in which case the elapsed time is used to measure the prefill speed.
func (w *Work) EndPrompt(id uint64, computed bool) {
	w.backend.mu.Lock()
	defer w.backend.mu.Unlock()
	if w.prompt.ID != id {
		return
	}
	if computed {
		w.measureSpeed(time.Now())
	}
	w.dropPrompt()
}

func (w *Work) measureSpeed(now time.Time) {
	queue, speed := &w.server.prompts, w.backend.speedOf(w.server)
	if !w.prompt.Streamed {
		speed.addWholeResponse(w.prompt.Uncached, now.Sub(w.promptSent))
	} else if queue.index(w.prompt.ID) == 0 {
		speed.addFirstToken(w.prompt.Uncached, now.Sub(queue.since))
	}
}

func (w *Work) dropPrompt() {
	if w.prompt.ID != 0 {
		w.server.prompts.remove(w.prompt.ID, time.Now())
		w.prompt = Prompt{}
		w.backend.notePromptChange()
	}
}

// BeginPromptOfPeer records a prompt that another proxy Pod has sent to the server. The message about its end can get
// lost, so the prompt counts only for its expected duration, like a non-streaming prompt. For the same reason, it is
// ignored while the prefill speed is unknown.
func (b *Backend) BeginPromptOfPeer(s *Server, id uint64, uncached int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if speed := b.speedOf(s).bytesPerSecond(); speed > 0 && len(s.prompts.waiting) < maxPromptQueue {
		s.prompts.add(Prompt{ID: id, Uncached: uncached}, speed, time.Now())
	}
}

// EndPromptOfPeer removes a prompt that BeginPromptOfPeer recorded.
func (b *Backend) EndPromptOfPeer(s *Server, id uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	s.prompts.remove(id, time.Now())
}

func (b *Backend) speedOf(s *Server) *promptSpeed { return &b.roles[s.role].speed }

// promptQueue holds the prompts that one server has not finished computing, oldest first.
type promptQueue struct {
	waiting []Prompt
	// uncached is the total size of the queued prompts, and since is when the first prompt reached the front of the
	// queue.
	uncached int
	since    time.Time
}

func (q *promptQueue) add(p Prompt, bytesPerSecond float64, now time.Time) {
	q.dropUnstreamed(bytesPerSecond, now)
	if len(q.waiting) == 0 {
		q.since = now
	}
	q.waiting = append(q.waiting, p)
	q.uncached += p.Uncached
}

func (q *promptQueue) index(id uint64) int {
	return slices.IndexFunc(q.waiting, func(p Prompt) bool { return p.ID == id })
}

// remove does nothing if the prompt has already left the queue.
func (q *promptQueue) remove(id uint64, now time.Time) {
	i := q.index(id)
	if i < 0 {
		return
	}
	q.uncached -= q.waiting[i].Uncached
	q.waiting = slices.Delete(q.waiting, i, i+1)
	if i == 0 {
		q.since = now
	}
}

// dropUnstreamed removes non-streaming prompts from the front of the queue once they should be done. No first token
// signals their end.
func (q *promptQueue) dropUnstreamed(bytesPerSecond float64, now time.Time) {
	for bytesPerSecond > 0 && len(q.waiting) > 0 && !q.waiting[0].Streamed {
		seconds := float64(q.waiting[0].Uncached) / bytesPerSecond
		if now.Sub(q.since).Seconds() < seconds {
			return
		}
		q.remove(q.waiting[0].ID, q.since.Add(time.Duration(seconds*float64(time.Second))))
	}
}

// left estimates how many bytes of the queued prompts the server still has to compute.
func (q *promptQueue) left(bytesPerSecond float64, now time.Time) float64 {
	q.dropUnstreamed(bytesPerSecond, now)
	if len(q.waiting) == 0 {
		return 0
	}
	first, done := float64(q.waiting[0].Uncached), bytesPerSecond*now.Sub(q.since).Seconds()
	if done <= first {
		return float64(q.uncached) - done
	}
	// The first token is overdue. The server has work that this proxy Pod does not see, so the prompt may not even have
	// started. The longer such a delay has lasted, the longer it tends to continue.
	return float64(q.uncached) + done - first
}

// PromptsAhead returns how many bytes of prompts a server is expected to compute before it starts a new request's
// prompt. If the request must first wait for a slot, the result also includes the bytes that the server could compute
// during slotWait.
func (b *Backend) PromptsAhead(s *Server, slotWait time.Duration, now time.Time) float64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	speed := b.speedOf(s).bytesPerSecond()
	return s.prompts.left(speed, now) + slotWait.Seconds()*speed
}

// StreamedBacklog returns the prompt bytes that a server has yet to process. It counts only this proxy's prompts that
// are longer than minSize and belong to streaming requests. Only for a streaming request does the first token show
// whether the server is still busy with the prompt. For the same reason, an overdue prompt counts as nearly done. A
// wrong estimate therefore cannot leave the server idle.
func (b *Backend) StreamedBacklog(s *Server, minSize int, now time.Time) (bytes float64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	speed, queue := b.speedOf(s).bytesPerSecond(), &s.prompts
	queue.dropUnstreamed(speed, now)
	for i, p := range queue.waiting {
		if !p.Streamed || p.Uncached <= minSize {
			continue
		}
		left := float64(p.Uncached)
		if i == 0 {
			left = max(0, left-speed*now.Sub(queue.since).Seconds())
		}
		bytes += left
	}
	return bytes
}

// PrefillSpeed returns how many bytes of prompts a server of a role processes per second, or 0 before the first response. Until a
// long prompt has been streamed, isMeasured is false and the speed is only a lower bound.
func (b *Backend) PrefillSpeed(role demand.Role) (bytesPerSecond float64, isMeasured bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	speed := &b.roles[role].speed
	return speed.bytesPerSecond(), speed.knowsLongPrompts()
}

// MeasuredSpeed returns the speed that a new proxy Pod can inherit for a server, or 0 until a long prompt has been streamed.
func (b *Backend) MeasuredSpeed(s *Server) (bytesPerSecond int64) {
	if speed, isMeasured := b.PrefillSpeed(s.role); isMeasured {
		return int64(speed)
	}
	return 0
}

// InheritSpeed adopts a peer's MeasuredSpeed as if it were one sample, unless this proxy has already measured the speed itself.
func (b *Backend) InheritSpeed(s *Server, bytesPerSecond int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if speed := b.speedOf(s); bytesPerSecond > 0 && !speed.knowsLongPrompts() {
		speed.addFirstToken(inheritedPrompt, max(1, inheritedPrompt*time.Second/time.Duration(bytesPerSecond)))
	}
}

// OnNextPromptChange calls f once, when this proxy next sends a prompt or sees one finish. It replaces any pending function. The
// call runs in a new goroutine, because the change happens under mutexes that f may need.
func (b *Backend) OnNextPromptChange(f func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.onPromptChange = f
}

func (b *Backend) notePromptChange() {
	if b.onPromptChange != nil {
		go b.onPromptChange()
		b.onPromptChange = nil
	}
}

// UsualResponseTime returns the mean time for a complete response, and how many bytes of prompts a server computes in
// that time. Each value is 0 while it is unknown.
func (b *Backend) UsualResponseTime() (took time.Duration, bytes float64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if speed := &b.main().speed; speed.knowsLongPrompts() {
		bytes = b.responseTime.mean.Seconds() * speed.bytesPerSecond()
	}
	return b.responseTime.mean, bytes
}
