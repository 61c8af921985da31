package autoscalingtest

import (
	"flag"
	"math"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/simulation/prompts"
)

var traceFile = flag.String("prompts", "", "a `file` with a trace in the format of Mooncake")

// daily plays a trace in a loop, at its own speed at night and six times as fast at noon.
func daily(calls []prompts.Call) clients {
	var send func(m *model, i int)
	send = func(m *model, i int) {
		if m.now >= m.length {
			return
		}
		c, next := calls[i], (i+1)%len(calls)
		m.send(&request{
			prefill: scale(time.Millisecond, float64(len(c.Blocks)*prompts.BlockTokens)*prompts.PrefillMilliseconds),
			decode:  scale(time.Millisecond, float64(c.Output)*prompts.DecodeMilliseconds),
		})
		speed := 3.5 - 2.5*math.Cos(2*math.Pi*m.now.Hours()/24)
		m.after(scale(time.Millisecond, max(0, calls[next].Millisecond-c.Millisecond)/speed), func() { send(m, next) })
	}
	return func(m *model) { send(m, 0) }
}

func TestADayOfATrace(t *testing.T) {
	if *traceFile == "" {
		t.Skip("it needs a trace: make bench-autoscaling TRACE=FILE.jsonl")
	}
	day := shape{length: 24 * time.Hour, replicas: 2, clients: []clients{daily(prompts.ReadTrace(t, *traceFile, 8))}}
	run := func(name string, r rule) result {
		got := play(t, day, 0, r).result(demand.Main)
		t.Logf("%s: %s", name, got)
		return got
	}
	own, other := run("ModelAutoscaler", modelAutoscaler(targetRequests)), run("HPA", hpa(1))
	if own.hours > other.hours || own.wait > other.wait {
		t.Error("the HPA is better")
	}
	run("Knative", knative())
	// With a smooth metric, an HPA stays up to a tenth above its target.
	run("HPA on the mean of a minute", hpa(60))
	run("ModelAutoscaler with a target that is a tenth higher", modelAutoscaler(targetRequests*11/10))
}
