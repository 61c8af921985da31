package waiting

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/load/concurrency"
)

// mute is an engine that answers no question.
type mute struct{ questions atomic.Int32 }

func (e *mute) Send(r *http.Request) (*http.Response, error) {
	e.questions.Add(1)
	<-r.Context().Done()
	return nil, r.Context().Err()
}

func portWithFlag(work *load.Backend, address string, flag int) Port {
	return Port{Engine: new(mute), Flag: demand.Size{Slots: flag, Origin: demand.VLLMFlag}, Servers: []*load.Server{work.Server(demand.Main, address)}}
}

func TestARemovedServerIsNoLongerAsked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		work := load.NewBackend()
		sizes, removed, kept := NewSizes(work), portWithFlag(work, "0", 8), portWithFlag(work, "1", 8)
		defer sizes.Keep(nil)
		sizes.Watch([]Port{removed, kept})
		synctest.Wait()
		sizes.Keep([]Port{kept})
		synctest.Wait()
		before := removed.Engine.(*mute).questions.Load()
		time.Sleep(time.Hour)
		if ofRemoved, ofKept := removed.Engine.(*mute).questions.Load(), kept.Engine.(*mute).questions.Load(); ofRemoved != before || ofKept <= before {
			t.Errorf("after %d questions, the removed server has got %d, and the other %d", before, ofRemoved, ofKept)
		}
	})
}

// measuredAtTen is a vLLM of which other data planes have found that it is full with 10 requests.
type measuredAtTen struct {
	*watch
	sizedServer
}

func (measuredAtTen) Inherited() demand.Size { return demand.Size{Slots: 10, Origin: demand.Measured} }

func (measuredAtTen) Send(*http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	fmt.Fprintln(w, "vllm:num_requests_running{} 7")
	return w.Result(), nil
}

func TestANewServerBeginsWithWhatWasMeasuredForItsFlag(t *testing.T) {
	for name, flagOfOther := range map[string]int{"beside another flag": 128, "beside a server that was never full": 256} {
		t.Run(name, func(t *testing.T) {
			work := load.NewBackend()
			sizes, full, added := NewSizes(work), portWithFlag(work, "0", 256), portWithFlag(work, "2", 256)
			defer sizes.Keep(nil)
			sizes.Watch([]Port{full, portWithFlag(work, "1", flagOfOther)})

			w := sizes.watches[full.Engine]
			measured := measuredAtTen{w, sizedServer{w, full.Servers[0]}}
			go concurrency.Watch(t.Context(), measured, concurrency.Watched{Server: measured, Estimate: sizes.siblings.NewEstimate(full.Flag)})
			gangwaytesting.Eventually(t, "the size is inherited", func(context.Context) error {
				return gangwaytesting.Equal(10, sizes.siblings.NewEstimate(full.Flag).Slots())
			})
			sizes.Watch([]Port{added})
			if got := work.SlotsOf(added.Servers[0]); got != 10 {
				t.Errorf("the new server has %d slots, want 10", got)
			}
		})
	}
}
