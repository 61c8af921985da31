package upstream

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/engines/engine"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/health/quarantine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/http1"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcp"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// fragile is a model whose engines can die, with its data plane and its clients. It runs in a bubble of synctest.
type fragile struct {
	t       *testing.T
	list    *quarantine.List
	running sync.WaitGroup
	// crashesTo is what a crash leaves of a server, and restartTime how long that lasts.
	crashesTo   condition
	restartTime time.Duration
	// leavesEndpoints says that Kubernetes notices a crash before the restart.
	leavesEndpoints bool

	mu      sync.Mutex
	cluster *Cluster
	engines []*fragileEngine
	// questions has each one that was asked, by the body of its request.
	questions map[string]*question
}

type condition int

const (
	works condition = iota
	// failsAll is an API server without its engine, exited accepts no connections, and unreachable answers no packets.
	failsAll
	exited
	unreachable
)

type fragileEngine struct {
	address   string
	condition condition
	isRouted  bool
	// open has the running requests. Closing a channel cuts its request.
	open map[chan struct{}]*question
}

// question is a request as its client sends it, again and again.
type question struct {
	client, text string
	streams      bool
	// takes is the time until its answer is complete, or until it crashes its engine.
	takes   time.Duration
	crashes bool

	// kills has the number of requests that were open at each death that it has caused, and cuts counts the times that it was cut.
	kills []int
	cuts  int
}

// promptTime is that until the first token.
const promptTime = 100 * time.Millisecond

func newFragile(t *testing.T, servers int) *fragile {
	f := &fragile{t: t, list: quarantine.NewList(nil), crashesTo: exited, restartTime: 5 * time.Second, questions: map[string]*question{}}
	for i := range servers {
		f.engines = append(f.engines, &fragileEngine{address: fmt.Sprint(i), isRouted: true, open: map[chan struct{}]*question{}})
	}
	f.route()
	return f
}

// route gives the data plane the servers that are routed. The caller holds the mutex.
func (f *fragile) route() {
	var servers []routing.Server
	for _, e := range f.engines {
		if e.isRouted {
			servers = append(servers, routing.Server{Address: e.address})
		}
	}
	last := f.cluster
	f.cluster = cluster(routing.Cluster{Model: true}, last, servers...)
	for _, s := range f.cluster.servers {
		if last == nil || !last.Serves(s.Address) {
			e := f.engines[slices.IndexFunc(f.engines, func(e *fragileEngine) bool { return e.address == s.Address })]
			s.port.pool = http1.NewPool(func(ctx context.Context) (net.Conn, error) { return f.dial(ctx, e) }, time.Second)
		}
	}
}

func (f *fragile) locked(do func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	do()
}

// after does something later, with the mutex.
func (f *fragile) after(wait time.Duration, do func()) {
	f.running.Go(func() {
		time.Sleep(wait)
		f.locked(do)
	})
}

// put cuts the open requests of an engine, and leaves it in a condition. The caller holds the mutex.
func (e *fragileEngine) put(c condition) {
	for cut, q := range e.open {
		q.cuts++
		close(cut)
	}
	clear(e.open)
	e.condition = c
}

// kill ends an engine, which is then restarted. The caller holds the mutex.
func (f *fragile) kill(e *fragileEngine, to condition) {
	e.put(to)
	if f.leavesEndpoints {
		f.after(2*time.Second, func() { e.isRouted = false; f.route() })
	}
	f.after(f.restartTime, func() { e.condition, e.isRouted = works, true; f.route() })
}

func (f *fragile) dial(ctx context.Context, e *fragileEngine) (net.Conn, error) {
	time.Sleep(time.Millisecond)
	var now condition
	f.locked(func() { now = e.condition })
	switch now {
	case exited:
		return nil, &tcp.ConnectError{Err: syscall.ECONNREFUSED}
	case unreachable:
		select {
		case <-ctx.Done():
		case <-time.After(5 * time.Second):
		}
		return nil, &tcp.ConnectError{Err: os.ErrDeadlineExceeded}
	}
	near, far := net.Pipe()
	go f.serve(e, far)
	return near, nil
}

// serve answers one request. Like a server that somebody has written for one model, it has no path for its health.
func (f *fragile) serve(e *fragileEngine, conn net.Conn) {
	defer conn.Close()
	r, err := http.ReadRequest(bufio.NewReader(conn))
	if err != nil {
		return
	}
	text, _ := io.ReadAll(r.Body)
	write := func(text string) { _, _ = io.WriteString(conn, text) } // The data plane may have left.
	var q *question
	var now condition
	cut := make(chan struct{})
	f.locked(func() {
		q, now = f.questions[string(text)], e.condition
		if q != nil && now == works {
			e.open[cut] = q
		}
	})
	switch {
	case now == failsAll:
		write("HTTP/1.1 500 Error\r\nContent-Length: 0\r\n\r\n")
	case now != works:
	case q == nil:
		write("HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n")
	default:
		f.generate(e, q, cut, write)
	}
}

func (f *fragile) generate(e *fragileEngine, q *question, cut chan struct{}, write func(string)) {
	const token = "data: {\"choices\":[{\"text\":\"a\"}]}\n\n"
	var first <-chan time.Time
	if q.streams {
		write("HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n")
		first = time.After(promptTime)
	}
	for end, isOpen := time.After(q.takes), true; isOpen; {
		select {
		case <-cut:
			return
		case <-first:
			write(fmt.Sprintf("%x\r\n%s\r\n", len(token), token))
		case <-end:
			isOpen = false
		}
	}
	isComplete := false
	f.locked(func() {
		switch {
		case e.open[cut] == nil:
		case q.crashes:
			q.kills = append(q.kills, len(e.open))
			f.kill(e, f.crashesTo)
		default:
			delete(e.open, cut)
			isComplete = true
		}
	})
	if isComplete && q.streams {
		write("0\r\n\r\n")
	} else if isComplete {
		write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}")
	}
}

var errFailed = errors.New("the request has failed")

// send sends a question once, and returns nil for a whole answer.
func (f *fragile) send(q *question) error {
	text := q.client + ": " + q.text
	content, err := body.FromBytes([]byte(text), &body.Budget{Each: 1 << 10, Total: 1 << 10})
	if err != nil {
		return err
	}
	defer content.Close()
	r, err := http.NewRequestWithContext(f.t.Context(), http.MethodPost, "/v1/completions", content)
	if err != nil {
		return err
	}
	r.ContentLength = int64(len(text))
	var c *Cluster
	f.locked(func() { c, f.questions[text] = f.cluster, q })
	call := &engine.Call{
		Operation: inference.Of(r.Method, r.URL.Path), Streams: q.streams, Client: q.client,
		Quarantine: f.list.Track(quarantine.Identity{Client: q.client}, content),
	}
	response, err := new(Delivery).Send(c, Request{Operation: &call.Operation, Call: call}, r)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if _, err := io.ReadAll(response.Body); err != nil || response.StatusCode != http.StatusOK || call.Failure != nil {
		return errFailed
	}
	return nil
}

// insist sends a question from some time on, until it is answered or refused. Its pauses begin as those of an SDK.
func (f *fragile) insist(q *question, from time.Duration, random *rand.Rand) (result *error) {
	result = new(error)
	jitter := time.Duration(random.Int64N(int64(125 * time.Millisecond)))
	f.running.Go(func() {
		time.Sleep(from)
		for tries := range 100 {
			*result = f.send(q)
			if *result == nil || errors.Is(*result, quarantine.ErrRefused) {
				return
			}
			time.Sleep((500*time.Millisecond - jitter) << min(tries, 4))
		}
	})
	return result
}

// expectNoTrace is for the end of a test. A question that no longer crashes anything must run at once, after the quarantine.
func (f *fragile) expectNoTrace() {
	f.t.Helper()
	f.running.Wait()
	time.Sleep(quarantine.Duration)
	for _, s := range f.cluster.servers {
		if calls, trials := s.port.log.Open(); calls != 0 || trials != 0 {
			f.t.Errorf("server %s still has %d calls and %d trials", s.Address, calls, trials)
		}
	}
	var questions []question
	for _, q := range f.questions {
		questions = append(questions, question{client: q.client, text: q.text, takes: time.Second})
	}
	for _, q := range questions {
		f.running.Go(func() {
			start := time.Now()
			if err := f.send(&q); err != nil || time.Since(start) >= q.takes+health.TrialInterval {
				f.t.Errorf("long after the trouble, %q takes %s and gives the error %v", q.text, time.Since(start), err)
			}
		})
	}
	f.running.Wait()
}
