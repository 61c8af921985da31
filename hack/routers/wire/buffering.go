//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strconv"
	"time"
)

// usualForwarding is how long a router usually needs to forward a request. Waiting that long first saves most metrics requests.
const usualForwarding = 3 * time.Millisecond

var bufferedGauge = regexp.MustCompile(`\ngangway_proxy_model_waiting_requests\{.*\} (\d+)`)

// buffered tracks the calls that were sent to Gangway but have not reached an engine.
type buffered struct {
	engines  *engines
	replicas *replicas
	waiting  map[int]*proxied
	released []release
}

// bufferingProxy is the client of a proxy that can buffer requests.
type bufferingProxy struct {
	proxy
	*buffered
}

func (p *bufferingProxy) send(ctx context.Context, call int, prompt []block) ([]int, stream, error) {
	s := p.start(ctx, fmt.Sprintf("%s?%s=%d", chatPath, callParameter, call), prompt)
	p.waiting[call] = s
	select {
	case a := <-p.buffered.engines.arrivals:
		p.receive(a)
	case <-time.After(usualForwarding):
	}
	if p.waiting[call] != nil {
		if err := p.settle(ctx); err != nil {
			return nil, nil, err
		}
	}
	// A call that follows other released calls is reported with them, so that the engines receive all calls in the right order.
	if len(p.released) == 0 || p.released[0].Call != call {
		return nil, s, nil
	}
	engines := p.released[0].Engines
	p.released = p.released[1:]
	return engines, s, nil
}

// collect returns the calls that have reached an engine since collect last ran.
func (b *buffered) collect(ctx context.Context) ([]release, error) {
	err := b.settle(ctx)
	released := append([]release{}, b.released...) // An empty list must not become null.
	b.released = nil
	return released, err
}

func (b *buffered) receive(a arrival) {
	b.waiting[a.call].response = a.response
	delete(b.waiting, a.call)
	b.released = append(b.released, release{a.call, a.engines})
}

// settle returns when every call has either reached an engine or is buffered in an idle router.
func (b *buffered) settle(ctx context.Context) error {
	return await(func() error {
		count, err := b.countInRouter(ctx)
		for len(b.engines.arrivals) > 0 {
			b.receive(<-b.engines.arrivals)
		}
		for call, s := range b.waiting {
			if len(s.seen) > 0 {
				return errors.Join(fmt.Errorf("call %d: %w", call, errNotForwarded), <-s.seen)
			}
		}
		if err == nil && count != len(b.waiting) {
			return fmt.Errorf("%d calls have reached no engine, but the router has buffered %d", len(b.waiting), count)
		}
		return err
	})
}

func (b *buffered) countInRouter(ctx context.Context) (count int, _ error) {
	for _, replica := range b.replicas.setups {
		// A sleeping process does not notice that the simulated clock has moved. Any request makes it run the timers that are due.
		if err := replica.Checks[0].run(ctx); err != nil {
			return 0, err
		}
		if err := b.replicas.awaitIdle(); err != nil {
			return 0, err
		}
		text, err := fetch(ctx, http.MethodGet, replica.Metrics, nil)
		if err != nil {
			return 0, err
		}
		for _, match := range bufferedGauge.FindAllSubmatch(text, -1) {
			n, _ := strconv.Atoi(string(match[1])) // The pattern matches only digits.
			count += n
		}
	}
	return count, nil
}
