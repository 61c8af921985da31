//go:build linux

package main

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/testing/vllmapi"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// engines is the API of all engines. What they answer, and when, comes from the commands.
type engines struct {
	setup       engineSetup
	cacheLabels string
	// arrivals receives the requests that have reached a port.
	arrivals chan arrival
	// scraped wakes awaitScrapes.
	scraped chan struct{}

	mu    sync.Mutex
	stats []stats
	// scrapers has for each port the connections that have read the present stats.
	scrapers []map[string]bool
}

// callParameter is the query parameter that identifies a call. It is set only if the router can reorder requests.
const callParameter = "call"

// arrival is a request at a port. Its response has what is sent to the channel, and ends when that is closed.
type arrival struct {
	call     int
	engines  []int
	response chan<- []byte
}

func newEngines(s engineSetup) *engines {
	e := &engines{setup: s, cacheLabels: formatLabels(s.CacheLabels), arrivals: make(chan arrival, 1), scraped: make(chan struct{}, 1)}
	e.publish(make([]stats, len(s.Ports)*s.Ranks))
	return e
}

func serveEngines(s engineSetup) (*engines, error) {
	e := newEngines(s)
	for port, address := range s.Ports {
		listener, err := net.Listen("tcp", address)
		if err != nil {
			return nil, err
		}
		go func() { _ = http.Serve(listener, e.api(port)) }()
	}
	return e, nil
}

func (e *engines) api(port int) http.Handler {
	mux := vllmapi.New(model)
	mux.HandleFunc("GET /metrics", func(w http.ResponseWriter, r *http.Request) { e.scrape(w, r, port) })
	mux.HandleFunc("POST "+chatPath, func(w http.ResponseWriter, r *http.Request) { e.chat(w, r, port) })
	return mux
}

// chat sends the headers at once, as vLLM does.
func (e *engines) chat(w http.ResponseWriter, r *http.Request, port int) {
	_, _ = io.Copy(io.Discard, r.Body) // The client notices a request that was cut.
	call, _ := strconv.Atoi(r.URL.Query().Get(callParameter))
	var ranks []int
	named := r.Header.Get(balancing.RankHeader)
	for rank := range e.setup.Ranks {
		if named == "" || named == strconv.Itoa(rank) {
			ranks = append(ranks, port*e.setup.Ranks+rank)
		}
	}
	if ranks == nil {
		http.Error(w, fmt.Sprintf("the rank %s is out of range", named), http.StatusBadRequest)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream; charset=utf-8")
	w.(http.Flusher).Flush()
	response := make(chan []byte, 2)
	e.arrivals <- arrival{call, ranks, response}
	for events := range response {
		_, _ = w.Write(events)
		w.(http.Flusher).Flush()
	}
}

func (e *engines) publish(all []stats) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.stats, e.scrapers = all, nil
	for range e.setup.Ports {
		e.scrapers = append(e.scrapers, map[string]bool{})
	}
}

func (e *engines) scrape(w http.ResponseWriter, r *http.Request, port int) {
	e.mu.Lock()
	defer e.mu.Unlock()
	text := formatMetrics(e.stats[port*e.setup.Ranks:][:e.setup.Ranks], e.cacheLabels)
	w.Header().Set("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
	// With its length, the response is complete before it counts as read.
	w.Header().Set("Content-Length", strconv.Itoa(len(text)))
	_, _ = w.Write(text)
	w.(http.Flusher).Flush()
	e.scrapers[port][r.RemoteAddr] = true
	select {
	case e.scraped <- struct{}{}:
	default:
	}
}

// awaitScrapes returns when so many readers have the present stats of each port.
func (e *engines) awaitScrapes(readers int) error {
	timeUp := time.After(patience)
	for !e.areScraped(readers) {
		select {
		case <-e.scraped:
		case <-timeUp:
			return errors.New("the router does not read the metrics of all engines")
		}
	}
	return nil
}

func (e *engines) areScraped(readers int) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, connections := range e.scrapers {
		if len(connections) < readers {
			return false
		}
	}
	return true
}
