package revisionerrors

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"
)

// stream is a part of a model's traffic.
type stream struct {
	client, kind string
	// weight is its share of the requests, relative to the other streams.
	weight int
	// conversations is 0 if each request is a conversation of its own.
	conversations int
	// pinnedTo lists the servers on which affinity keeps its conversations, in turn. Without it, requests go to any server.
	pinnedTo []int
	// flaky is the probability of a failure on any server, and broken the additional probability on a new server.
	flaky, broken float64
}

// rollout has five servers, of which the first newServers are new. A faulty GPU makes server 0 fail every request.
type rollout struct {
	newServers int
	faultyGPU  bool
	streams    []stream
}

// outcome has the number of requests until a verdict, or 0. pooled is the same for the totals alone, as Gangway 0.7.0 judged them.
type outcome struct {
	requests, pooled int
	suspect          string
}

func (r *rollout) run(random *rand.Rand, requests int) (result outcome) {
	tallies, reports, now := make([]Tally, 2), make([]*Evidence, 2), time.Now()
	for i := 1; i <= requests && result.requests == 0; i++ {
		now = now.Add(time.Second / 20)
		proxy := random.IntN(len(tallies))
		tallies[proxy].Follow("a")
		tallies[proxy].Add(r.send(random), now)
		last := reports[proxy]
		reports[proxy] = tallies[proxy].Report(now)
		if reports[proxy] == last {
			continue
		}
		e := Sum("a", reports...)
		if e != nil && result.pooled == 0 && (&Evidence{New: e.New, Old: e.Old}).IsEnough() {
			result.pooled = i
		}
		if e.IsEnough() {
			result.requests = i
			for _, s := range e.Suspects() {
				result.suspect += s.Address
			}
		}
	}
	return result
}

func (r *rollout) draw(random *rand.Rand) *stream {
	var drawn *stream
	total := 0
	for i := range r.streams {
		total += r.streams[i].weight
		if random.IntN(total) < r.streams[i].weight {
			drawn = &r.streams[i]
		}
	}
	return drawn
}

// send makes one request and its retry, and returns what a proxy Pod would observe.
func (r *rollout) send(random *rand.Rand) *Observation {
	s := r.draw(random)
	conversation, server := random.Uint64(), random.IntN(5)
	if s.conversations > 0 {
		conversation %= uint64(s.conversations)
	}
	if len(s.pinnedTo) > 0 {
		server = s.pinnedTo[conversation%uint64(len(s.pinnedTo))]
	}
	isNew := server < r.newServers
	fails := random.Float64() < s.flaky || isNew && random.Float64() < s.broken || server == 0 && r.faultyGPU
	failsAgain := random.Float64() < s.flaky
	o := Observation{Comparison: "a", Client: s.client, Conversation: conversation, Kind: s.kind}
	if isNew {
		o.Servers = []ServerID{{Address: strconv.Itoa(server)}}
	}
	switch {
	case !isNew && fails && failsAgain: // No server serves it, and it has not reached the new version.
	case !isNew && fails:
		o.Old = Counts{1, 1}
	case !isNew:
		o.Old = Counts{1, 0}
	case !fails:
		o.New, o.OnServers = Counts{1, 0}, Counts{1, 0}
	case failsAgain:
		o.Sample = Sample{New: Counts{1, 0}, Old: Counts{1, 0}, FailedOnBoth: 1}
	default:
		o.New, o.Old, o.OnServers = Counts{1, 1}, Counts{1, 0}, Counts{1, 1}
	}
	return &o
}

const rollouts = 200

func (r *rollout) repeat(requests int) (all []outcome) {
	random := rand.New(rand.NewPCG(1, 1))
	for range rollouts {
		all = append(all, r.run(random, requests))
	}
	return all
}

func count(all []outcome, matches func(outcome) bool) int {
	return len(all) - len(slices.DeleteFunc(slices.Clone(all), matches))
}

func isHeld(o outcome) bool { return o.requests > 0 }

var (
	healthy   = stream{client: "app", weight: 4}
	onNewPod  = []int{0}
	onOldPods = []int{1, 2, 3, 4}
)

func TestAnUnreliableUserDoesNotHoldAGoodVersion(t *testing.T) {
	for name, user := range map[string]stream{
		"with its own key":      {client: "user", weight: 1, conversations: 1, pinnedTo: onNewPod, flaky: 0.3},
		"behind the same key":   {client: "app", weight: 1, conversations: 1, pinnedTo: onNewPod, flaky: 0.3},
		"most of the traffic":   {client: "user", weight: 12, conversations: 1, pinnedTo: onNewPod, flaky: 0.3},
		"one failure in ten":    {client: "user", weight: 4, conversations: 1, pinnedTo: onNewPod, flaky: 0.1},
		"most of its requests":  {client: "user", weight: 1, conversations: 1, pinnedTo: onNewPod, flaky: 0.7},
		"in two conversations":  {client: "user", weight: 2, conversations: 2, pinnedTo: onNewPod, flaky: 0.3},
		"in many conversations": {client: "user", weight: 2, conversations: 20, pinnedTo: onNewPod, flaky: 0.3},
		"without any affinity":  {client: "user", weight: 1, flaky: 0.3},
		"all requests invalid":  {client: "user", weight: 1, conversations: 1, pinnedTo: onNewPod, flaky: 1},
		"also on an old server": {client: "user", weight: 2, conversations: 2, pinnedTo: []int{0, 1}, flaky: 0.3},
	} {
		all := (&rollout{newServers: 1, streams: []stream{healthy, user}}).repeat(800)
		held := count(all, isHeld)
		t.Logf("%s: %d of %d rollouts are held, and %d by the totals alone", name, held, rollouts, count(all, func(o outcome) bool { return o.pooled > 0 }))
		if held > rollouts/50 {
			t.Errorf("%s: %d of %d rollouts are held", name, held, rollouts)
		}
	}
}

func TestAConversationThatHasFailedOnAnOldPodNeedsConclusiveEvidence(t *testing.T) {
	for onNew, want := range map[Counts]bool{{16, 7}: false, {16, 12}: true} {
		own := Sample{New: onNew, Old: Counts{23, 1}}
		e := Evidence{New: own.New.plus(Counts{70, 0}), Old: own.Old.plus(Counts{192, 0}), Senders: []Sender{{SenderID{1, 1}, own}}}
		if got := e.IsEnough(); got != want {
			t.Errorf("with %+v on the new version, IsEnough is %t", onNew, got)
		}
	}
}

func TestABadVersionIsHeldAsQuicklyAsByTheTotalsAlone(t *testing.T) {
	for name, streams := range map[string][]stream{
		"every request":               {{client: "app", weight: 1, broken: 1}},
		"every request of one prompt": {{client: "app", weight: 1, conversations: 1, broken: 1}},
		"a tenth":                     {{client: "app", weight: 1, broken: 0.1}},
		"a tenth of one prompt":       {{client: "app", weight: 1, conversations: 1, broken: 0.1}},
		"tool calls":                  {healthy, {client: "agent", kind: "tools", weight: 1, conversations: 1, broken: 1}},
		"one pinned conversation":     {healthy, {client: "agent", weight: 1, conversations: 1, pinnedTo: onNewPod, broken: 1}},
		"three pinned conversations":  {{client: "app", weight: 1, conversations: 15, pinnedTo: []int{0, 1, 2, 3, 4}, broken: 1}},
		"beside invalid requests":     {{client: "app", weight: 4, conversations: 1, broken: 1}, {client: "app", weight: 1, conversations: 1, flaky: 1}},
	} {
		all := (&rollout{newServers: 1, streams: streams}).repeat(2400)
		requests, pooled := 0, 0
		for _, o := range all {
			requests, pooled = requests+o.requests, pooled+o.pooled
		}
		t.Logf("%s: held after %d requests, and by the totals alone after %d", name, requests/rollouts, pooled/rollouts)
		if held := count(all, isHeld); held < rollouts || float64(requests) > 1.05*float64(pooled) {
			t.Errorf("%s: %d of %d rollouts are held, after %d requests instead of %d", name, held, rollouts, requests, pooled)
		}
	}
}

func TestAnUnreliableClientDoesNotHideABadVersion(t *testing.T) {
	victims := []stream{
		{client: "victim", weight: 1, broken: 1},
		{client: "victim", weight: 1, broken: 1, flaky: 0.2},
		{client: "victim", weight: 1, broken: 1, conversations: 1, pinnedTo: onNewPod},
	}
	for name, noisy := range map[string]stream{
		"flaky":                {client: "noisy", weight: 10, flaky: 0.5},
		"flaky on old Pods":    {client: "noisy", weight: 10, conversations: 40, pinnedTo: onOldPods, flaky: 0.5},
		"flaky on the new Pod": {client: "noisy", weight: 10, conversations: 1, pinnedTo: onNewPod, flaky: 0.5},
		"a flood of invalid":   {client: "noisy", weight: 60, flaky: 1},
	} {
		for _, victim := range victims {
			all := (&rollout{newServers: 1, streams: []stream{noisy, victim}}).repeat(12_000)
			if held := count(all, isHeld); held < rollouts {
				t.Errorf("%s, with the victim %+v: only %d of %d rollouts are held", name, victim, held, rollouts)
			}
		}
	}
}

func TestWhoIsBlamed(t *testing.T) {
	tools := stream{client: "agent", kind: "tools", weight: 1, conversations: 1, pinnedTo: onNewPod, broken: 1}
	flaky := stream{client: "user", weight: 1, conversations: 1, pinnedTo: []int{1}, flaky: 0.3}
	for name, tc := range map[string]struct {
		rollout
		suspect string
		// percent is how often the verdict must be right. A new Pod may not have served enough requests by the time of the verdict.
		percent int
	}{
		"a faulty GPU":                       {rollout{3, true, []stream{healthy}}, "0", 95},
		"a faulty GPU beside a flaky user":   {rollout{3, true, []stream{healthy, flaky}}, "0", 90},
		"a faulty GPU in the only new Pod":   {rollout{1, true, []stream{healthy}}, "", 100},
		"a version that fails everything":    {rollout{3, false, []stream{{weight: 1, broken: 1}}}, "", 100},
		"a version that fails a tenth":       {rollout{3, false, []stream{{weight: 1, broken: 0.1}}}, "", 85},
		"tool calls that reach only one Pod": {rollout{3, false, []stream{healthy, tools}}, "", 100},
	} {
		right := count(tc.repeat(2400), func(o outcome) bool { return isHeld(o) && o.suspect == tc.suspect })
		t.Logf("%s: %d of %d verdicts are right", name, right, rollouts)
		if 100*right < tc.percent*rollouts {
			t.Errorf("%s: %d of %d verdicts are right", name, right, rollouts)
		}
	}
}

func TestSuspectsInPairs(t *testing.T) {
	server := func(address string, requests, contradictions int) Server {
		return Server{ServerID{address, address[:1]}, Counts{requests, contradictions}}
	}
	for name, tc := range map[string]struct {
		servers []Server
		want    string
	}{
		"the only new pair": {[]Server{server("d1", 5, 5), server("p1", 5, 5)}, ""},
		"a fixed pair":      {[]Server{server("d1", 5, 5), server("p1", 5, 5), server("d2", 30, 0), server("p2", 30, 0)}, "d1p1"},
		"a prefill server":  {[]Server{server("p1", 6, 6), server("d1", 18, 3), server("d2", 18, 3), server("p2", 30, 0)}, "p1"},
		"a decode server":   {[]Server{server("d1", 6, 6), server("p1", 12, 6), server("d2", 30, 0), server("p2", 24, 0)}, "d1"},
	} {
		got := ""
		for _, s := range (&Evidence{Servers: tc.servers}).Suspects() {
			got += s.Address
		}
		if got != tc.want {
			t.Errorf("%s: the suspects are %q, want %q", name, got, tc.want)
		}
	}
}
