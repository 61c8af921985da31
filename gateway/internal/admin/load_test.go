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
)

func TestTheLoadOfRanksAndDataPlanesAddsUp(t *testing.T) {
	plane := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == adminapi.LoadPath && r.URL.Query().Get("backend") == qwenBackend {
			_ = json.NewEncoder(w).Encode([]adminapi.ServerLoad{{Server: "b", Sequences: 3, Avoided: true}, {Server: "a"}, {Server: "b", Sequences: 1}})
		}
	}))
	defer plane.Close()
	s := serverWithChoice(t, Options{}, nil)
	s.dataPlanePort = plane.Listener.Addr().(*net.TCPAddr).Port
	read := func() adminapi.Backend {
		b := adminapi.Backend{Name: qwenBackend}
		s.addLoad(t.Context(), &b, []adminapi.Node{{Pod: "first", Address: "127.0.0.1"}, {Pod: "second", Address: "127.0.0.1"}})
		return b
	}
	want := adminapi.Backend{Name: qwenBackend, Load: []adminapi.ServerLoad{{Server: "a"}, {Server: "b", Sequences: 8, Avoided: true}}}
	must(t, gangwaytesting.Equal(want, read()))

	plane.Close()
	if problems := read().Problems; len(problems) != 2 || !strings.Contains(problems[0], "proxy Pod first is unavailable") {
		t.Errorf("without answers, the problems are %q", problems)
	}
}

func TestExplainSaysWhyAServerIsEjected(t *testing.T) {
	plane := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_ = json.NewEncoder(w).Encode([]adminapi.ServerLoad{
			{Server: "c", EjectedFor: "lost"}, {Server: "c", EjectedFor: "lost"}, {Server: "a"}, {Server: "b", EjectedFor: "silent"},
		})
	}))
	defer plane.Close()
	s := serverWithChoice(t, Options{}, nil)
	s.dataPlanePort = plane.Listener.Addr().(*net.TCPAddr).Port
	both := []string{"first", "second"}
	want := []adminapi.Ejection{{Server: "b", Reason: "silent", Pods: both}, {Server: "c", Reason: "lost", Pods: both}}
	nodes := []adminapi.Node{{Pod: "first", Address: "127.0.0.1"}, {Pod: "second", Address: "127.0.0.1"}}
	must(t, gangwaytesting.Equal(want, s.readEjections(t.Context(), qwenBackend, nodes)))
}
