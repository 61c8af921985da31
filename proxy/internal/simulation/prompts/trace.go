package prompts

import (
	"bytes"
	"cmp"
	"encoding/json"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"github.com/gangway-serving/gangway/internal/textfile"
)

// ReadTrace returns the calls in a Mooncake trace file. It treats the trace as the traffic of 8 servers, and scales its
// speed to the given number of servers.
func ReadTrace(t testing.TB, file string, servers int) (calls []Call) {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for lines := json.NewDecoder(bytes.NewReader(textfile.Decode(data))); lines.More(); {
		var c Call
		if err := lines.Decode(&c); err != nil || len(c.Blocks) == 0 {
			t.Fatalf("%s: request %d needs timestamp, output_length and hash_ids: %v", file, len(calls)+1, err)
		}
		c.Millisecond *= 8 / float64(servers)
		calls = append(calls, c)
	}
	if len(calls) == 0 {
		t.Fatalf("%s has no requests", file)
	}
	sortByTime(calls)
	spreadOverTicks(calls, 3000*8/float64(servers))
	return calls
}

// spreadOverTicks delays each call by a random fraction of a tick, and keeps their order. The clock of Mooncake's
// traces ticks every 3 s, so their calls would otherwise arrive in bursts that never happened.
func spreadOverTicks(calls []Call, tick float64) {
	random := rand.New(rand.NewPCG(1, 2))
	times := make([]float64, len(calls))
	for i, c := range calls {
		times[i] = c.Millisecond + tick*random.Float64()
	}
	slices.Sort(times)
	for i := range calls {
		calls[i].Millisecond = times[i]
	}
}

func sortByTime(calls []Call) {
	slices.SortStableFunc(calls, func(a, b Call) int { return cmp.Compare(a.Millisecond, b.Millisecond) })
}
