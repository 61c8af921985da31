package admin

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/nodes"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

func TestFiltersAndPages(t *testing.T) {
	replicas := []*Server{newServer(t, Options{}, objectsFile), newServer(t, Options{}, objectsFile)}
	for target, want := range map[string]string{
		"routes?":                      "demo/chat demo/typo other/all demo/db",
		"routes?problems=true":         "demo/chat demo/typo",
		"routes?namespace=other":       "other/all",
		"routes?host=chat.example.com": "demo/chat other/all",
		"routes?gateway=second":        "",
		"listeners?gateway=demo/llm":   "broken http https internal tls",
		"listeners?problems=true":      "broken",
		"policies?problems=true":       "demo/younger",
		"backends?problems=true":       "Service/other/b/80",
		"snapshot?name=Listener/":      "443 80 8080",
	} {
		var names []string
		for i, next := 0, ""; i == 0 || next != ""; i++ {
			page := get[struct{ Name string }](t, replicas[i%2], "/v1/"+target+"&limit=2&continue="+next)
			if next = page.Continue; len(page.Items) > 2 || page.Total != len(strings.Fields(want)) {
				t.Errorf("%s: the page is %v", target, page)
			}
			for _, item := range page.Items {
				names = append(names, item.Name)
			}
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("%s: got %s, want %s", target, got, want)
		}
	}
}

func TestProblemsOfPolicies(t *testing.T) {
	var got []string
	for _, p := range get[adminapi.Policy](t, newServer(t, Options{}, mistakesFile), "/v1/policies?problems=true").Items {
		problem, _, _ := strings.Cut(strings.Join(p.Problems, ""), " does not exist")
		problem, _, _ = strings.Cut(problem, ". Until then")
		got = append(got, p.Gateway+" "+p.Name+" "+problem)
	}
	must(t, gangwaytesting.Equal([]string{
		"demo/llm demo/path spec.endpoint: the path [hidden] must be the API's base path; remove /chat/completions",
		"demo/llm demo/half spec.targetRefs[1]: HTTPRoute demo/deleted",
		"demo/llm demo/typo spec.targetRefs[0]: Gateway demo/lm",
		"demo/llm demo/logs the plugin failed to start: proxy_on_context_create: it aborted, after logging [hidden]",
	}, got))
}

func TestLimitsOfAPage(t *testing.T) {
	q, err := newQuery(nil, nil, nil, nil)
	must(t, err)
	for size, want := range map[int]int{1: 1000, 1 << 20: 7} {
		rows, item := make([]row, 1001), strings.Repeat("x", size)
		for i := range rows {
			rows[i] = row{gateway: &gateway{}, name: fmt.Sprint(i), item: item}
		}
		page, err := q.page(rows)
		if must(t, err); len(page.Items) != want || page.Continue == "" {
			t.Errorf("%d items of %d bytes and continue %q, want %d", len(page.Items), size, page.Continue, want)
		}
	}
}

func TestMistakes(t *testing.T) {
	s := newServer(t, Options{}, objectsFile)
	for target, want := range map[string]string{
		"route":                       `404 there is no path "/v1/route"; use one of /v1/backends`,
		"routes?limit=1001":           `400 limit is "1001"; use a number from 1 to 1000`,
		"routes?continue=abcd":        `400 continue is "abcd"; use the continue field`,
		"routes?hots=a":               `400 /v1/routes has no parameter "hots"; use gateway`,
		"routes?name=%zz":             "400 the query is not valid",
		"routes?gateway=lm":           `404 Gangway has no Gateway "lm"; its Gateways are demo/llm, demo/second`,
		"explain?url=/v1":             `400 the URL is "/v1"; use http[s]://`,
		"explain?url=ftp://a":         `400 the URL is "ftp://a"`,
		"explain?url=a:70000":         `400 the port is "70000"`,
		"explain?url=a&method=G+T":    `400 the method is "G T"`,
		"explain?url=a&header=s3cr3t": "400 header number 1 is not valid; use the form NAME: VALUE",
		"usage?gateway=llm":           `400 gateway is "llm"; specify one Gateway as NAMESPACE/NAME`,
		"usage?gateway=demo/llm":      `400 the period from "" to "" is invalid`,
		"usage?gateway=demo/llm&by=a": `400 usage cannot be grouped by "a"`,
		"top?window=1h":               `400 window is "1h"; use a duration from 100ms to 30s`,
	} {
		w, body := call(s, "/v1/"+target), adminapi.Error{}
		must(t, json.Unmarshal(w.Body.Bytes(), &body))
		if got := fmt.Sprint(w.Code, " ", body.Error); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s, want %s", target, got, want)
		}
	}
	// An empty list would say that there are no routes.
	must(t, gangwaytesting.Equal(http.StatusServiceUnavailable, call(New(s.options, nil), "/v1/routes").Code))
}

func TestTokensOfFiles(t *testing.T) {
	const readOnly, full = "read-only-0123456789", "full-0123456789abcd"
	access := Access{ReadOnlyTokenFile: filepath.Join(t.TempDir(), "a"), FullTokenFile: filepath.Join(t.TempDir(), "b")}
	must(t, os.WriteFile(access.ReadOnlyTokenFile, []byte("\ufeff# dashboard\r\n\r\n"+readOnly+" \r\n"), 0o600))
	must(t, os.WriteFile(access.FullTokenFile, []byte(full), 0o600))
	s := newServer(t, Options{Access: access}, objectsFile)
	expect := func(token, path string, want int) {
		t.Helper()
		for name, value := range map[string]string{"Authorization": "bearer " + token, adminapi.TokenHeader: token} {
			if w := call(s, path, func(r *http.Request) { r.Header.Set(name, value) }); w.Code != want {
				t.Errorf("%s with %s: %s: status %d, want %d: %s", path, name, value, w.Code, want, w.Body)
			}
		}
	}
	for path := range endpoints {
		for _, token := range []string{"", "# dashboard", full + "x"} {
			expect(token, path, http.StatusUnauthorized)
		}
	}
	expect("", "/livez", http.StatusOK)
	expect(readOnly, "/v1/routes", http.StatusOK)
	expect(readOnly, "/v1/snapshot", http.StatusForbidden)
	expect(readOnly, usageOfDecember, http.StatusForbidden)
	expect(full, "/v1/snapshot", http.StatusOK)
	must(t, os.Remove(access.FullTokenFile))
	expect(full, "/v1/snapshot", http.StatusUnauthorized)
}

func TestEachAddressHasARateLimit(t *testing.T) {
	s := newServer(t, Options{RequestsPerSecond: 1}, objectsFile)
	synctest.Test(t, func(t *testing.T) {
		from := func(address string) int {
			return call(s, "/v1/routes", func(r *http.Request) { r.RemoteAddr = address }).Code
		}
		must(t, gangwaytesting.Equal([]int{200, 200, 429, 200}, []int{from("a:1"), from("a:2"), from("a:3"), from("b:1")}))
		time.Sleep(time.Second)
		must(t, gangwaytesting.Equal([]int{200, 429}, []int{from("a:1"), from("a:1")}))
	})
}

func TestStatesOfDataPlanes(t *testing.T) {
	lease := func(holder, report string) *coordinationv1.Lease {
		return &coordinationv1.Lease{
			Annotations: map[string]string{nodes.Annotation: report}, Spec: coordinationv1.LeaseSpec{HolderIdentity: &holder},
		}
	}
	g, pod := (*newServer(t, Options{}, objectsFile).gateways.Load())()[0], &corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodPending}}
	g.version = "2"
	var all []adminapi.Node
	for want, l := range map[string]*coordinationv1.Lease{
		"Synced []": lease("a", `{"version":"2"}`),
		"Behind [it has not acknowledged version 2 yet]":            lease("a", `{"version":"1"}`),
		"Failing [Listener: in use]":                                lease("a", `{"version":"2","errors":{"Listener":"in use"}}`),
		"Failing [it reports that it cannot serve requests]":        lease("a", `{"version":"2","healthy":false}`),
		"Disconnected [it is not connected: its Pod is Pending]":    lease("", `{"version":"2"}`),
		"Disconnected [it has never connected: its Pod is Pending]": nil,
	} {
		n := g.node(pod, l)
		must(t, gangwaytesting.Equal(want, fmt.Sprint(n.State, " ", n.Problems)))
		all = append(all, n)
	}
	s := g.summary(&gatewayv1.GatewayStatus{}, all)
	must(t, gangwaytesting.Equal("{1 6} {4 5} {2 4} {1 2} {2 3} 10", fmt.Sprint(s.Nodes, s.Listeners, s.Routes, s.Policies, s.Backends, len(s.Problems))))
}
