package upstream

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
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
		queues.Configure(map[string]queue.Backend{"llm": {Queue: settings.Queue, Servers: c.picker, Load: c.load}})
		gangwaytesting.Eventually(t, "the slots", func(context.Context) error { return gangwaytesting.Equal(slots, queues.Usage()["llm"].Slots) })
	}
	expect(3+8, 8, reportsThree, hasFlag)
	expect(3+32, 32, reportsThree, hasFlag)
	removed := clusters["llm"].servers[0].Load
	expect(32, 32, hasFlag)
	if slots := clusters["llm"].load.SlotsOf(removed); slots > 1 {
		t.Errorf("a server that was removed still has %d slots", slots)
	}
}
