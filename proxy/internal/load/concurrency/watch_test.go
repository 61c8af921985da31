package concurrency

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

const fullAtFive = "vllm:num_requests_running{} 5\nvllm:num_requests_waiting{} 9\nvllm:kv_cache_usage_perc{} 1\n"

// stub answers at one path.
type stub struct {
	mu            sync.Mutex
	path, body    string
	hasDemand     bool
	inherited     demand.Size
	asked         int
	slots, window int
	gauges        load.Gauges
	progress      load.Progress
	fullWindows   chan struct{}
	size          demand.Size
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

func (s *stub) Inherited() (size demand.Size) {
	s.locked(func() { size = s.inherited })
	return size
}

func (s *stub) FullWindows() <-chan struct{} { return s.fullWindows }

func (s *stub) NoteReading(g load.Gauges) (progress load.Progress) {
	s.locked(func() { s.gauges, progress = g, s.progress })
	return progress
}

func (s *stub) SetWindow(size int) { s.locked(func() { s.window = size }) }

func (s *stub) Resize(slots int, size demand.Size) {
	s.locked(func() { s.slots, s.size = slots, size })
}

func (s *stub) expectAfter(t *testing.T, d time.Duration, size demand.Size) {
	t.Helper()
	time.Sleep(d)
	s.locked(func() {
		if s.slots != size.Slots || s.size != size {
			t.Errorf("%d slots and the size %+v, want %+v", s.slots, s.size, size)
		}
	})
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
				go Watch(t.Context(), s, Watched{Server: s, Estimate: Siblings{}.NewEstimate(tc.flag)})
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
		s := &stub{inherited: measured(10), path: "/metrics", body: "vllm:num_requests_running{} 7\nvllm:kv_cache_usage_perc{} 0.7\n"}
		go Watch(t.Context(), s, Watched{Server: s, Estimate: Siblings{}.NewEstimate(flag64)})
		s.expectAfter(t, time.Minute, measured(10))
		s.locked(func() { s.body = "vllm:num_requests_running{} 7\nvllm:kv_cache_usage_perc{} 0.35\n" })
		s.expectAfter(t, time.Minute, measured(20))
	})
}

func TestAnInheritedSizeEndsWithoutTraffic(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &stub{inherited: measured(10), path: "/metrics", body: "vllm:num_requests_running{} 0\n"}
		go Watch(t.Context(), s, Watched{Server: s, Estimate: Siblings{}.NewEstimate(flag64)})
		s.expectAfter(t, 30*time.Second, measured(10))
		s.locked(func() { s.inherited = demand.Size{} })
		s.expectAfter(t, 35*time.Second, flag64)
	})
}

func TestAMeasuredSizeOutlastsOnlyAShortLossOfTheSignal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &stub{hasDemand: true, path: "/metrics", body: fullAtFive}
		go Watch(t.Context(), s, Watched{Server: s, Estimate: Siblings{}.NewEstimate(flag64)})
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
				s := &stub{hasDemand: true, path: "/metrics", body: fullAtFive}
				go Watch(t.Context(), s, Watched{Server: s, Estimate: Siblings{}.NewEstimate(flag64)})
				s.expectAfter(t, 12*time.Second, measured(5))
				s.locked(func() { s.fail = fail })
				s.expectAfter(t, 10*time.Minute, measured(5))
			})
		})
	}
}
