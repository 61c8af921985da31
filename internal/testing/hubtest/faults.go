package hubtest

import (
	"cmp"
	"context"
	"maps"
	"net/http"
	"strconv"
	"sync"
)

// Call is a kind of request to the Hugging Face Hub.
type Call string

// The calls that a download makes, in order. Any matches all of them.
const (
	Any      Call = ""
	Revision Call = "revision" // Resolves a branch to a commit.
	Tree     Call = "tree"     // Lists a page of files.
	Resolve  Call = "resolve"  // Gets a small file, or the storage URL of a weights file.
	Storage  Call = "storage"  // Gets a weights file from the storage.
)

// Fault describes a failure to inject: which calls fail, and how.
type Fault struct {
	Call Call
	// File, if set, limits the fault to one path. Times, if set, limits it to that many calls.
	File  string
	Times int

	// Status, if set, makes the call return this HTTP status. Message, Header and RetryAfter (in seconds) optionally
	// add to that response.
	Status     int
	Message    string
	Header     http.Header
	RetryAfter int
	// Hang makes the call wait without responding until the client disconnects.
	Hang bool
	// Cut closes the connection in the middle of a file, and Corrupt changes a byte of the file.
	Cut, Corrupt bool

	hits int
}

// Fail injects a fault. If several faults apply to a call, the first one that was added takes effect.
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

// StallDownloads makes every download of a weights file pause halfway until release is called.
func (h *Hub) StallDownloads() (release func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	released := make(chan struct{})
	h.released = released
	return sync.OnceFunc(func() { close(released) })
}

// StalledDownloads returns how many downloads are currently paused by StallDownloads.
func (h *Hub) StalledDownloads() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.stalled
}

func (h *Hub) waitForRelease(ctx context.Context) {
	h.mu.Lock()
	defer h.mu.Unlock()
	released := h.released
	if released == nil {
		return
	}
	h.stalled++
	h.mu.Unlock()
	select {
	case <-released:
	case <-ctx.Done():
	}
	h.mu.Lock()
	h.stalled--
}

// record counts a call and returns the fault to inject, or the zero Fault if none applies.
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

func (f Fault) replacesResponse() bool { return f.Hang || f.Status != 0 }

func (f Fault) respond(w http.ResponseWriter, r *http.Request) {
	if f.Hang {
		<-r.Context().Done()
		return
	}
	maps.Copy(w.Header(), f.Header)
	if f.RetryAfter > 0 {
		w.Header().Set("Retry-After", strconv.Itoa(f.RetryAfter))
	}
	apiError{status: f.Status, message: cmp.Or(f.Message, http.StatusText(f.Status))}.write(w)
}
