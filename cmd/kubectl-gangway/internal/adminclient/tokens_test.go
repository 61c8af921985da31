package adminclient

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/cli-runtime/pkg/genericiooptions"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

func TestTokensAreRenewed(t *testing.T) {
	var issued, revoked atomic.Int32
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		switch token := r.Header.Get(adminapi.TokenHeader); {
		case r.Method == http.MethodPost:
			fmt.Fprintf(w, `{"kind": "TokenRequest", "apiVersion": "authentication.k8s.io/v1", "status": {"token": "%d"}}`, issued.Add(1))
		case token == fmt.Sprint(revoked.Load()):
			w.WriteHeader(http.StatusUnauthorized)
			fmt.Fprint(w, `{"error": "refused"}`)
		default:
			fmt.Fprintf(w, `{"items": [%q]}`, token)
		}
	}))
	defer api.Close()
	t.Setenv("KUBECONFIG", os.DevNull)
	o, now := cli.NewOptions(genericiooptions.NewTestIOStreamsDiscard()), clocktesting.NewFakeClock(time.Now())
	o.Clock, o.Config.APIServer = now, &api.URL
	c, err := Connection{namespace: "gangway"}.Connect(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	expect := func(when, want string) {
		t.Helper()
		if tokens, err := List[string](t.Context(), c, "/v1/top", url.Values{}); fmt.Sprint(tokens, err) != want {
			t.Errorf("%s: got %v and %v, want %s", when, tokens, err, want)
		}
	}
	expect("at first", "[1] <nil>")
	now.Step(4 * time.Minute)
	expect("after 4 minutes", "[1] <nil>")
	now.Step(2 * time.Minute)
	expect("after 6 minutes", "[2] <nil>")
	revoked.Store(2)
	expect("with a revoked token", "[] refused")
	expect("after that", "[3] <nil>")
}
