package admin

import (
	"encoding/json"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

var fourRanks = &balancing.Ranks{Ports: map[string]balancing.PortRanks{"10.0.0.1:80": {Count: 2}, "10.0.0.2:80": {Count: 2, First: 2}}}

func TestOnePortWithRanksIsAChoice(t *testing.T) {
	b := &adminapi.Backend{Servers: []string{"10.0.0.2:80"}}
	setRanks(b, fourRanks)
	must(t, gangwaytesting.Equal(map[string][]int{"10.0.0.2:80": {2, 3}}, b.Ranks))
	if !hasSeveralServers(b) {
		t.Error("explain would not say how a rank is chosen")
	}
}

func TestTopAddsUpTheRanksOfAllDataPlanes(t *testing.T) {
	reported := []adminapi.Rank{
		{Model: "own/qwen", Pod: "a", Rank: 1, Sequences: 3, Avoided: true}, {Model: "other/qwen", Pod: "a"}, {Model: "own/qwen", Pod: "a", Sequences: 1},
	}
	plane := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == adminapi.RanksPath {
			_ = json.NewEncoder(w).Encode(reported)
		}
	}))
	defer plane.Close()
	nodes := []adminapi.Node{{Pod: "first", Address: "127.0.0.1"}, {Pod: "second", Address: "127.0.0.1"}}
	top := func(settings *balancing.Settings) (traffic adminapi.Traffic) {
		s := serverWithChoice(t, Options{}, settings)
		s.dataPlanePort = plane.Listener.Addr().(*net.TCPAddr).Port
		s.addRanks(t.Context(), &traffic, (*s.gateways.Load())()[0], nodes, "own")
		return traffic
	}
	want := []adminapi.Rank{{Model: "own/qwen", Pod: "a", Sequences: 2}, {Model: "own/qwen", Pod: "a", Rank: 1, Sequences: 6, Avoided: true}}
	must(t, gangwaytesting.Equal(adminapi.Traffic{Ranks: want}, top(&balancing.Settings{Ranks: fourRanks})))

	plane.Close()
	must(t, gangwaytesting.Equal(adminapi.Traffic{}, top(nil)))
	if problems := top(&balancing.Settings{Ranks: fourRanks}).Problems; len(problems) != 2 || !strings.Contains(problems[0], "proxy Pod first are unavailable") {
		t.Errorf("without answers, the problems are %q", problems)
	}
}
