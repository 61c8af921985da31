package request_test

import (
	"net/http"
	"reflect"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/middlewaretest"
	"github.com/gangway-serving/gangway/proxy/routing"
)

func TestTheOperationFollowsRouteAndPath(t *testing.T) {
	r := middlewaretest.Post("/completions", "")
	req := middlewaretest.New(t, "prefix_rewrite: /v1/chat/").Begin(r)
	want := func(name string) {
		t.Helper()
		if got := req.Operation().Name; got != name {
			t.Errorf("the operation for %s is %q, want %q", req.BackendPath(), got, name)
		}
	}
	want("chat/completions")
	req.SetRoute(middlewaretest.New(t, "prefix_rewrite: /v1/").Route, r)
	want("completions")
	req.SetTarget(http.MethodPost, "/embeddings")
	want("embeddings")
	req.SetTarget(http.MethodPost, "/unknown")
	want("")
}

func TestANewAttemptTakesNothingOfWhatHasHappened(t *testing.T) {
	bed, reserve := middlewaretest.New(t), &routing.Destination{Cluster: "AIService/team/reserve"}
	bed.Table.Clusters[reserve.Cluster] = &routing.Cluster{Name: reserve.Cluster}
	req := bed.Begin(middlewaretest.Chat())
	facts := func() *responsewatch.Call {
		return &responsewatch.Call{Operation: *req.Operation(), Streams: true, Background: true, MaxTokens: 7, BuffersUntilOutput: true, Client: "search"}
	}
	earlier := req.Attempt
	earlier.Call, earlier.Decompress, earlier.Sequences = facts(), true, 3
	want := req.NewAttempt(earlier, reserve)

	earlier.Call.Failure = &inference.Failure{Status: http.StatusInternalServerError}
	earlier.Call.Begun, earlier.Call.Corrected = true, true
	earlier.Pinned, earlier.Preferred = 3, []string{"server"}
	earlier.Key, earlier.Session = 1, 2
	earlier.ProviderHost, earlier.ProviderCalls = "provider.example.com", 2
	earlier.HiddenUsage = usage.HideFinal

	got := req.NewAttempt(earlier, reserve)
	if !reflect.DeepEqual(got, want) {
		t.Errorf("after a failure the new attempt is %+v, want it as before: %+v", got, want)
	}
	if !reflect.DeepEqual(got.Call, facts()) || !got.Decompress || got.Sequences != 3 {
		t.Errorf("the facts about the request have changed: %+v with %+v", got, got.Call)
	}
	if got.Cluster != req.Config.Clusters[reserve.Cluster] {
		t.Error("the new attempt does not go to its own backend")
	}
	if req.Attempt != earlier {
		t.Error("the new attempt has replaced the earlier one before it has a result")
	}
}
