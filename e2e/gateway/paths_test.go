package gateway

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"testing"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// Without the Gateway, llama.cpp answers each of these paths with status 200.
func TestPathsOfAnEngineOpenAndClose(t *testing.T) {
	t.Parallel()
	m := newModel(t, llamaCpp(t))
	m.Spec.Replicas, m.server().Args = new(int32(1)), append(m.server().Args, "--metrics")
	m.deploy(t)
	kubectl(t, "--namespace=gangway-system", "create", "rolebinding", m.Namespace, "--role=gangway-gateway-viewer", "--user="+m.Namespace)
	c, server := httpClient(m.gateway, nil), m.pods(t)[0].UID
	const open, closed = http.StatusOK, http.StatusNotFound
	for _, step := range []struct {
		paths  *[]string
		models int
		want   map[string]int
	}{
		{nil, 0, map[string]int{"/metrics": closed, "/%6detrics": closed, "/slots": closed, "/lora-adapters": closed, "/props": open}},
		// This changes only an annotation of the HTTPRoute, and so does the next step.
		{&[]string{"/"}, 0, map[string]int{"/metrics": open, "/%6detrics": open, "/slots": open, "/lora-adapters": open}},
		{nil, 0, map[string]int{"/metrics": closed}},
		{&[]string{"/v1/", "/.a-_~!$&'()+,;=:@%20%C3%A8"}, 0, map[string]int{"/v1/models": open, "/props": closed}},
		{&[]string{"/v1", "/metrics"}, 64, map[string]int{"/metrics?model=63": open, "/slots?model=63": closed, "/props?model=0": closed, "/v1/models": open}},
	} {
		var models []string
		for i := range step.models {
			models = append(models, fmt.Sprint(i))
		}
		m.edit(t, func() { m.Spec.GatewayRef.Paths, m.Spec.GatewayRef.Models = step.paths, &models })
		for path, want := range step.want {
			gangwaytesting.Eventually(t, fmt.Sprint("the data plane and explain agree on ", path, " with ", step.paths), func(ctx context.Context) error {
				e, explainErr := viewOne[adminapi.Explanation](ctx, m.Namespace, "gateway", "explain", m.Status.Address+path)
				r, err := modelserver.Request(ctx, c, http.MethodGet, m.Status.Address+path, "")
				return cmp.Or(explainErr, err, gangwaytesting.Equal([]int{want, want}, []int{cmp.Or(e.Status, open), r.Code}))
			})
		}
	}
	if m.pods(t)[0].UID != server {
		t.Error("a change of the paths has replaced the Pod")
	}
}
