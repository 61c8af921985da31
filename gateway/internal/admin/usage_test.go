package admin

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

const usageOfDecember = "/v1/usage?gateway=demo/llm&from=2026-12-01&to=2026-12-31&by=client"

// serverWithPlanes returns a Server whose Gateway has a data plane for each handler. They are asked in this order.
func serverWithPlanes(t *testing.T, planes ...http.HandlerFunc) *Server {
	return serverWithPlanesFor(t, objectsFile, planes...)
}

func serverWithPlanesFor(t *testing.T, file string, planes ...http.HandlerFunc) *Server {
	var asked atomic.Int32
	all := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		q, err := adminapi.ParseUsageQuery(r.URL.Query())
		if q.Gateway != "demo/llm" || r.URL.Path != adminapi.KeyUsePath && (err != nil || !q.ByClient || q.ByModel) {
			t.Errorf("a data plane is asked for %s: %v", r.URL, err)
		}
		planes[asked.Add(1)-1](w, r)
	}))
	t.Cleanup(all.Close)
	live := &kubetest.Cache{}
	for i := range planes {
		meta := metav1.ObjectMeta{Namespace: "demo", Name: fmt.Sprint("plane-", i), Labels: map[string]string{gatewayv1.GatewayNameLabelKey: "llm"}}
		live.Put(&corev1.Pod{ObjectMeta: meta, Status: corev1.PodStatus{PodIP: "127.0.0.1"}},
			&coordinationv1.Lease{ObjectMeta: meta, Spec: coordinationv1.LeaseSpec{RenewTime: new(metav1.NowMicro())}})
	}
	s := newServer(t, Options{Live: live}, file)
	s.dataPlanePort = all.Listener.Addr().(*net.TCPAddr).Port
	return s
}

func TestUsageOfSeveralDataPlanes(t *testing.T) {
	answer := func(stored bool, cost string, day int) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			if stored {
				w.Header().Set(adminapi.StoredHeader, "true")
			}
			fmt.Fprintf(w, `{"rows": [{"client": "alice", "requests": 1, "cost": %q}], "stored": %t, "since": "2026-12-%02dT00:00:00Z"}`, cost, stored, day)
		}
	}
	own, stored := answer(false, "0.1", 2), answer(true, "7", 3)
	down := func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, "usage cannot be read from Valkey", http.StatusServiceUnavailable)
	}
	endless := func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, strings.Repeat(" ", maxOwnCounts+1))
	}
	const unavailable = "the usage from proxy Pod plane-0 is unavailable: it responded with status 404: 404 page not found"
	for name, test := range map[string]struct {
		planes []http.HandlerFunc
		want   string
	}{
		"own counts add up":              {[]http.HandlerFunc{own, answer(false, "0.2", 1)}, "2 requests for 0.3, stored false, since day 1 []"},
		"a store counts once":            {[]http.HandlerFunc{stored, stored}, "1 requests for 7, stored true, since day 3 []"},
		"a rollout to a store":           {[]http.HandlerFunc{own, stored}, "1 requests for 7, stored true, since day 3 []"},
		"a failing Pod with a store":     {[]http.HandlerFunc{http.NotFound, stored}, "1 requests for 7, stored true, since day 3 []"},
		"a failing Pod without a store":  {[]http.HandlerFunc{http.NotFound, own}, "1 requests for 0.1, stored false, since day 2 [" + unavailable + "]"},
		"only a failing Pod":             {[]http.HandlerFunc{http.NotFound}, "503 " + unavailable},
		"a store that is down":           {[]http.HandlerFunc{own, down}, "503 usage cannot be read from Valkey"},
		"more than a control plane adds": {[]http.HandlerFunc{endless}, "422 read the usage from proxy Pod plane-0: the usage data is larger than 32 MiB"},
		"no data plane":                  {nil, "503 usage is read through proxy Pods, and none is running"},
	} {
		var body struct {
			adminapi.Usage
			Error string
		}
		w := call(serverWithPlanes(t, test.planes...), usageOfDecember)
		must(t, json.Unmarshal(w.Body.Bytes(), &body))
		got := fmt.Sprint(w.Code, " ", body.Error)
		if len(body.Rows) == 1 {
			got = fmt.Sprintf("%d requests for %s, stored %t, since day %d %v", body.Rows[0].Requests, body.Rows[0].Cost, body.Stored, body.Since.Day(), body.Problems)
		}
		if !strings.HasPrefix(got, test.want) {
			t.Errorf("%s: got %s, want %s", name, got, test.want)
		}
	}
}

func TestTheUsersOfSeveralDataPlanesAddUp(t *testing.T) {
	own := func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.FormValue("by"), adminapi.ByUser) {
			fmt.Fprint(w, `{"rows":[{"client":"research","user":"alice","requests":1}]}`)
		}
	}
	got := call(serverWithPlanes(t, slices.Repeat([]http.HandlerFunc{own}, 2)...), usageOfDecember+",user").Body.String()
	if want := `"user":"alice","requests":2,`; !strings.Contains(got, want) {
		t.Errorf("got %s, want %s", got, want)
	}
}
