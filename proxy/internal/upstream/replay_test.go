package upstream

import (
	"container/list"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var traceFile = flag.String("prompts", "", "a `file` with a trace in the format of Mooncake for BenchmarkReplay")

// A simulated server has this cache, and needs these times for a token.
const (
	cacheBlocks                             = 1000
	prefillMilliseconds, decodeMilliseconds = 0.1, 25
)

// cache drops the blocks that were not used for the longest time, as vLLM does: the end of a prompt first.
type cache struct {
	size   int
	order  list.List
	blocks map[int]*list.Element
}

func newCache(size int) *cache { return &cache{size: size, blocks: map[int]*list.Element{}} }

// use returns how many blocks at the start of a prompt were in the cache.
func (c *cache) use(blocks []int) (hits int) {
	for hits < len(blocks) && c.blocks[blocks[hits]] != nil {
		hits++
	}
	for _, id := range slices.Backward(blocks) {
		if e := c.blocks[id]; e != nil {
			c.order.MoveToFront(e)
		} else {
			c.blocks[id] = c.order.PushFront(id)
		}
	}
	for len(c.blocks) > c.size {
		delete(c.blocks, c.order.Remove(c.order.Back()).(int))
	}
	return hits
}

// replayed has the hits ÷ those of one cache of the total size, and for the busiest server its open requests over time and
// its number of requests ÷ the mean.
type replayed struct{ hits, load, requests float64 }

type running struct {
	*lease
	end float64
}

// stillRunning releases the others.
func stillRunning(open []running, now float64) []running {
	return slices.DeleteFunc(open, func(r running) bool {
		if r.end <= now {
			r.release()
		}
		return r.released
	})
}

func (c call) prefillTime(cached int) float64 {
	return float64((len(c.Blocks)-cached)*blockTokens) * prefillMilliseconds
}

// replay sends each call through one of two data planes.
func replay(t testing.TB, calls []call, servers int, balancer string, chat bool) replayed {
	var addresses []routing.Server
	var caches []*cache
	for i := range servers {
		addresses, caches = append(addresses, routing.Server{Address: fmt.Sprintf("127.0.0.%d:8000", i+1)}), append(caches, newCache(cacheBlocks))
	}
	settings := routing.Cluster{Model: true, Balancing: balancing.Settings{Type: balancer}}
	var (
		planes         = []*Cluster{cluster(settings, nil, addresses...), cluster(settings, nil, addresses...)}
		random         = rand.New(rand.NewPCG(3, 4))
		single         = newCache(servers * cacheBlocks)
		busy, requests = make([]float64, servers), make([]float64, servers)
		open           []running
		text           []byte
		hits, possible int
	)
	for _, c := range calls {
		open = stillRunning(open, c.Millisecond)
		plane := planes[random.IntN(len(planes))]
		request := plane.Attempts()
		if plane.UsesPrompts() {
			text = c.appendBody(text[:0], chat)
			p, err := payload.Scan(text, "")
			if err != nil {
				t.Fatal(err)
			}
			request.Prompt = prefix.Of(new(inference.Of("POST", "/v1/chat/completions")), nil, p)
		}
		l, err := plane.pick(request)
		if err != nil {
			t.Fatal(err)
		}
		i := slices.Index(addresses, l.Server)
		found := caches[i].use(c.Blocks)
		hits, possible = hits+found, possible+single.use(c.Blocks)
		duration := c.prefillTime(found) + float64(c.Output)*decodeMilliseconds
		busy[i] += duration
		requests[i]++
		open = append(open, running{l, c.Millisecond + duration})
	}
	return replayed{float64(hits) / float64(max(possible, 1)), peak(busy), peak(requests)}
}

// peak returns the maximum ÷ the mean.
func peak(values []float64) float64 {
	var sum float64
	for _, v := range values {
		sum += v
	}
	return slices.Max(values) * float64(len(values)) / sum
}

func TestPrefixAwarePickingFindsCachesAndBoundsLoad(t *testing.T) {
	for _, shape := range shapes {
		r := replay(t, generate(shape.user, 4, 300), 4, "", true)
		if r.hits < 0.9 && shape.name != "no sharing" || r.load > 1.25 {
			t.Errorf("%s: %+v", shape.name, r)
		}
	}
}

// BenchmarkReplay reports the worse result of sending the prompts as chats and as plain texts.
func BenchmarkReplay(b *testing.B) {
	for _, servers := range []int{8, 64} {
		forEachTraffic(b, servers, func(b *testing.B, calls []call) {
			reportWorse(b, replay(b, calls, servers, "", true), replay(b, calls, servers, "", false))
			b.ReportMetric(replay(b, calls, servers, balancing.LeastRequest, false).hits, "hits-least-request")
		})
	}
}

func forEachTraffic(b *testing.B, servers int, run func(*testing.B, []call)) {
	if *traceFile != "" {
		b.Run(fmt.Sprint(servers, "/trace"), func(b *testing.B) { run(b, readTrace(b, *traceFile, servers)) })
	}
	for _, shape := range shapes {
		b.Run(fmt.Sprint(servers, "/", shape.name), func(b *testing.B) { run(b, generate(shape.user, servers, 600)) })
	}
}

func reportWorse(b *testing.B, chats, texts replayed) {
	b.ReportMetric(min(chats.hits, texts.hits), "hits")
	b.ReportMetric(max(chats.load, texts.load), "peak-load")
	b.ReportMetric(max(chats.requests, texts.requests), "peak-requests")
	b.ReportMetric(0, "ns/op")
}
