package sizing

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/occupancy"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

var (
	flag64      = demand.Size{Slots: 64, Origin: demand.VLLMFlag}
	vllmDefault = demand.Size{Slots: 256, Origin: demand.VLLMDefault}
)

func measured(slots int) demand.Size { return demand.Size{Slots: slots, Origin: demand.Measured} }

// serve lets some clients use a vLLM behind a queue, whose cache has room for some of them. It returns the slots after each second.
func serve(e *Estimate, seconds, clients, room int) (slots []int) {
	for range seconds {
		sent := min(clients, e.Slots())
		running := min(sent, room)
		e.add(occupancy.Reading{Size: vllmDefault, Running: running, Waiting: sent - running, Cache: float64(running) / float64(room)}, clients > sent)
		slots = append(slots, e.Slots())
	}
	return slots
}

func expect(t *testing.T, e *Estimate, slots int, size demand.Size) {
	t.Helper()
	if e.Slots() != slots || e.Size() != size {
		t.Errorf("%d slots and the size %+v, want %d and %+v", e.Slots(), e.Size(), slots, size)
	}
}

// fullAtTen returns the Estimate after a flood.
func fullAtTen() *Estimate {
	e := NewEstimate(flag64, nil)
	serve(&e, 21, 100, 10)
	return &e
}

func TestAFullEngineHasTheSlotsThatItRuns(t *testing.T) {
	e := NewEstimate(flag64, nil)
	if got, want := serve(&e, 10, 100, 10), []int{64, 64, 32, 16, 10, 11, 11, 11, 10, 11}; !slices.Equal(got, want) {
		t.Errorf("slots %v, want %v", got, want)
	}
	for range 100 {
		serve(&e, 4, 100, 10)
		expect(t, &e, 11, measured(10))
	}
}

func TestSlotsGrowAgainUpToTheFlag(t *testing.T) {
	e := fullAtTen()
	if slots := serve(e, 20, 100, 1000); slots[5] != 64 {
		t.Errorf("slots %v, want 64 after six seconds", slots)
	}
	expect(t, e, 64, flag64)
}

func TestAMeasuredSizeOutlastsACalmTime(t *testing.T) {
	e := fullAtTen()
	serve(e, 600, 7, 10)
	serve(e, 600, 1, 1000)
	serve(e, 600, 0, 10)
	expect(t, e, 10, measured(10))
}

func TestShorterPromptsRaiseTheSizeOfAServerThatIsNotFull(t *testing.T) {
	e := fullAtTen()
	serve(e, 60, 7, 25)
	expect(t, e, 20, measured(20))
}

func TestAShortJamDoesNotReachTheAutoscaler(t *testing.T) {
	e := NewEstimate(flag64, nil)
	serve(&e, 5, 8, 1) // Seven requests wait behind one long prompt.
	expect(t, &e, 1, flag64)
	serve(&e, 15, 8, 1000)
	expect(t, &e, 64, flag64)
}

func TestTheDefaultOfVLLMGrowsToThatOfLargeGPUs(t *testing.T) {
	e := NewEstimate(demand.Size{}, nil)
	serve(&e, 30, 100, 5000)
	expect(t, &e, 256, vllmDefault)
	serve(&e, 30, 5000, 5000)
	expect(t, &e, 1024, measured(1024))
}

func TestANewServerBeginsLikeASiblingWithItsFlag(t *testing.T) {
	expect(t, new(NewEstimate(flag64, fullAtTen())), 10, measured(10))
	other := demand.Size{Slots: 32, Origin: demand.VLLMFlag}
	expect(t, new(NewEstimate(other, fullAtTen())), 32, other)
}

// stub answers at one path.
type stub struct {
	mu         sync.Mutex
	path, body string
	hasDemand  bool
	inherited  int
	asked      int
	estimate   Estimate
	// fail replaces the answer at path, unless it is nil.
	fail func(*http.Request) (*http.Response, error)
}

func (s *stub) locked(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}

func (s *stub) Send(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	var fails bool
	s.locked(func() {
		s.asked++
		fails = s.fail != nil && r.URL.Path == s.path
		if r.URL.Path != s.path {
			w.WriteHeader(http.StatusNotFound)
		}
		fmt.Fprint(w, s.body)
	})
	if fails {
		return s.fail(r)
	}
	return w.Result(), nil
}

func (s *stub) HasDemand() (has bool) {
	s.locked(func() { has = s.hasDemand })
	return has
}

func (s *stub) WantsMore() bool { return false }

func (s *stub) InheritedSlots() int { return s.inherited }

func (s *stub) Resize(e Estimate) { s.locked(func() { s.estimate = e }) }

func (s *stub) expectAfter(t *testing.T, d time.Duration, size demand.Size) {
	t.Helper()
	time.Sleep(d)
	s.locked(func() { expect(t, &s.estimate, size.Slots, size) })
}

func TestWhichSizeCounts(t *testing.T) {
	const twoRanks = "vllm:num_requests_running{engine=\"0\"} 0.0\nvllm:num_requests_running{engine=\"1\"} 0.0\n"
	for name, tc := range map[string]struct {
		flag       demand.Size
		path, body string
		want       demand.Size
	}{
		"a flag before a default": {flag64, "/metrics", twoRanks, flag64},
		"a default for each rank": {demand.Size{}, "/metrics", twoRanks, demand.Size{Slots: 512, Origin: demand.VLLMDefault}},
		"a report before a flag":  {flag64, "/v1/loads", `{"loads":[{"max_running_requests":40}]}`, demand.Size{Slots: 40, Origin: demand.Reported}},
		"a flag without signals":  {flag64, "", "", flag64},
		"nonsense":                {demand.Size{}, "/props", `{"total_slots":-1e99}`, demand.Guess},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := &stub{path: tc.path, body: tc.body}
				go Watch(t.Context(), s, NewEstimate(tc.flag, nil))
				s.expectAfter(t, time.Millisecond, tc.want)
				s.expectAfter(t, 10*time.Minute, tc.want)
				s.locked(func() {
					if s.asked > 50 {
						t.Errorf("an idle server got %d requests in ten minutes", s.asked)
					}
				})
			})
		})
	}
}

func TestANewDataPlaneBeginsWithWhatTheOthersHaveMeasured(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &stub{inherited: 10, path: "/metrics", body: "vllm:num_requests_running{} 7\nvllm:kv_cache_usage_perc{} 0.7\n"}
		go Watch(t.Context(), s, NewEstimate(flag64, nil))
		s.expectAfter(t, time.Minute, measured(10))
		s.locked(func() { s.body = "vllm:num_requests_running{} 7\nvllm:kv_cache_usage_perc{} 0.3\n" })
		s.expectAfter(t, time.Minute, measured(20))
	})
}

func TestAMeasuredSizeOutlastsOnlyAShortLossOfTheSignal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &stub{hasDemand: true, path: "/metrics", body: "vllm:num_requests_running{} 5\nvllm:num_requests_waiting{} 9\n"}
		go Watch(t.Context(), s, NewEstimate(flag64, nil))
		s.expectAfter(t, 12*time.Second, measured(5))
		s.locked(func() { s.path = "" })
		s.expectAfter(t, 30*time.Second, measured(5))
		s.expectAfter(t, time.Minute, flag64)
	})
}

func TestABrokenServerKeepsItsMeasuredSize(t *testing.T) {
	for name, fail := range map[string]func(*http.Request) (*http.Response, error){
		"frozen": func(r *http.Request) (*http.Response, error) {
			<-r.Context().Done()
			return nil, r.Context().Err()
		},
		"status 500": func(*http.Request) (*http.Response, error) {
			return &http.Response{StatusCode: http.StatusInternalServerError, Body: http.NoBody}, nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := &stub{hasDemand: true, path: "/metrics", body: "vllm:num_requests_running{} 5\nvllm:num_requests_waiting{} 9\n"}
				go Watch(t.Context(), s, NewEstimate(flag64, nil))
				s.expectAfter(t, 12*time.Second, measured(5))
				s.locked(func() { s.fail = fail })
				s.expectAfter(t, 10*time.Minute, measured(5))
			})
		})
	}
}
