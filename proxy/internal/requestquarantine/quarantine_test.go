package requestquarantine

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// machine is a server whose health a test sets. Its tests run in a bubble of synctest.
type machine struct {
	server Server
	calls  Calls
	open   int
	health Health
	asked  int
}

// call is an open request.
type call struct {
	request *Request
	at      *machine
	number  uint64
}

func request(t *testing.T, l *Records, client, text string) *Request {
	content, err := body.FromBytes([]byte(text), &body.Budget{Each: 1 << 20, Total: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	return new(l.Track(Identity{Client: client}, content))
}

// send opens a request of alice, which must not be refused.
func (m *machine) send(t *testing.T, l *Records, text string) call {
	t.Helper()
	r := request(t, l, "alice", text)
	if err := r.Check(t.Context()); err != nil {
		t.Fatalf("%q is refused", text)
	}
	m.calls.Last++
	m.open++
	return call{r, m, m.calls.Last}
}

func (c call) failure() Failure {
	m := c.at
	f := Failure{Server: &m.server, Call: c.number, Calls: m.calls, WasCut: true, WasShared: m.open > 1, Ask: func() (Health, uint64) {
		m.asked++
		return m.health, m.calls.Last
	}}
	m.open--
	return f
}

// fail ends calls while their servers have a health.
func fail(health Health, calls ...call) {
	for _, c := range calls {
		c.at.health = health
		c.request.Failed(c.failure())
		synctest.Wait()
	}
}

// crash ends a new server with requests open.
func crash(t *testing.T, l *Records, texts ...string) {
	t.Helper()
	m := &machine{}
	var calls []call
	for _, text := range texts {
		calls = append(calls, m.send(t, l, text))
	}
	fail(Gone, calls...)
}

const free, suspect, refused = "free", "a suspect", "refused"

func expect(t *testing.T, l *Records, text, want string) {
	t.Helper()
	got, r := free, request(t, l, "alice", text)
	if err := r.Check(t.Context()); err != nil {
		got = refused
	} else if r.IsolationState().IsSuspect {
		got = suspect
	}
	if got != want {
		t.Errorf("%q is %s, want %s", text, got, want)
	}
}

func TestWhatDeathsMakeOfARequest(t *testing.T) {
	for name, c := range map[string]struct {
		happen func(t *testing.T, l *Records)
		want   string
	}{
		"alone at one":               {func(t *testing.T, l *Records) { crash(t, l, "a") }, free},
		"alone at two":               {func(t *testing.T, l *Records) { crash(t, l, "a"); crash(t, l, "a") }, refused},
		"with its own copies at two": {func(t *testing.T, l *Records) { crash(t, l, "a", "a"); crash(t, l, "a", "a") }, suspect},
		"with another at the first":  {func(t *testing.T, l *Records) { crash(t, l, "b", "a"); crash(t, l, "a") }, suspect},
		"with another at the second": {func(t *testing.T, l *Records) { crash(t, l, "a"); crash(t, l, "a", "b") }, suspect},
		"with another whose client has left": {func(t *testing.T, l *Records) {
			m := &machine{}
			m.send(t, l, "b")
			fail(Gone, m.send(t, l, "a"))
			crash(t, l, "a")
		}, suspect},
		"with others at three": {func(t *testing.T, l *Records) {
			crash(t, l, "a", "b")
			crash(t, l, "a", "c")
			crash(t, l, "a", "d")
		}, refused},
		"a success after two": {func(t *testing.T, l *Records) {
			crash(t, l, "a", "b")
			crash(t, l, "a", "b")
			request(t, l, "alice", "a").Succeeded()
			crash(t, l, "a")
		}, free},
		"copies on all servers of a node": {func(t *testing.T, l *Records) {
			fail(Gone, new(machine).send(t, l, "a"), new(machine).send(t, l, "a"), new(machine).send(t, l, "a"))
		}, suspect},
		"servers that stay healthy": {func(t *testing.T, l *Records) {
			for range 5 {
				fail(Alive, new(machine).send(t, l, "a"))
			}
		}, free},
		"servers that do not answer": {func(t *testing.T, l *Records) {
			for range 5 {
				fail(Unknown, new(machine).send(t, l, "a"))
			}
		}, free},
		"both servers of a pair": {func(t *testing.T, l *Records) {
			prefill, decode := (&machine{health: Gone}).send(t, l, "a"), (&machine{health: Gone}).send(t, l, "a")
			decode.request.Failed(prefill.failure(), decode.failure())
			synctest.Wait()
		}, free},
		"servers that were dead when it came": {func(t *testing.T, l *Records) {
			for i := range 3 {
				m := &machine{}
				fail(Dead, m.send(t, l, fmt.Sprint(i)))
				fail(Dead, m.send(t, l, "a"))
			}
		}, free},
		"one server that was gone and is back": {func(t *testing.T, l *Records) {
			m := &machine{}
			fail(Gone, m.send(t, l, "a"))
			fail(Gone, m.send(t, l, "a"))
		}, refused},
		"one server that has worked since": {func(t *testing.T, l *Records) {
			m := &machine{}
			fail(Dead, m.send(t, l, "b"))
			m.calls = Calls{Last: 2, LastWorked: 2}
			fail(Dead, m.send(t, l, "a"))
			crash(t, l, "a")
		}, refused},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := NewRecords(nil, IsolationTime)
				c.happen(t, l)
				expect(t, l, "a", c.want)
				time.Sleep(Duration + time.Second)
				expect(t, l, "a", free)
				if !l.isEmpty() {
					t.Error("requests still pay for their hash")
				}
			})
		})
	}
}

func TestAQuarantineEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := NewRecords(nil, IsolationTime)
		crash(t, l, "a")
		expect(t, l, "a", free)
		crash(t, l, "a")
		time.Sleep(Duration - time.Second)
		crash(t, l, "b")
		expect(t, l, "a", refused)
		time.Sleep(2 * time.Second)
		expect(t, l, "a", free)
		crash(t, l, "a")
		expect(t, l, "a", free)
	})
}

// The entry Pod of a role replica can fail requests for long after one of its workers has died.
func TestAServerCountsOnceForEachDeath(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, m := NewRecords(nil, IsolationTime), &machine{}
		for i := range 6 {
			fail(Dead, m.send(t, l, "a"))
			time.Sleep(time.Duration(i) * crashDetectionDelay / 2)
		}
		expect(t, l, "a", free)
		m.health = Alive
		fail(Dead, m.send(t, l, "a"))
		expect(t, l, "a", refused)
	})
}

func TestOnlyADeathSoonAfterAnErrorCounts(t *testing.T) {
	for survives, want := range map[time.Duration]string{crashDetectionDelay / 2: refused, crashDetectionDelay: free} {
		synctest.Test(t, func(t *testing.T) {
			l, first, second := NewRecords(nil, IsolationTime), &machine{}, &machine{}
			fail(Alive, first.send(t, l, "a"))
			fail(Alive, second.send(t, l, "a"))
			time.Sleep(survives)
			expect(t, l, "a", free)
			first.health, second.health = Dead, Dead
			expect(t, l, "a", want)
		})
	}
}

func TestAnErrorIsLookedIntoAtTheNextOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := NewRecords(nil, IsolationTime)
		for range 2 {
			time.Sleep(time.Minute)
			c := (&machine{health: Dead}).send(t, l, "a")
			f := c.failure()
			f.WasCut = false
			c.request.Failed(f)
		}
		expect(t, l, "a", refused)
	})
}

func TestAServerGetsOneQuestionForManyFailures(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, m, answers := NewRecords(nil, IsolationTime), &machine{health: Alive}, make(chan struct{})
		for i := range 100 {
			c := m.send(t, l, fmt.Sprint(i))
			f := c.failure()
			ask := f.Ask
			f.Ask = func() (Health, uint64) {
				<-answers
				return ask()
			}
			c.request.Failed(f)
		}
		close(answers)
		synctest.Wait()
		if m.asked == 0 || m.asked > 2 {
			t.Errorf("the server was asked %d times, want once or twice", m.asked)
		}
	})
}

func TestAFloodOfBadRequestsIsBoundedAndFreesNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, m := NewRecords(nil, IsolationTime), &machine{}
		crash(t, l, "a")
		crash(t, l, "a")
		for n := range maxRecords + 100 {
			fail(Alive, m.send(t, l, fmt.Sprint(n)))
		}
		expect(t, l, "a", refused)
		if len(l.records) != maxRecords {
			t.Errorf("there are %d records", len(l.records))
		}
	})
}

// requestAt returns a request of alice to a model, whose backend has the same name.
func requestAt(t *testing.T, l *Records, model, text string) *Request {
	r := request(t, l, "alice", text)
	return new(l.Track(Identity{Client: "alice", Model: model, Backend: model}, r.content))
}

// crashWith ends a new server with a request open.
func crashWith(t *testing.T, r *Request) {
	t.Helper()
	if err := r.Check(t.Context()); err != nil {
		t.Fatal(err)
	}
	fail(Gone, call{r, &machine{calls: Calls{Last: 1}, open: 1}, 1})
}

func TestDisablingTheQuarantineOfABackend(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := NewRecords(nil, IsolationTime)
		expectRefused := func(when, model, text string, want bool) {
			t.Helper()
			if got := requestAt(t, l, model, text).IsRefused(t.Context()); got != want {
				t.Errorf("%s: %q is refused at %s: %t, want %t", when, text, model, got, want)
			}
		}
		openA, openB := requestAt(t, l, "stable", "a"), requestAt(t, l, "stable", "b")
		for range 2 {
			crashWith(t, requestAt(t, l, "stable", "a"))
			crashWith(t, requestAt(t, l, "canary", "b"))
		}
		expectRefused("enabled", "canary", "a", true)
		expectRefused("enabled", "stable", "b", true)

		l.SetDisabled(map[string]bool{"stable": true})
		expectRefused("disabled", "stable", "a", false)
		expectRefused("disabled", "canary", "a", false)
		expectRefused("disabled", "stable", "b", false)
		expectRefused("disabled", "canary", "b", true)
		if openB.IsRefused(t.Context()) {
			t.Error("a request that arrived before the change is refused")
		}
		for range 3 {
			crashWith(t, openA)
			crashWith(t, requestAt(t, l, "stable", "a"))
		}

		l.SetDisabled(nil)
		for range 2 {
			expectRefused("enabled again", "stable", "a", false)
			crashWith(t, requestAt(t, l, "stable", "a"))
		}
		expectRefused("after two new crashes", "stable", "a", true)
	})
}
