package upstream

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/sizing"
	"github.com/gangway-serving/gangway/proxy/routing"
)

func TestAQueueFollowsTheSizesOfItsServers(t *testing.T) {
	start := func(props string) routing.Server {
		s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, props) }))
		t.Cleanup(s.Close)
		return routing.Server{Address: s.Listener.Addr().String()}
	}
	reportsThree, hasFlag := start(`{"total_slots":3}`), start("")

	var clusters map[string]*Cluster
	t.Cleanup(func() { Clusters(&routing.Table{}, clusters, nil) })
	queues := queue.New(1)
	expect := func(slots, flag int, servers ...routing.Server) {
		t.Helper()
		settings := balancing.Settings{
			Queue:  balancing.Queue{RequestsPerServer: 256, FollowsEngines: true},
			Sizing: &balancing.Sizing{Flags: map[string]demand.Size{hasFlag.Address: {Slots: flag, Origin: demand.VLLMFlag}}},
		}
		clusters = Clusters(&routing.Table{
			Clusters:  map[string]*routing.Cluster{"llm": {Name: "llm", Service: "llm", ConnectTimeout: gangwaytesting.WaitLimit, Balancing: settings}},
			Endpoints: map[string]*routing.Endpoints{"llm": {Servers: servers}},
		}, clusters, nil)
		c := clusters["llm"]
		queues.Configure(map[string]queue.Backend{"llm": {Queue: settings.Queue, Servers: c.QueueServers(), Load: c.load}})
		gangwaytesting.Eventually(t, "the slots", func(context.Context) error { return gangwaytesting.Equal(slots, queues.Usage()["llm"].Slots) })
	}
	expect(3+8, 8, reportsThree, hasFlag)
	expect(3+32, 32, reportsThree, hasFlag)
	removed := clusters["llm"].servers[0].state
	expect(32, 32, hasFlag)
	if removed.sizeWatch != nil {
		t.Error("a server that was removed is still asked")
	}
}

// measuredAtTen is a vLLM of which other data planes have found that it is full with 10 requests.
type measuredAtTen struct {
	*sizeWatch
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
			var clusters map[string]*Cluster
			var servers []routing.Server
			flags := map[string]demand.Size{}
			add := func(flag int) *sizeWatch {
				s := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }))
				t.Cleanup(s.Close)
				address := s.Listener.Addr().String()
				servers, flags[address] = append(servers, routing.Server{Address: address}), demand.Size{Slots: flag, Origin: demand.VLLMFlag}
				settings := balancing.Settings{Sizing: &balancing.Sizing{Flags: flags}}
				clusters = Clusters(&routing.Table{
					Clusters:  map[string]*routing.Cluster{"llm": {Name: "llm", Service: "llm", ConnectTimeout: gangwaytesting.WaitLimit, Balancing: settings}},
					Endpoints: map[string]*routing.Endpoints{"llm": {Servers: servers}},
				}, clusters, nil)
				all := clusters["llm"].servers
				return all[slices.IndexFunc(all, func(s server) bool { return s.Address == address })].state.sizeWatch
			}
			defer func() { Clusters(&routing.Table{}, clusters, nil) }()

			full := add(256)
			add(flagOfOther)
			estimate := clusters["llm"].siblings.NewEstimate(full.flag)
			measured := measuredAtTen{full, sizedServer{full, full.state}}
			go sizing.Watch(t.Context(), measured, sizing.Watched{Server: measured, Estimate: estimate})
			gangwaytesting.Eventually(t, "the size is inherited", func(context.Context) error {
				return gangwaytesting.Equal(10, clusters["llm"].siblings.NewEstimate(full.flag).Slots())
			})
			added := add(256)
			if got, top := added.cluster.load.SlotsOf(added.state.load); got != 10 || top != 10 {
				t.Errorf("the new server has %d slots, and %d for the highest priority, want 10", got, top)
			}
		})
	}
}
