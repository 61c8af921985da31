package middleware_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/middlewaretest"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// trail has the name of a step for each request that enters it, and /name for each response that leaves it.
type trail []string

func (tr *trail) step(name string, kinds middleware.Kind) middleware.Step {
	return middleware.Step{For: kinds, Middleware: middleware.Func(func(_ middleware.Target, next middleware.Handler) middleware.Handler {
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			*tr = append(*tr, name)
			defer func() { *tr = append(*tr, "/"+name) }()
			return next(req, attempt, r)
		}
	})}
}

func (tr *trail) want(t *testing.T, want string) {
	t.Helper()
	if got := strings.Join(*tr, " "); got != want {
		t.Errorf("the trail is %q, want %q", got, want)
	}
}

// handle passes requests through a chain, under the configuration of the first.
func handle(t *testing.T, chain middleware.Chain, requests ...*request.Request) {
	t.Helper()
	handlers := chain.Configure(requests[0].Config, middlewaretest.Respond(http.StatusAccepted, nil, ""))
	for _, req := range requests {
		response, err := handlers.Handle(req, middlewaretest.Chat())
		if err != nil || response.StatusCode != http.StatusAccepted {
			t.Fatalf("got %v and %v, want the response of the end of the chain", response, err)
		}
	}
}

func TestARequestPassesTheLinksOfItsKindInOrder(t *testing.T) {
	bed := middlewaretest.New(t)
	balanced, forHost := bed.Begin(middlewaretest.Chat()), bed.Begin(middlewaretest.Chat())
	forHost.Attempt.RespondForHost = func() (*http.Response, error) { return forHost.ReplyJSON("models"), nil }
	bed.Route = &routing.Route{Response: &routing.Response{Status: http.StatusOK}}
	local := bed.Begin(middlewaretest.Chat())

	for req, want := range map[*request.Request]string{
		balanced: "all forwarded /forwarded /all",
		local:    "all local /local /all",
		forHost:  "all host /host /all",
	} {
		var tr trail
		handle(t, middleware.Chain{
			tr.step("all", middleware.All),
			tr.step("forwarded", middleware.Forwarded),
			tr.step("local", middleware.Local),
			tr.step("host", middleware.ForHost),
		}, req)
		tr.want(t, want)
	}
}

func TestRestHasTheLaterLinksForAnotherBackend(t *testing.T) {
	bed, provider := middlewaretest.New(t), &routing.Cluster{Name: "AIService/team/reserve"}
	bed.Table.Clusters[provider.Name] = provider
	divert := func(target middleware.Target, _ middleware.Handler) middleware.Handler {
		return target.Rest(middleware.Fallback, &routing.Destination{Cluster: provider.Name})
	}
	var later middleware.Target
	observe := func(target middleware.Target, next middleware.Handler) middleware.Handler {
		later = target
		return next
	}
	var tr trail
	handle(t, middleware.Chain{
		tr.step("earlier", middleware.All),
		{Middleware: middleware.Func(divert), For: middleware.All},
		tr.step("fallback", middleware.Fallback),
		tr.step("balanced", middleware.Balanced),
		{Middleware: middleware.Func(observe), For: middleware.Fallback},
	}, bed.Begin(middlewaretest.Chat()))
	tr.want(t, "earlier fallback /fallback /earlier")
	if later.Kind != middleware.Fallback || later.Cluster != provider || later.Route != bed.Route {
		t.Errorf("a later link has the target %+v, want a fallback to the provider on the same route", later)
	}
}

func TestAHandlerIsBuiltOnceForEachTarget(t *testing.T) {
	built := 0
	count := func(_ middleware.Target, next middleware.Handler) middleware.Handler {
		built++
		return next
	}
	one, other := middlewaretest.New(t), middlewaretest.New(t)
	chain := middleware.Chain{{Middleware: middleware.Func(count), For: middleware.All}}
	handle(t, chain, one.Begin(middlewaretest.Chat()), other.Begin(middlewaretest.Chat()), one.Begin(middlewaretest.Chat()))
	if built != 2 {
		t.Errorf("%d handlers were built for two routes", built)
	}
}
