package demand

import (
	"encoding/json"
	"math/rand/v2"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func capacity(servers, perServer, reservedPercent int) *Capacity {
	c := &Capacity{PerServer: perServer, ReservedPercent: reservedPercent, ReservedFor: 1}
	for i := range servers {
		c.Servers = append(c.Servers, uint64(i+1))
	}
	return c
}

func TestShare(t *testing.T) {
	for name, tc := range map[string]struct {
		other Claim
		want  int
	}{
		"an idle data plane":       {Claim{}, 32},
		"a few requests":           {Claim{Slots: 4}, 28},
		"a flood":                  {Claim{Slots: 1000}, 16},
		"a lower flood":            {Claim{Priority: -1, Slots: 1000}, 32},
		"many higher requests":     {Claim{Priority: 1, Slots: 20}, 12},
		"a higher flood":           {Claim{Priority: 1, Slots: 1000}, 0},
		"work stuck on a server":   {Claim{Slots: 1000, Server: 1}, 24},
		"work on an unused server": {Claim{Slots: 1000, Server: 9}, 32},
	} {
		advice := BackendAdvice{SlotClaims: [][]Claim{nil, {tc.other}}}
		if share := advice.Share(capacity(4, 8, 0), 0, 0); share.Slots() != tc.want {
			t.Errorf("beside %s: got %+v, want %d slots", name, share, tc.want)
		}
	}
}

func TestTheSharesOfFloodsAddUpToEachServer(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		c := capacity(1+random.IntN(9), 1+random.IntN(9), 0)
		claims := make([][]Claim, 1+random.IntN(min(5, c.Slots())))
		for plane := range claims {
			claims[plane] = []Claim{{Priority: random.IntN(2), Slots: c.Slots() + random.IntN(100)}}
		}
		sums := make([]int, len(c.Servers))
		for plane := range claims {
			advice := BackendAdvice{SlotClaims: claims, Own: plane}
			for server, share := range advice.Share(c, claims[plane][0].Priority, 0).Servers {
				sums[server] += share.Slots
			}
		}
		for _, sum := range sums {
			if sum != c.PerServer {
				t.Fatalf("with %+v and the claims %v, the servers get %v", c, claims, sums)
			}
		}
	}
}

func TestNoDataPlaneStarvesForTheLastSlot(t *testing.T) {
	for plane := range 2 {
		advice := BackendAdvice{SlotClaims: [][]Claim{{{Slots: 9}}, {{Slots: 9}}}, Own: plane}
		for turn := range 4 {
			if share := advice.Share(capacity(1, 1, 0), 0, int64(turn)); share.Slots() != 1 {
				t.Errorf("without a reserve, data plane %d has %+v", plane, share)
			}
			share := advice.Share(capacity(1, 2, 50), 0, int64(turn))
			if hasSlot := share.Unreserved == 1; hasSlot != (turn%2 == plane) {
				t.Errorf("with a reserve, data plane %d has %+v in turn %d", plane, share, turn)
			}
		}
	}
}

func TestClaimsAreBoundedAndLoseNoSlot(t *testing.T) {
	var claims []Claim
	for i := range 1000 {
		claims = append(claims, Claim{Priority: i, Slots: 1}, Claim{Slots: 1, Server: uint64(i + 1)})
	}
	merged, slots := Add([]Load{{Claims: claims}}).Claims, 0
	for _, c := range merged {
		slots += c.Slots
	}
	if len(merged) > 2*maxClaims || slots != len(claims) || merged[0] != (Claim{Priority: 999, Slots: 1}) {
		t.Errorf("got %v", merged)
	}
}

func TestAdviceBesideAPodWithOrWithoutClaims(t *testing.T) {
	for stored, want := range map[string]string{
		// A proxy Pod that has not received the queue yet reports no claims.
		`{"load":{"m":{"requests":[{"open":4,"waiting":2,"finished":1.5},{}]}},"reportsLoad":true}`: `{"others":[6]}`,
		`{"load":{"m":{"requests":[{"open":6},{}],"claims":[{"priority":1,"slots":6}]}}}`:           `{"claims":[[{"priority":1,"slots":6}],null],"own":1,"others":[6]}`,
		`{"load":{"m":{"requests":[{"open":6},{}],"claims":[]}}}`:                                   `{"claims":[[],null],"own":1,"others":[6]}`,
	} {
		var s Stored
		if err := json.Unmarshal([]byte(stored), &s); err != nil {
			t.Fatal(err)
		}
		load := Add([]Load{s.ByModel["m"]})
		s.ByModel["m"] = load
		if n := load.InSequences()[Main].All(); n != 6 {
			t.Errorf("%s has %d sequences", stored, n)
		}
		written, _ := json.Marshal(s)
		advice, _ := json.Marshal(Advise([]Plane{{Name: "other", Report: s.ByModel}, {Name: "silent"}}, "own", "m"))
		if diff := cmp.Diff([]string{stored, want}, []string{string(written), string(advice)}); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}

func TestALowPriorityInheritsNoSlotsThatAHigherOneWaitsFor(t *testing.T) {
	for higher, want := range map[int]int{3: 5, 100: 0} {
		advice := BackendAdvice{SlotClaims: [][]Claim{{{Priority: 2, Slots: 4}}, {{Priority: 1, Slots: higher}}}}
		if share := advice.Share(capacity(1, 8, 0), 0, 0); share.Slots() != want {
			t.Errorf("beside %d higher requests: got %+v, want %d slots", higher, share, want)
		}
	}
}

func TestAnIdleDataPlaneWithdrawsItsClaim(t *testing.T) {
	var s SlotClaimSmoother
	s.Add(1, true)
	before := s.Add(1, true)
	s.Add(0, false)
	if after := s.Add(0, false); before != 1 || after != 0 {
		t.Errorf("it claims %d slots and then %d, want 1 and 0", before, after)
	}
}
