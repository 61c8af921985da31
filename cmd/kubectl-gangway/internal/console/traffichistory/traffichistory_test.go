package traffichistory

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// run starts a Meter whose measurements take their window, and fail while failure has an error.
func run(t *testing.T, failure *atomic.Pointer[error]) (m *Meter, calls *atomic.Int32) {
	m, calls = &Meter{}, &atomic.Int32{}
	go m.Run(t.Context(), func(ctx context.Context, window time.Duration) ([]adminapi.Traffic, error) {
		n := calls.Add(1)
		if err := failure.Load(); err != nil {
			return nil, *err
		}
		select {
		case <-time.After(window):
		case <-ctx.Done():
		}
		return []adminapi.Traffic{{Models: []adminapi.Model{{Name: fmt.Sprint("ai/model-", n)}}}}, nil
	})
	return m, calls
}

func TestAnHourWithTenTabsKeepsFiveMinutes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, calls := run(t, &atomic.Pointer[error]{})
		for second := range 3600 {
			time.Sleep(time.Second)
			synctest.Wait()
			for range 10 {
				if n := len(m.Read().History); n == 0 || n > int(Span/interval)+1 {
					t.Fatalf("after %d seconds, there are %d samples", second+1, n)
				}
			}
		}
		if n := len(m.Read().History); n < int(Span/interval) || calls.Load() != 1801 {
			t.Errorf("%d samples of %d measurements", n, calls.Load())
		}
		time.Sleep(idleTimeout + interval)
		before := calls.Load()
		time.Sleep(time.Hour)
		if n := calls.Load() - before; n > 0 {
			t.Errorf("%d measurements in an hour without a tab", n)
		}
		m.Read()
		time.Sleep(2 * interval)
		if age := time.Since(m.Read().Latest().Time); age > 2*interval {
			t.Errorf("a new tab gets figures that are %s old", age)
		}
	})
}

func TestAFailureKeepsTheFiguresAndEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var failure atomic.Pointer[error]
		m, _ := run(t, &failure)
		time.Sleep(time.Minute)
		failure.Store(new(errors.New("gone")))
		time.Sleep(time.Minute)
		if r := m.Read(); r.Err == nil || len(r.Latest().Models) != 1 {
			t.Errorf("during the failure: %v, %v", r.Err, r.Latest())
		}
		failure.Store(nil)
		time.Sleep(failurePause + 2*interval)
		if r := m.Read(); r.Err != nil {
			t.Errorf("after the failure: %v", r.Err)
		}
	})
}

func TestAModelOnTwoGateways(t *testing.T) {
	got := ByModel([]adminapi.Traffic{
		{Models: []adminapi.Model{{Name: "ai/qwen", Open: 3, Waiting: 1, RequestsPerSecond: 3, OutputTokensPerSecond: 10, TimeToFirstToken: &adminapi.Latency{Mean: 1, P95: 9}}}},
		{Models: []adminapi.Model{{Name: "ai/qwen", Open: 2, RequestsPerSecond: 1, OutputTokensPerSecond: 5, TimeToFirstToken: &adminapi.Latency{Mean: 5, P95: 6}}, {Name: "web/qwen"}}},
	})
	want := map[string]*adminapi.Model{
		"ai/qwen":  {Name: "ai/qwen", Open: 5, Waiting: 1, RequestsPerSecond: 4, OutputTokensPerSecond: 15, TimeToFirstToken: &adminapi.Latency{Mean: 2, P95: 9}},
		"web/qwen": {Name: "web/qwen"},
	}
	if err := gangwaytesting.Equal(want, got); err != nil {
		t.Error(err)
	}
}
