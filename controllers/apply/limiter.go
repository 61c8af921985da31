package apply

import (
	"container/heap"
	"context"
	"sync"
)

// limiter bounds the number of concurrent writes. It uses a slow start, like the Kubernetes controllers: each success
// raises the bound by one, so that 1, 2, 4, 8, ... writes run in parallel, up to the limit. The caller stops it after a
// failure that the next write would also hit.
//
// Waiting writes start in order of rank, lowest first. A quota that is too small for all ServingGroups is therefore
// spent on completing the lowest groups, instead of on a part of each group.
type limiter struct {
	limit int

	mu       sync.Mutex
	bound    int
	inFlight int
	stopped  bool
	waiting  queue
	arrived  int
}

// newLimiter returns a limiter that allows as many writes as the bound argument at first. It raises that number up to
// the limit argument.
func newLimiter(bound, limit int) *limiter { return &limiter{bound: bound, limit: limit} }

// acquire waits until a write may start. It returns false if the limiter is stopped or ctx is done, in which case the
// caller must not call release.
func (l *limiter) acquire(ctx context.Context, rank int) bool {
	t := l.enqueue(rank)
	select {
	case admitted := <-t.admitted:
		return admitted
	case <-ctx.Done():
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if t.index >= 0 {
		heap.Remove(&l.waiting, t.index)
		return false
	}
	if <-t.admitted {
		l.inFlight--
		l.dispatch()
	}
	return false
}

func (l *limiter) enqueue(rank int) *ticket {
	l.mu.Lock()
	defer l.mu.Unlock()
	t := &ticket{rank: rank, number: l.arrived, admitted: make(chan bool, 1)}
	l.arrived++
	heap.Push(&l.waiting, t)
	l.dispatch()
	return t
}

// release marks a write as finished. A successful write raises the bound by one, up to the limit.
func (l *limiter) release(success bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.inFlight--
	if success && l.bound < l.limit {
		l.bound++
	}
	l.dispatch()
}

// stop rejects all waiting and later writes.
func (l *limiter) stop() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.stopped = true
	l.dispatch()
}

// dispatch starts as many waiting writes as the bound allows, or rejects all of them if the limiter is stopped.
func (l *limiter) dispatch() {
	for len(l.waiting) > 0 && (l.stopped || l.inFlight < l.bound) {
		t := heap.Pop(&l.waiting).(*ticket)
		if !l.stopped {
			l.inFlight++
		}
		t.admitted <- !l.stopped
	}
}

// ticket represents a write that is waiting for the limiter.
type ticket struct {
	rank, number int
	// index is the ticket's position in the heap, or -1 once the ticket has left it.
	index    int
	admitted chan bool
}

// queue is a heap of tickets, ordered by rank and then by arrival.
type queue []*ticket

func (q queue) Len() int { return len(q) }
func (q queue) Less(i, j int) bool {
	if q[i].rank != q[j].rank {
		return q[i].rank < q[j].rank
	}
	return q[i].number < q[j].number
}

func (q queue) Swap(i, j int) {
	q[i], q[j] = q[j], q[i]
	q[i].index, q[j].index = i, j
}

func (q *queue) Push(x any) {
	t := x.(*ticket)
	t.index = len(*q)
	*q = append(*q, t)
}

func (q *queue) Pop() any {
	old := *q
	t := old[len(old)-1]
	old[len(old)-1] = nil
	*q = old[:len(old)-1]
	t.index = -1
	return t
}
