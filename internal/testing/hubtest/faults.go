package hubtest

import (
	"cmp"
	"context"
	"maps"
	"net/http"
	"strconv"
	"sync"
)

// Call is a kind of request.
type Call string

// The calls of a download, in their order.
const (
	Any      Call = ""
	Revision Call = "revision" // Asks for the commit of a branch.
	Tree     Call = "tree"     // Lists a page of files.
	Resolve  Call = "resolve"  // Gets a small file, or the address of weights.
	Storage  Call = "storage"  // Gets weights.
)

// Fault says which calls fail, and how.
type Fault struct {
	Call Call
	// File limits the fault to one path, and Times to that many calls.
	File  string
	Times int

	// Status answers with an error, which may have a Message, further headers, and the seconds of Retry-After.
	Status     int
	Message    string
	Header     http.Header
	RetryAfter int
	// Hang never answers.
	Hang bool
	// Cut closes the connection in the middle of a file, and Corrupt changes a byte of the file.
	Cut, Corrupt bool

	hits int
}

// Fail adds a fault. A call has the first fault that applies to it.
func (h *Hub) Fail(fault Fault) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.faults = append(h.faults, &fault)
}

// Recover removes all faults.
func (h *Hub) Recover() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.faults = nil
}

// StallDownloads stops each download of weights half way, until release is called.
func (h *Hub) StallDownloads() (release func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	released := make(chan struct{})
	h.released = released
	return sync.OnceFunc(func() { close(released) })
}

// StalledDownloads returns how many downloads wait for their release.
func (h *Hub) StalledDownloads() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.held
}

func (h *Hub) waitForRelease(ctx context.Context) {
	h.mu.Lock()
	defer h.mu.Unlock()
	released := h.released
	if released == nil {
		return
	}
	h.held++
	h.mu.Unlock()
	select {
	case <-released:
	case <-ctx.Done():
	}
	h.mu.Lock()
	h.held--
}

// record counts a call and returns its fault, which is zero if it has none.
func (h *Hub) record(call Call, path string) Fault {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.calls[Any]++
	h.calls[call]++
	for _, fault := range h.faults {
		applies := cmp.Or(fault.Call, call) == call && cmp.Or(fault.File, path) == path
		isSpent := fault.Times > 0 && fault.hits == fault.Times
		if applies && !isSpent {
			fault.hits++
			return *fault
		}
	}
	return Fault{}
}

func (f Fault) replacesAnswer() bool { return f.Hang || f.Status != 0 }

func (f Fault) answer(w http.ResponseWriter, r *http.Request) {
	if f.Hang {
		<-r.Context().Done()
		return
	}
	maps.Copy(w.Header(), f.Header)
	if f.RetryAfter > 0 {
		w.Header().Set("Retry-After", strconv.Itoa(f.RetryAfter))
	}
	refusal{status: f.Status, message: cmp.Or(f.Message, http.StatusText(f.Status))}.write(w)
}
