package observe_test

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"k8s.io/client-go/discovery"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/rest"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
)

// lateSchemas lists no schemas for some requests, as an API server does that has just got its CRDs.
type lateSchemas struct {
	http.RoundTripper
	requests int
}

func (l *lateSchemas) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Path != "/openapi/v3" || l.requests == 0 {
		return l.RoundTripper.RoundTrip(r)
	}
	l.requests--
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(`{"paths":{}}`))}, nil
}

func TestASchemaIsAwaited(t *testing.T) {
	config := rest.CopyConfig(shared.Config)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return &lateSchemas{next, 2} })
	source := observe.Cluster(shared.Client, memory.NewMemCacheClient(discovery.NewDiscoveryClientForConfigOrDie(config)))
	for field, want := range map[string]bool{"minMember": true, "invented": false} {
		if got, err := source.HasSpecField(schedulingv1beta1.SchemeGroupVersion.WithKind("PodGroup"), field); got != want || err != nil {
			t.Errorf("%s: got %t, %v", field, got, err)
		}
	}
}
