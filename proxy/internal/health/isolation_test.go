package health

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcpconn"
)

var errRefusedConnection = &tcpconn.ConnectError{Err: syscall.ECONNREFUSED}

// track returns a new try of the request with a text.
func (m *model) track(text string) *requestquarantine.Request {
	content, err := body.FromBytes([]byte(text), &body.Budget{Each: 1 << 10, Total: 1 << 10})
	if err != nil {
		m.t.Fatal(err)
	}
	return new(m.records.Track(requestquarantine.Identity{Client: "alice"}, content))
}

// split returns a function that makes the parts of a list.
func (m *model) split(prompts, parameters string) (newPart func() *requestquarantine.Request) {
	first, err := m.track(prompts+parameters).Split(m.t.Context(), []byte(parameters))
	if err != nil {
		m.t.Fatal(err)
	}
	return func() *requestquarantine.Request { return new(first) }
}

// tracked is a call whose request the quarantine knows.
type tracked struct {
	*Call
	request *requestquarantine.Request
}

// begin waits until a request may begin on one of the servers with these indexes, and takes the first of them.
func (m *model) begin(r *requestquarantine.Request, indexes ...int) (tracked, error) {
	if err := r.Check(m.t.Context()); err != nil {
		return tracked{}, err
	}
	var servers []*Server
	for _, member := range m.members {
		servers = append(servers, member.Server)
	}
	chosen := indexes[0]
	_, err := AwaitIsolation(m.t.Context(), r, func() bool {
		excluded := m.BarredFor(r, servers, false)
		i := slices.IndexFunc(indexes, func(i int) bool { return !slices.Contains(excluded, i) })
		if i >= 0 {
			chosen = indexes[i]
		}
		return i >= 0
	})
	if err != nil {
		return tracked{}, err
	}
	c := new(Call)
	m.mu.Lock()
	defer m.mu.Unlock()
	c.Begin(m.members[chosen], Request{IsolationState: r.IsolationState()}, time.Now())
	c.awaitsEngine = true
	r.Reaches(c.server.InQuarantine(), false)
	return tracked{c, r}, nil
}

// expectBegin is begin for a request that must begin after some time.
func (m *model) expectBegin(wait time.Duration, r *requestquarantine.Request, indexes ...int) tracked {
	m.t.Helper()
	start := time.Now()
	c, err := m.begin(r, indexes...)
	if waited := time.Since(start); err != nil || waited != wait {
		m.t.Fatalf("the request has waited for %s with the error %v, want %s", waited, err, wait)
	}
	return c
}

func (c tracked) asFailure(f requestquarantine.Failure) []requestquarantine.Failure {
	c.server.group.mu.Lock()
	c.End()
	c.server.group.mu.Unlock()
	return c.AsFailure(f, c.request.IsolationState())
}

// cut breaks the connections of calls, whose servers then give an error to each question, or answer if it is nil.
func (m *model) cut(err error, calls ...tracked) {
	for _, c := range calls {
		m.lineOf(c.server).set(func(l *line) { l.err = err })
		c.request.Failed(c.asFailure(requestquarantine.Failure{WasCut: true})...)
		synctest.Wait()
	}
}

// makeSuspects lets the first two servers die with all of the requests open.
func (m *model) makeSuspects(texts ...string) {
	for server := range 2 {
		var calls []tracked
		for _, text := range texts {
			calls = append(calls, m.expectBegin(0, m.track(text), server))
		}
		m.cut(errRefusedConnection, calls...)
	}
}

func TestAServerGetsOneSuspectAtATime(t *testing.T) {
	withModel(t, 4, func(m *model) {
		m.makeSuspects("a", "b", "c", "d", "e")
		a := m.expectBegin(0, m.track("a"), 2, 3)
		if b := m.expectBegin(0, m.track("b"), 2, 3); b.address() != "3" {
			t.Error("two suspects begin on one server")
		}
		m.expectBegin(0, m.track("no suspect"), 2)
		a.Worked()
		m.expectBegin(0, m.track("c"), 2)
		// An answer without a stream does not show its first token.
		m.expectBegin(requestquarantine.IsolationTime, m.track("d"), 2)

		time.Sleep(requestquarantine.Duration)
		m.expectBegin(0, m.track("d"), 2)
		m.expectBegin(0, m.track("e"), 2)
	})
}

func TestASuspectDoesNotWaitForEver(t *testing.T) {
	withModel(t, 3, func(m *model) {
		m.makeSuspects("a", "b")
		r, start := m.track("a"), time.Now()
		isAssigned, err := AwaitIsolation(m.t.Context(), r, func() bool { return false })
		if waited := time.Since(start); isAssigned || err != nil || waited != maxIsolationWait {
			t.Errorf("the suspect has waited for %s with the error %v", waited, err)
		}
		ctx, leave := context.WithCancel(context.Background())
		leave()
		if _, err := AwaitIsolation(ctx, r, func() bool { return false }); !errors.Is(err, context.Canceled) {
			t.Errorf("after its client has left, the suspect has the error %v", err)
		}
	})
}

func TestTheCopiesOfASuspectEndOneServer(t *testing.T) {
	withModel(t, 5, func(m *model) {
		m.makeSuspects("a", "b")
		first := m.expectBegin(0, m.track("a"), 2)
		first.Worked()
		second := m.expectBegin(0, m.track("a"), 3, 4, 2)
		if second.address() != "2" {
			t.Fatalf("a copy has gone to server %s", second.address())
		}
		m.cut(errRefusedConnection, first, second)
		if _, err := m.begin(m.track("a"), 3); !errors.Is(err, requestquarantine.ErrRefused) {
			t.Errorf("after three deaths, the request has the error %v", err)
		}
		m.expectBegin(0, m.track("b"), 3)
		if log := first.server.port.Log; log.open != 0 || len(log.marked) != 0 {
			t.Errorf("the dead server still has %d calls, of which %d are marked", log.open, len(log.marked))
		}
	})
}

func TestTroublesThatNoRequestCausesGiveNoStrike(t *testing.T) {
	for name, trouble := range map[string]func(*model, tracked){
		"a mesh resets the connections":    func(m *model, c tracked) { m.cut(nil, c) },
		"one node after the other is lost": func(m *model, c tracked) { m.cut(os.ErrDeadlineExceeded, c) },
		"a rollout cuts long answers": func(m *model, c tracked) {
			config := m.config
			config.Servers = slices.DeleteFunc(slices.Clone(config.Servers), func(other ConfiguredServer) bool { return other.Server == c.server })
			m.Configure(config)
			m.cut(errRefusedConnection, c)
		},
	} {
		withModel(t, 4, func(m *model) {
			for server := range 4 {
				c, err := m.begin(m.track("a"), server)
				if err != nil || c.request.IsolationState().IsSuspect {
					m.t.Fatalf("%s: the request is a suspect, or has the error %v", name, err)
				}
				trouble(m, c)
			}
		})
	}
}

func TestAListBeginsOnTwoServers(t *testing.T) {
	withModel(t, 6, func(m *model) {
		part := m.split("first", "parameters")
		for _, server := range []int{0, 1, 0, 1} {
			m.expectBegin(0, part(), server)
		}
		m.expectBegin(requestquarantine.IsolationTime, part(), 2)
		m.expectBegin(0, part(), 3)
	})
}

func TestAJobOfListsHasOneTrial(t *testing.T) {
	withModel(t, 6, func(m *model) {
		const answerTime = 7 * time.Millisecond
		part := m.split("first", "parameters")
		time.AfterFunc(answerTime, m.expectBegin(0, part(), 0).request.Succeeded)
		m.expectBegin(0, part(), 1)
		m.expectBegin(answerTime, part(), 2)
		expectList := func(parameters string, wait time.Duration) tracked {
			part := m.split(fmt.Sprint(time.Now()), parameters)
			m.expectBegin(0, part(), 0)
			m.expectBegin(0, part(), 1)
			return m.expectBegin(wait, part(), 2)
		}
		second := expectList("parameters", 0)
		expectList("other parameters", requestquarantine.IsolationTime)
		m.cut(nil, second)
		expectList("parameters", requestquarantine.IsolationTime)
	})
}

func TestAfterAFailureAListBeginsOnOneServer(t *testing.T) {
	withModel(t, 6, func(m *model) {
		part := m.split("list", "")
		failing, other := m.expectBegin(0, part(), 0), m.expectBegin(0, part(), 1)
		time.Sleep(time.Second)
		m.cut(errRefusedConnection, failing)
		other.request.Succeeded() // That says nothing of the prompt that has failed.
		if moved := m.expectBegin(0, failing.request, 2, 1); moved.address() != "1" {
			t.Errorf("the part has moved to server %s", moved.address())
		}
		m.expectBegin(requestquarantine.IsolationTime, part(), 2)

		retry := m.split("list", "")
		m.expectBegin(0, retry(), 3)
		m.expectBegin(requestquarantine.IsolationTime, retry(), 4)
	})
}

func TestAServerThatTakesNoPartIsNoPlaceOfATrial(t *testing.T) {
	withModel(t, 6, func(m *model) {
		part := m.split("list", "")
		rejected := m.expectBegin(0, part(), 0)
		rejected.request.NotTaken(rejected.server.InQuarantine())
		m.expectBegin(0, part(), 1)
		m.expectBegin(0, part(), 2)
		m.expectBegin(requestquarantine.IsolationTime, part(), 3)
	})
}

func TestAListFailsAtItsSecondStrike(t *testing.T) {
	for _, isAlone := range []bool{true, false} {
		withModel(t, 6, func(m *model) {
			part := m.split("list", "")
			calls := []tracked{m.expectBegin(0, part(), 0), m.expectBegin(0, part(), 0), m.expectBegin(0, part(), 1)}
			if !isAlone {
				ask(m, "1")
			}
			m.cut(errRefusedConnection, calls...)
			if _, err := m.begin(part(), 2); err == nil || errors.Is(err, requestquarantine.ErrRefused) != isAlone {
				t.Errorf("alone: %t; the next part has the error %v", isAlone, err)
			}
		})
	}
}

func TestADeathCountsAfterTheListHasEnded(t *testing.T) {
	withModel(t, 6, func(m *model) {
		part := m.split("list", "")
		failing, abandoned := m.expectBegin(0, part(), 0), m.expectBegin(0, part(), 1)
		m.cut(errRefusedConnection, failing)
		abandoned.request.Abandoned(abandoned.asFailure(requestquarantine.Failure{})...)
		for _, err := range []error{errRefusedConnection, nil} { // The server dies, and is back before the retry.
			time.Sleep(time.Second)
			m.lineOf(abandoned.server).set(func(l *line) { l.err = err })
		}
		if err := m.track("list").Check(m.t.Context()); !errors.Is(err, requestquarantine.ErrRefused) {
			t.Errorf("the retry has the error %v", err)
		}
	})
}
