package load

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// An engine computes prompts in turn, so a request waits for those that have reached its server earlier. Their sizes are in
// bytes, because a data plane has no tokenizer.

// maxLine is the length of a line at which it takes no more prompts of other data planes.
const maxLine = 1024

// Prompt is what a server has to compute before the first token of a call.
type Prompt struct {
	// ID tells it from the other prompts at its server. It is not 0.
	ID uint64
	// Uncached is the size of the part that the server is not expected to have in its cache.
	Uncached int
	// Streamed says that the first output comes as soon as the prompt is done. Otherwise that moment has to be estimated.
	Streamed bool
}

// BeginPrompt notes the prompt of the call that has just begun. It counts until EndPrompt, or until the next call begins.
func (w *Work) BeginPrompt(p Prompt, now time.Time) {
	w.backend.mu.Lock()
	defer w.backend.mu.Unlock()
	w.prompt, w.promptSent = p, now
	w.server.prompts.add(p, w.backend.speedOf(w.server).bytesPerSecond(), now)
	w.backend.notePromptChange()
}

// EndPrompt ends what BeginPrompt has begun. computed says that the first output has come, which shows how fast the model is.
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
	line, speed := &w.server.prompts, w.backend.speedOf(w.server)
	if !w.prompt.Streamed {
		speed.addWholeAnswer(w.prompt.Uncached, now.Sub(w.promptSent))
	} else if line.index(w.prompt.ID) == 0 {
		speed.addFirstToken(w.prompt.Uncached, now.Sub(line.since))
	}
}

func (w *Work) dropPrompt() {
	if w.prompt.ID != 0 {
		w.server.prompts.remove(w.prompt.ID, time.Now())
		w.prompt = Prompt{}
		w.backend.notePromptChange()
	}
}

// BeginPromptOfPeer notes a prompt that another data plane has sent. The news of its end can get lost, so it counts only for as
// long as it should take, like one without a stream. That is also why it is ignored while the speed is unknown.
func (b *Backend) BeginPromptOfPeer(s *Server, id uint64, uncached int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if speed := b.speedOf(s).bytesPerSecond(); speed > 0 && len(s.prompts.waiting) < maxLine {
		s.prompts.add(Prompt{ID: id, Uncached: uncached}, speed, time.Now())
	}
}

// EndPromptOfPeer ends what BeginPromptOfPeer has begun.
func (b *Backend) EndPromptOfPeer(s *Server, id uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	s.prompts.remove(id, time.Now())
}

func (b *Backend) speedOf(s *Server) *promptSpeed { return &b.roles[s.role].speed }

// promptLine has the prompts that one server has not finished, the oldest first.
type promptLine struct {
	waiting []Prompt
	// uncached is the sum of their sizes, and since is when the turn of the first one began.
	uncached int
	since    time.Time
}

func (l *promptLine) add(p Prompt, bytesPerSecond float64, now time.Time) {
	l.dropUnstreamed(bytesPerSecond, now)
	if len(l.waiting) == 0 {
		l.since = now
	}
	l.waiting = append(l.waiting, p)
	l.uncached += p.Uncached
}

func (l *promptLine) index(id uint64) int {
	return slices.IndexFunc(l.waiting, func(p Prompt) bool { return p.ID == id })
}

// remove does nothing if the prompt has already left the line.
func (l *promptLine) remove(id uint64, now time.Time) {
	i := l.index(id)
	if i < 0 {
		return
	}
	l.uncached -= l.waiting[i].Uncached
	l.waiting = slices.Delete(l.waiting, i, i+1)
	if i == 0 {
		l.since = now
	}
}

// dropUnstreamed removes the prompts at the front that show no first token, and should be done by now.
func (l *promptLine) dropUnstreamed(bytesPerSecond float64, now time.Time) {
	for bytesPerSecond > 0 && len(l.waiting) > 0 && !l.waiting[0].Streamed {
		seconds := float64(l.waiting[0].Uncached) / bytesPerSecond
		if now.Sub(l.since).Seconds() < seconds {
			return
		}
		l.remove(l.waiting[0].ID, l.since.Add(time.Duration(seconds*float64(time.Second))))
	}
}

// left returns how many bytes of the line are still to be computed.
func (l *promptLine) left(bytesPerSecond float64, now time.Time) float64 {
	l.dropUnstreamed(bytesPerSecond, now)
	if len(l.waiting) == 0 {
		return 0
	}
	first, done := float64(l.waiting[0].Uncached), bytesPerSecond*now.Sub(l.since).Seconds()
	if done <= first {
		return float64(l.uncached) - done
	}
	// The first token is overdue. The server has work that this data plane does not see, so the prompt may not even have begun.
	// The longer such a delay has lasted, the longer it tends to go on.
	return float64(l.uncached) + done - first
}

// PromptsAhead returns how many bytes of prompts a server is expected to compute before that of a new request. If the request has
// to wait for a slot first, that time counts as the bytes that could be computed in it.
func (b *Backend) PromptsAhead(s *Server, slotWait time.Duration, now time.Time) float64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	speed := b.speedOf(s).bytesPerSecond()
	return s.prompts.left(speed, now) + slotWait.Seconds()*speed
}

// StreamedBacklog returns the bytes that a server has yet to process, counting this proxy's prompts that are longer than minSize. It
// counts only streams, because only their first tokens show that the server is still busy with them. For the same reason, an
// overdue prompt counts as nearly done. A wrong estimate therefore cannot leave the server idle.
func (b *Backend) StreamedBacklog(s *Server, minSize int, now time.Time) (bytes float64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	speed, line := b.speedOf(s).bytesPerSecond(), &s.prompts
	line.dropUnstreamed(speed, now)
	for i, p := range line.waiting {
		if !p.Streamed || p.Uncached <= minSize {
			continue
		}
		left := float64(p.Uncached)
		if i == 0 {
			left = max(0, left-speed*now.Sub(line.since).Seconds())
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

// UsualResponseTime returns how long a whole answer takes, and how many bytes of prompts a server computes in that time. Each is 0 while
// it is unknown.
func (b *Backend) UsualResponseTime() (took time.Duration, bytes float64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if speed := &b.main().speed; speed.knowsLongPrompts() {
		bytes = b.answerTime.mean.Seconds() * speed.bytesPerSecond()
	}
	return b.answerTime.mean, bytes
}
