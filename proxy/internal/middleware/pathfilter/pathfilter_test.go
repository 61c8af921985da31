package pathfilter

import (
	"net/http"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/middlewaretest"
)

func TestClosedPaths(t *testing.T) {
	for name, c := range map[string]struct {
		path, route           string
		rules                 routerules.Rules
		isService, wantClosed bool
	}{
		"inference":        {path: "/v1/completions"},
		"operator path":    {path: "/sleep", wantClosed: true},
		"opened path":      {path: "/sleep", rules: routerules.Rules{Open: inference.OperatorPath(http.MethodPost, "/sleep")}},
		"all paths opened": {path: "/sleep", rules: routerules.Rules{Open: routerules.AllPaths}},
		"no model":         {path: "/sleep", isService: true},
		"unlisted path":    {path: "/v1/completions", rules: routerules.Rules{Unlisted: true}, wantClosed: true},
		"rewritten path":   {path: "/", route: "prefix_rewrite: /sleep", wantClosed: true},
	} {
		t.Run(name, func(t *testing.T) {
			bed := middlewaretest.New(t, c.route)
			bed.AddRules(c.rules)
			bed.Cluster.Model = !c.isService
			got := bed.Send(Middleware, middlewaretest.Post(c.path, "{}"))
			if c.wantClosed {
				got.WantRefusal(t, http.StatusNotFound, "path_closed")
			} else {
				got.Forwarded(t)
			}
		})
	}
}

func TestTransferParamsAreRemovedWhereTheRouteSaysSo(t *testing.T) {
	const text = `{"prompt":"hi","kv_transfer_params":{}}`
	for remove, want := range map[bool]string{false: text, true: `{"prompt":"hi"}`} {
		bed := middlewaretest.New(t)
		bed.AddRules(routerules.Rules{RemoveTransferParams: remove})
		sent := bed.Send(Middleware, middlewaretest.Post("/v1/completions", text)).Forwarded(t)
		// A member is removed by overwriting it with spaces.
		if strings.ReplaceAll(sent.Body, " ", "") != want {
			t.Errorf("remove=%t: the server gets %s, want %s", remove, sent.Body, want)
		}
	}
}

func TestABodyThatCouldHideTransferParamsIsRefused(t *testing.T) {
	bed := middlewaretest.New(t)
	bed.AddRules(routerules.Rules{RemoveTransferParams: true})
	bed.Send(Middleware, middlewaretest.Post("/v1/completions", "no JSON")).WantRefusal(t, http.StatusBadRequest, "unreadable_body")
}
