package proxy

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// verdict is what the data plane makes of an answer.
type verdict struct {
	// moves says that another server answers the request, and blames that the server is ejected if it goes on like that.
	moves, blames bool
}

var (
	passes         = verdict{}
	moves          = verdict{moves: true}
	blames         = verdict{blames: true}
	movesAndBlames = verdict{moves: true, blames: true}
)

// verdicts hold for each engine and API, streamed or not, unless there is an exception.
var verdicts = map[enginerecordings.Situation]verdict{
	enginerecordings.BadRequest: passes,
	enginerecordings.LongPrompt: passes,
	enginerecordings.FullQueue:  moves,
	enginerecordings.Dead:       movesAndBlames,
	enginerecordings.Stopping:   movesAndBlames,
	enginerecordings.Frozen:     blames, // Only timeouts.firstToken moves a request.
}

// exceptions are for the cells whose names, ENGINE/SITUATION/REQUEST, begin so.
var exceptions = map[string]verdict{
	// It serves requests until its last answer has ended.
	"sglang/stopping/": passes,
	// It does not have this API.
	"vllm-0.10.2/dead/messages":   passes,
	"vllm-0.10.2/frozen/messages": passes,
}

func verdictOf(cell string, situation enginerecordings.Situation) verdict {
	for prefix, v := range exceptions {
		if strings.HasPrefix(cell, prefix) {
			return v
		}
	}
	return verdicts[situation]
}

// TestRecordedFailures gives the data plane what the real engines have answered in TestFailures of e2e/engines.
func TestRecordedFailures(t *testing.T) {
	t.Parallel()
	for _, engine := range []enginerecordings.Engine{enginerecordings.VLLM, enginerecordings.OldVLLM, enginerecordings.SGLang, enginerecordings.LlamaCpp} {
		failures, err := engine.Failures()
		if err != nil || len(failures) == 0 {
			t.Fatalf("%s has no recorded failures: %v", engine, err)
		}
		for situation, answers := range failures {
			for _, request := range enginerecordings.Requests() {
				cell, answer := fmt.Sprintf("%s/%s/%s", engine, situation, request.Name()), answers[request.Name()]
				t.Run(cell, func(t *testing.T) {
					judge := judgeAnswer
					if answer.End == enginerecordings.Hangs {
						t.Parallel()
						judge = judgeSilence
					}
					if got, want := judge(t, request, answer), verdictOf(cell, situation); got != want {
						t.Errorf("got %+v, want %+v", got, want)
					}
				})
			}
		}
	}
}

// newRecordedFleet has two servers, and sends all requests to one of them first. That one gives the answer.
func newRecordedFleet(t *testing.T, answer enginerecordings.Response) *fleet {
	var home atomic.Pointer[replica]
	b := newFleet(t, 2, func(w http.ResponseWriter, c fleetCall) {
		isFirst := home.CompareAndSwap(nil, c.replica)
		if isFirst || home.Load() != c.replica {
			w.Header().Set("Connection", "close")
			streaming(answered)(w, c.Request)
			return
		}
		answer.ServeHTTP(w, c.Request)
	}, func(s *ir.Snapshot) { s.Backends[0].Balancing.Type = balancing.ConsistentHash })
	b.ask(t, "alice", "", streamedChat)
	b.takeReached()
	if answer.End == enginerecordings.Refused {
		home.Load().exit()
	}
	return b
}

func judgeAnswer(t *testing.T, request enginerecordings.Request, answer enginerecordings.Response) verdict {
	b := newRecordedFleet(t, answer)
	r, got := b.ask(t, "alice", request.Path(), request.Body("hello", 1, nil))
	v := verdict{moves: got == answered}
	if isComplete := answer.End == ""; !v.moves && isComplete && (r.StatusCode != answer.Status || got != answer.Body) {
		t.Errorf("the client got status %d and %q, want the answer of the engine", r.StatusCode, got)
	}
	if reached := slices.Compact(b.takeReached()); !v.moves && len(reached) != 1 {
		t.Errorf("the request has reached the servers %v", reached)
	}
	for n, client := range []string{"bob", "alice", "bob"} {
		b.ask(t, client, request.Path(), request.Body(fmt.Sprint("hello ", n), 1, nil))
	}
	v.blames = b.hasEjected(t)
	return v
}

// judgeSilence is for an answer that never ends, so that its client gives up.
func judgeSilence(t *testing.T, request enginerecordings.Request, answer enginerecordings.Response) verdict {
	b := newRecordedFleet(t, answer)
	var v verdict
	err := gangwaytesting.Await(t.Context(), waitLimit, func(ctx context.Context) error {
		if b.hasEjected(t) {
			return nil
		}
		ctx, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		r, err := b.send(ctx, t, "alice", request.Path(), request.Body("hello", 1, nil))
		if err == nil {
			defer r.Body.Close()
			_, err = io.ReadAll(r.Body)
		}
		// The ejection for an earlier request can come just before this one.
		v.moves = v.moves || err == nil && !b.hasEjected(t)
		return errors.New("no server is ejected")
	})
	v.blames = err == nil
	return v
}
