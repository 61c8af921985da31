// Package modelcatalog caches the model lists of engines. The proxy builds its response to GET /v1/models from them, and checks
// whether an engine serves a name.
package modelcatalog

import (
	"context"
	"maps"
	"net/http"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
)

const (
	// refreshInterval is the minimum time between two fetches of a backend's model list.
	refreshInterval = 10 * time.Second
	// maxFetchWait is how long Refresh makes a client wait for a fetch. The fetch then continues in the background
	// until fetchTimeout.
	maxFetchWait = 500 * time.Millisecond
	fetchTimeout = 5 * time.Second
	// maxFetches is the maximum number of backends that are queried concurrently.
	maxFetches  = 64
	maxListSize = 1 << 20
)

// Catalog caches the model lists of engines. It persists across configurations, so a model that is scaled to zero keeps
// the entry that its engine last listed for it.
type Catalog struct {
	// fetches is a semaphore with one element for each in-flight request to an engine.
	fetches chan struct{}

	mu sync.Mutex
	// lists holds a separate list for each backend, so that an engine can describe only the models that are routed to
	// it.
	lists map[string]*engineList
}

// engineList is the most recent model list that a backend has returned, with the state of its latest fetch.
type engineList struct {
	cards      map[string]Card
	isFetching bool
	fetched    time.Time
	// awaited is closed when the latest fetch has ended, or has run for maxFetchWait.
	awaited <-chan struct{}
	// ended is closed when the latest fetch has ended.
	ended <-chan struct{}
}

// NewCatalog returns an empty Catalog. It queries engines only when a request needs their lists.
func NewCatalog() *Catalog {
	return &Catalog{fetches: make(chan struct{}, maxFetches), lists: map[string]*engineList{}}
}

// Configure drops the lists of backends that no longer exist in the new configuration.
func (c *Catalog) Configure(config *request.Config) {
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.lists, func(backend string, _ *engineList) bool { return !config.IsEngine(backend) })
}

// Card returns a model's card from the first backend that lists the model with a card, or nil.
func (c *Catalog) Card(backends []string, model string) Card {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, backend := range backends {
		if list := c.lists[backend]; list != nil && list.cards[model] != nil {
			return list.cards[model]
		}
	}
	return nil
}

// ListsAny reports whether any of the backends lists any of the names. If no backend does and some backend has never
// returned a list, isCertain is false. ListsAny waits for the engines only if the cached lists contain none of the
// names. It then waits longer than maxFetchWait if necessary, because the request would fail without the result.
func (c *Catalog) ListsAny(req *request.Request, backends, names []string) (isListed, isCertain bool) {
	pending := c.startFetches(req.Config, backends)
	isListed, isCertain = c.remembersAny(backends, names)
	if isListed {
		return isListed, isCertain
	}
	for _, list := range pending {
		select {
		case <-list.ended:
		case <-req.Context.Done():
		}
	}
	return c.remembersAny(backends, names)
}

func (c *Catalog) remembersAny(backends, names []string) (isListed, isCertain bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	isCertain = true
	for _, backend := range backends {
		list := c.lists[backend]
		if list == nil || list.cards == nil {
			isCertain = false
			continue
		}
		for _, name := range names {
			if _, has := list.cards[name]; has {
				return true, true
			}
		}
	}
	return false, isCertain
}

// Refresh fetches the outdated model lists of the backends that have a ready server. It returns after maxFetchWait at
// the latest.
func (c *Catalog) Refresh(config *request.Config, backends []string) {
	for _, list := range c.startFetches(config, backends) {
		<-list.awaited
	}
}

func (c *Catalog) startFetches(config *request.Config, backends []string) (pending []engineList) {
	for _, backend := range backends {
		if config.IsEngine(backend) && config.HasReadyServer(backend) {
			pending = append(pending, c.startFetch(backend, config.Clusters[backend]))
		}
	}
	return pending
}

// startFetch starts fetching a backend's model list if a fetch is due. It returns a copy of the list's state, so that
// the caller can wait on the latest fetch's channels.
func (c *Catalog) startFetch(backend string, engine *upstream.Cluster) engineList {
	c.mu.Lock()
	defer c.mu.Unlock()
	list := c.lists[backend]
	if list == nil {
		list = &engineList{}
		c.lists[backend] = list
	}
	if list.isFetching || time.Since(list.fetched) < refreshInterval {
		return *list
	}
	patience, endWait := context.WithTimeout(context.Background(), maxFetchWait)
	ended := make(chan struct{})
	list.isFetching, list.awaited, list.ended = true, patience.Done(), ended
	go func() {
		defer close(ended)
		defer endWait()
		cards := c.fetch(engine)
		c.mu.Lock()
		defer c.mu.Unlock()
		list.isFetching, list.fetched = false, time.Now()
		if cards != nil {
			list.cards = cards
		}
	}()
	return *list
}

// fetch requests an engine's model list and returns its cards, or nil if the engine does not return a valid list.
func (c *Catalog) fetch(engine *upstream.Cluster) map[string]Card {
	c.fetches <- struct{}{}
	defer func() { <-c.fetches }()
	ctx, cancel := context.WithTimeout(context.Background(), fetchTimeout)
	defer cancel()
	listRequest, err := http.NewRequestWithContext(ctx, http.MethodGet, "/v1/models", nil) //nolint:gocritic // The transports take nil for no body.
	if err != nil {
		return nil
	}
	response, err := engine.Ask(listRequest, maxListSize)
	if err != nil || response.Status != http.StatusOK {
		return nil
	}
	return parseCards(response.Body)
}
