package proxy

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/autoscale"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// withLongAnswers makes requests that are turned away count until the test has ended.
func (b *bed) withLongAnswers() { b.upstream.Load().Of("llm").NoteResponseTime(time.Hour) }

// awaitDemand returns the sequences that the control plane would add up for some data planes, once they are as wanted.
func awaitDemand(t *testing.T, want demand.Requests, planes ...*bed) (got demand.Requests) {
	t.Helper()
	gangwaytesting.Eventually(t, "the reports have the demand", func(context.Context) error {
		reports := make([]demand.Plane, len(planes))
		for i, b := range planes {
			for range 20 { // Small changes take many samples to be reported.
				reports[i].Report = b.upstream.Load().Sample()
			}
		}
		total := demand.Sum(reports, "llm")
		got = total.InSequences()[demand.Main]
		return gangwaytesting.Equal(want, demand.Requests{Open: got.Open, Waiting: got.Waiting, TurnedAway: got.TurnedAway})
	})
	return got
}

func TestAutoscalerSeesWhatQueuesRefuseButNotWhatLimitsDo(t *testing.T) {
	s := addTokenPolicy(queued(countingSnapshot(t), oneMayWait), tokenpolicy.Config{
		OnLimit: tokenpolicy.Reject, Clients: map[string]tokenpolicy.Terms{"bob": {MaxOpenRequests: 1}},
	}, "alice", "bob")
	planes := []*bed{newBed(t, s), newBed(t, s)}
	for _, b := range planes {
		b.withLongAnswers()
		b.occupy(t, asBob)
		b.enqueue(t, 1, "{}", asAlice)
		for i := range 2 {
			b.expectChat(t, http.StatusTooManyRequests, fmt.Sprintf(`{"seed":%d}`, i), asBob)
		}
	}
	expectReplicas := func(want int, seen demand.Requests) {
		t.Helper()
		o := autoscale.Observation{Time: time.Now(), Requests: awaitDemand(t, seen, planes...), Complete: true, Replicas: 1, Serving: 1}
		if d, _ := autoscale.Decide(autoscale.Policy{Min: 1, Max: 16, Target: 2, Delay: time.Minute}, autoscale.Fresh(), o); d.Replicas != want {
			t.Errorf("%d replicas for %+v, want %d", d.Replicas, seen, want)
		}
	}
	expectReplicas(2, demand.Requests{Open: 2, Waiting: 2})

	for retry := range 5 {
		header := fmt.Sprint("X-Stainless-Retry-Count: ", retry)
		planes[0].expectChat(t, http.StatusTooManyRequests, `{"seed":1}`, asAlice, header)
		planes[0].expectChat(t, http.StatusTooManyRequests, `{"seed":2}`, asAlice, header)
		planes[1].expectChat(t, http.StatusTooManyRequests, `{"n":4}`, asAlice, header)
	}
	expectReplicas(5, demand.Requests{Open: 2, Waiting: 2, TurnedAway: 6})
}

func TestRequestsThatWaitInVainAreDemand(t *testing.T) {
	s := queued(countingSnapshot(t))
	b := newBed(t, s)
	b.withLongAnswers()
	b.occupy(t)
	_ = b.enqueue(t, 1, `{"seed":1}`).Close()
	awaitDemand(t, demand.Requests{Open: 1, TurnedAway: 1}, b)

	s.Backends[0].Balancing.Queue.Timeout = time.Millisecond
	b.apply(t, s)
	b.expectChat(t, http.StatusTooManyRequests, `{"seed":2}`)
	awaitDemand(t, demand.Requests{Open: 1, TurnedAway: 2}, b)
}

func TestEachRequestThatFallsBackIsDemandOnce(t *testing.T) {
	start := func(s *ir.Snapshot) *observed {
		s.Backends[0].Model = true
		b := newProviderBed(t, addProvider(t, s, echo))
		b.withLongAnswers()
		return b
	}
	fullQueue := start(queued(countingSnapshot(t), oneMayWait))
	fullQueue.occupy(t)
	fullQueue.enqueue(t, 1, "{}")
	fullEngine := start(snapshot(backend(t, answerWith(http.StatusTooManyRequests, ""))))
	for range 3 {
		wantAnswer(t, fullQueue.startChat(t, providerQuestion), "theirs")
		wantAnswer(t, fullEngine.startChat(t, providerQuestion), "theirs")
	}
	awaitDemand(t, demand.Requests{Open: 1, Waiting: 1, TurnedAway: 3}, fullQueue.bed)
	awaitDemand(t, demand.Requests{TurnedAway: 3}, fullEngine.bed)
}

func TestRetriesAddNoDemandIfTheFallbackRefusesToo(t *testing.T) {
	for _, status := range []int{http.StatusTooManyRequests, http.StatusBadRequest} {
		s := queued(countingSnapshot(t), oneMayWait)
		s.Backends[0].Model = true
		b := newProviderBed(t, addProvider(t, s, answerWith(status, "")))
		b.withLongAnswers()
		b.occupy(t)
		b.enqueue(t, 1, "{}")
		for range 3 {
			wantAnswer(t, b.startChat(t, chatWith(`"seed":1`)), "429 Too")
			wantAnswer(t, b.startChat(t, chatWith(`"seed":2`)), "429 Too")
		}
		awaitDemand(t, demand.Requests{Open: 1, Waiting: 1, TurnedAway: 2}, b.bed)
	}
}

func TestOnlyAnswersOfTheModelShowHowLongARequestTakes(t *testing.T) {
	b := newBed(t, queued(countingSnapshot(t)))
	b.withLongAnswers()
	b.expectChat(t, http.StatusOK, "{}")
	b.expectChat(t, http.StatusUnprocessableEntity, `{"stall":"wrong"}`)
	expectStatus(t, b.begin(t, "80", "GET /health HTTP/1.1\r\nHost: a\r\n\r\n"), http.StatusOK)
	b.occupy(t)
	b.enqueue(t, 1, "{}")
	if got := awaitDemand(t, demand.Requests{Open: 1, Waiting: 1}, b).Seconds; got < 1800 || got > 1900 {
		t.Errorf("requests take %g s, want the mean of an hour and one quick answer", got)
	}
}
