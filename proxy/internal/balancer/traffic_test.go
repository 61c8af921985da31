package balancer

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/simulation/prompts"
)

// These tests show that the parts of the pick work together. Their servers only compute prompts in turn, and forget nothing.
// make bench-routers judges how good the pick is, on vLLM's real scheduler.

const trafficServers = 4

// prompted is a request with what a data plane reads of it.
type prompted struct {
	prompts.Call
	prompt *prefix.Prompt
}

func read(t *testing.T, calls ...prompts.Call) (all []prompted) {
	var body []byte
	for _, c := range calls {
		body = c.AppendBody(body[:0])
		all = append(all, prompted{c, promptOfBody(t, body)})
	}
	return all
}

// situation says how requests reach the servers. The zero value has streams through two data planes that hear of each other.
type situation struct {
	balancer             string
	planes               int
	isolated, unstreamed bool
	// rate multiplies the rate of the requests.
	rate float64
}

type outcome struct {
	// firstTokens is the sum of the waits, and last is when the last prompt was computed.
	firstTokens, last time.Duration
	// hits counts the blocks that were cached, and possibleHits those that any server had.
	hits, possibleHits float64
	// peakLoad is the time of the open requests at the busiest server ÷ the mean.
	peakLoad float64
}

func milliseconds(n float64) time.Duration { return time.Duration(n * float64(time.Millisecond)) }

func (s situation) send(t *testing.T, requests []prompted) (o outcome) {
	synctest.Test(t, func(t *testing.T) {
		connect := newPlanes
		if s.isolated {
			connect = isolatedPlanes
		}
		planes := connect(t, cmp.Or(s.planes, 2), trafficServers, balancing.Settings{Type: s.balancer})
		start, random, cached := time.Now(), rand.New(rand.NewPCG(1, 2)), map[int][trafficServers]bool{}
		var freeAt, open [trafficServers]time.Duration
		var answers sync.WaitGroup
		for _, r := range requests {
			now, p := milliseconds(r.Millisecond/cmp.Or(s.rate, 1)), planes[random.IntN(len(planes))]
			time.Sleep(now - time.Since(start))
			if s.unstreamed {
				p.output = WithResponse
			}
			c := p.send(r.prompt)
			uncached := o.useCache(cached, c.server, r.Blocks)
			freeAt[c.server] = max(freeAt[c.server], now) + milliseconds(float64(uncached*prompts.BlockTokens)*prompts.PrefillMilliseconds)
			first := freeAt[c.server] - now + milliseconds(prompts.DecodeMilliseconds)
			whole := first + milliseconds(float64(r.Output)*prompts.DecodeMilliseconds)
			o.firstTokens, open[c.server] = o.firstTokens+first, open[c.server]+whole
			if s.unstreamed {
				first = whole
			}
			answers.Go(func() { c.answer(first, whole) })
		}
		answers.Wait()
		time.Sleep(time.Second) // The last notices arrive.
		var all time.Duration
		for _, d := range open {
			all += d
		}
		o.last, o.peakLoad = slices.Max(freeAt[:]), trafficServers*slices.Max(open[:]).Seconds()/all.Seconds()
	})
	return o
}

// useCache returns the number of blocks that a server has to compute.
func (o *outcome) useCache(cached map[int][trafficServers]bool, server int, blocks []int) (uncached int) {
	for _, block := range blocks {
		at, isAnywhere := cached[block]
		if isAnywhere {
			o.possibleHits++
		}
		if at[server] {
			o.hits++
		} else {
			uncached++
		}
		at[server] = true
		cached[block] = at
	}
	return uncached
}

func TestRequestsFindTheirCachesAndTheLoadIsBounded(t *testing.T) {
	for _, shape := range prompts.Shapes {
		requests := read(t, shape.Generate(trafficServers, 300)...)
		for _, s := range []situation{{}, {isolated: true}} {
			o := s.send(t, requests)
			t.Logf("%s, %+v: %.0f of %.0f possible hits, and %.2f of the mean load", shape.Name, s, o.hits, o.possibleHits, o.peakLoad)
			if o.hits < 0.9*o.possibleHits || o.peakLoad > 1.6 {
				t.Fail()
			}
		}
	}
}

func TestFirstTokensComeSoonerThanWithLeastRequest(t *testing.T) {
	requests := read(t, prompts.Chats.Generate(trafficServers, 150)...)
	for _, s := range []situation{{}, {unstreamed: true}, {planes: 1}, {planes: 4}, {isolated: true}, {rate: 0.5}, {rate: 1.7}, {rate: 4}} {
		own := s.send(t, requests)
		other := s
		other.balancer = balancing.LeastRequest
		least := other.send(t, requests)
		ratio, overrun := own.firstTokens.Seconds()/least.firstTokens.Seconds(), own.last.Seconds()/least.last.Seconds()
		t.Logf("%+v: first tokens take %.2f times as long, and all prompts %.2f times", s, ratio, overrun)
		if ratio > 0.8 || overrun > 1.03 {
			t.Fail()
		}
	}
}

// Four servers have 16 conversations of 8,000 tokens. Other clients send two photos of 1 MB a second, which take an engine 0.1 s.
func TestPhotosDoNotScatterConversations(t *testing.T) {
	const conversations, blocks, seconds = 16, 16, 40
	photo := strings.Repeat("QUJD", 1<<18)
	var requests []prompted
	for tick := range seconds * 8 {
		turn := prompts.Call{Millisecond: float64(tick) * 125, Output: 16}
		for block := range blocks {
			turn.Blocks = append(turn.Blocks, 100*(tick%conversations)+block)
		}
		requests = append(requests, read(t, turn)...)
		if tick%4 == 0 {
			body := fmt.Appendf(nil, `{"messages":[{"role":"user","content":[{"type":"image_url","image_url":{"url":"data:image/png;base64,%04d%s"}}]}]}`, tick, photo)
			call := prompts.Call{Millisecond: turn.Millisecond + 60, Output: 16, Blocks: []int{-1 - tick, -1000 - tick}}
			requests = append(requests, prompted{call, promptOfBody(t, body)})
		}
	}
	if o := (situation{}).send(t, requests); o.hits < 0.97*o.possibleHits {
		t.Errorf("%.0f of %.0f blocks were cached", o.hits, o.possibleHits)
	}
}
