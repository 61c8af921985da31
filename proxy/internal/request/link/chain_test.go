package link_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/request/link"
	"github.com/gangway-serving/gangway/proxy/internal/request/link/linktest"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// trail has the name of a step for each request that enters it, and /name for each response that leaves it.
type trail []string

func (tr *trail) step(name string, kinds link.Kind) link.Step {
	return link.Step{For: kinds, Middleware: link.Func(func(_ link.Target, next link.Handler) link.Handler {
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
func handle(t *testing.T, chain link.Chain, requests ...*request.Request) {
	t.Helper()
	handlers := chain.Configure(requests[0].Config, linktest.Respond(http.StatusAccepted, nil, ""))
	for _, req := range requests {
		response, err := handlers.Handle(req, linktest.Chat())
		if err != nil || response.StatusCode != http.StatusAccepted {
			t.Fatalf("got %v and %v, want the response of the end of the chain", response, err)
		}
	}
}

func TestARequestPassesTheLinksOfItsKindInOrder(t *testing.T) {
	bed := linktest.New(t)
	balanced, forHost := bed.Begin(linktest.Chat()), bed.Begin(linktest.Chat())
	forHost.Attempt.RespondForHost = func() (*http.Response, error) { return forHost.ReplyJSON("models"), nil }
	bed.Route = &routing.Route{Response: &routing.Response{Status: http.StatusOK}}
	local := bed.Begin(linktest.Chat())

	for req, want := range map[*request.Request]string{
		balanced: "all forwarded /forwarded /all",
		local:    "all local /local /all",
		forHost:  "all host /host /all",
	} {
		var tr trail
		handle(t, link.Chain{
			tr.step("all", link.All),
			tr.step("forwarded", link.Forwarded),
			tr.step("local", link.Local),
			tr.step("host", link.ForHost),
		}, req)
		tr.want(t, want)
	}
}

func TestRestHasTheLaterLinksForAnotherBackend(t *testing.T) {
	bed, provider := linktest.New(t), &routing.Cluster{Name: "AIService/team/reserve"}
	bed.Table.Clusters[provider.Name] = provider
	divert := func(target link.Target, _ link.Handler) link.Handler {
		return target.Rest(link.Fallback, &routing.Destination{Cluster: provider.Name})
	}
	var later link.Target
	observe := func(target link.Target, next link.Handler) link.Handler {
		later = target
		return next
	}
	var tr trail
	handle(t, link.Chain{
		tr.step("earlier", link.All),
		{Middleware: link.Func(divert), For: link.All},
		tr.step("fallback", link.Fallback),
		tr.step("balanced", link.Balanced),
		{Middleware: link.Func(observe), For: link.Fallback},
	}, bed.Begin(linktest.Chat()))
	tr.want(t, "earlier fallback /fallback /earlier")
	if later.Kind != link.Fallback || later.Cluster != provider || later.Route != bed.Route {
		t.Errorf("a later link has the target %+v, want a fallback to the provider on the same route", later)
	}
}

func TestAHandlerIsBuiltOnceForEachTarget(t *testing.T) {
	built := 0
	count := func(_ link.Target, next link.Handler) link.Handler {
		built++
		return next
	}
	one, other := linktest.New(t), linktest.New(t)
	chain := link.Chain{{Middleware: link.Func(count), For: link.All}}
	handle(t, chain, one.Begin(linktest.Chat()), other.Begin(linktest.Chat()), one.Begin(linktest.Chat()))
	if built != 2 {
		t.Errorf("%d handlers were built for two routes", built)
	}
}
