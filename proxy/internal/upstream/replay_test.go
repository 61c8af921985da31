package upstream

import (
	"cmp"
	"flag"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/testing/prompts"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

var traceFile = flag.String("prompts", "", "a `file` with a trace in the format of Mooncake, for the benchmarks")

// outcome sums up a replay.
type outcome struct {
	// firstToken is the mean time to the first token and tail its 95th percentile. seconds is the mean time of a request.
	firstToken, tail, seconds float64
	// hits counts cached tokens, and tokens the output of the requests that have ended when the last one is sent.
	hits, tokens float64
	// peakLoad is the open requests of the busiest server over time ÷ the mean.
	peakLoad float64
	// relayed is how many bytes the data planes have told each other.
	relayed float64
	// accuracy is that of the first data plane, and cacheTokens the size that it assumes for a server in the end.
	accuracy    prefix.Accuracy
	cacheTokens int
}

// replay sends each call at its time through any of the data planes, as one client.
func replay(t *testing.T, calls []prompted, s setup) (o outcome) {
	var firstTokens []float64
	busy := map[string]float64{}
	timeOf := func(c prompted) time.Duration {
		return milliseconds((c.Millisecond - calls[0].Millisecond) / cmp.Or(s.rate, 1))
	}
	synctest.Test(t, func(t *testing.T) {
		f, start, random := newFleet(t, s), time.Now(), rand.New(rand.NewPCG(3+s.seed, 4))
		for i, c := range calls {
			time.Sleep(timeOf(c) - time.Since(start))
			p, sent := f.planes[random.IntN(s.planes-s.idlePlanes)], time.Now()
			f.running.Go(func() {
				result := f.serve(p, "", c)
				f.mu.Lock()
				defer f.mu.Unlock()
				if i >= s.warmUp {
					firstTokens = append(firstTokens, result.firstToken.Seconds())
					o.seconds += time.Since(sent).Seconds() / float64(len(calls)-s.warmUp)
				}
				busy[result.server] += result.worked.Seconds()
				o.hits += float64(result.hits)
				if time.Since(start) <= timeOf(calls[len(calls)-1]) {
					o.tokens += float64(c.Output)
				}
			})
			synctest.Wait()
		}
		f.running.Wait()
		sizes, accuracy := f.planes[0].picker.Caches()
		o.cacheTokens, o.accuracy = sizes[0], accuracy
		o.relayed = float64(f.relayed.Load())
	})
	slices.Sort(firstTokens)
	o.firstToken, o.tail = sumOf(firstTokens)/float64(len(firstTokens)), firstTokens[len(firstTokens)*95/100]
	loads := slices.Collect(maps.Values(busy))
	o.peakLoad = slices.Max(loads) * float64(s.servers) / sumOf(loads)
	return o
}

func sumOf(values []float64) (sum float64) {
	for _, v := range values {
		sum += v
	}
	return sum
}

// hitsOfOneCache returns those of a cache that is as large as the caches of all servers together, and at least 1.
func hitsOfOneCache(calls []prompted, s setup) float64 {
	single, hits := prompts.NewCache(s.servers*s.gpus().CacheTokens), 0
	for _, c := range calls {
		hits += single.Use(c.Call)
	}
	return float64(max(1, hits))
}
