package apply

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// wereAdmitted returns the ranks of the tickets that the limiter has admitted since the last call, in the
// order of the tickets.
func wereAdmitted(tickets []*ticket) []int {
	var ranks []int
	for _, t := range tickets {
		select {
		case ok := <-t.admitted:
			if ok {
				ranks = append(ranks, t.rank)
			}
		default:
		}
	}
	return ranks
}

func TestLimiterRaisesBoundAndAdmitsLowestRankFirst(t *testing.T) {
	l := newLimiter(1, 4)
	var tickets []*ticket
	for _, rank := range []int{7, 2, 5, 2, 1, 9, 3, 8} {
		tickets = append(tickets, l.enqueue(rank))
	}
	var got [][]int
	for inFlight := wereAdmitted(tickets); len(inFlight) > 0; inFlight = wereAdmitted(tickets) {
		got = append(got, inFlight)
		for range inFlight {
			l.release(true)
		}
	}
	// The first ticket is admitted before the others arrive; then 2 and 4 in parallel, each step in the
	// order of the tickets.
	want := [][]int{{7}, {2, 1}, {5, 2, 3, 8}, {9}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("admitted ranks of each step (-want +got):\n%s", diff)
	}
}

func TestFailureDoesNotRaiseBound(t *testing.T) {
	l := newLimiter(1, 4)
	tickets := []*ticket{l.enqueue(0), l.enqueue(0), l.enqueue(0)}
	for range tickets {
		if got := wereAdmitted(tickets); len(got) != 1 {
			t.Fatalf("%d tickets are admitted in parallel, want 1", len(got))
		}
		l.release(false)
	}
}

func TestStoppedLimiterRejectsAll(t *testing.T) {
	l := newLimiter(1, 4)
	first, second := l.enqueue(0), l.enqueue(0)
	l.stop()
	if ok := <-first.admitted; !ok {
		t.Error("a ticket that was admitted before the stop was rejected")
	}
	if ok := <-second.admitted; ok {
		t.Error("a waiting ticket was admitted after the stop")
	}
	if l.acquire(t.Context(), 0) {
		t.Error("a ticket was admitted after the stop")
	}
}

func TestCancelledAcquireFreesItsPlace(t *testing.T) {
	done, cancel := context.WithCancel(t.Context())
	cancel()
	l := newLimiter(1, 1)
	if !l.acquire(t.Context(), 0) {
		t.Fatal("the first acquire failed")
	}
	if l.acquire(done, 0) {
		t.Error("acquire succeeded with a cancelled context")
	}
	next := l.enqueue(1)
	l.release(true)
	if ok := <-next.admitted; !ok {
		t.Error("the cancelled acquire kept its place")
	}
	// Admission and cancellation race here; in both cases the place is free for the next one.
	l.release(true)
	for range 1000 {
		if l.acquire(done, 0) {
			l.release(true)
		}
	}
	if !l.acquire(t.Context(), 0) {
		t.Error("a cancelled acquire kept its place")
	}
}
