package accessreview_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/go-logr/logr"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/client-go/rest"

	"github.com/gangway-serving/gangway/internal/kube/accessreview"
)

// reviewer takes a token for the name of a group, and lets the group "monitoring" get /metrics. The tests of the
// programs use a real API server; this one can fail and counts.
type reviewer struct{ requests, failures atomic.Int32 }

func (a *reviewer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if a.requests.Add(1); a.failures.Add(-1) >= 0 {
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	if strings.HasSuffix(r.URL.Path, "/tokenreviews") {
		var review authenticationv1.TokenReview
		_ = json.NewDecoder(r.Body).Decode(&review)
		review.Status.Authenticated = review.Spec.Token != "expired"
		review.Status.User = authenticationv1.UserInfo{Username: "scraper", Groups: []string{review.Spec.Token}}
		_ = json.NewEncoder(w).Encode(review)
		return
	}
	var review authorizationv1.SubjectAccessReview
	_ = json.NewDecoder(r.Body).Decode(&review)
	review.Status.Allowed = slices.Contains(review.Spec.Groups, "monitoring") &&
		*review.Spec.NonResourceAttributes == authorizationv1.NonResourceAttributes{Verb: "get", Path: "/metrics"}
	_ = json.NewEncoder(w).Encode(review)
}

func TestMetricsFilter(t *testing.T) {
	api := &reviewer{}
	server := httptest.NewServer(api)
	defer server.Close()
	config := &rest.Config{Host: server.URL, QPS: -1, ContentType: "application/json"}
	filter, err := accessreview.MetricsFilter(config, server.Client())
	if err != nil {
		t.Fatal(err)
	}
	handler, err := filter(logr.Discard(), http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) }))
	if err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		name, path, header string
		failures, requests int32
		want               int
	}{
		{"no token", "/metrics", "", 0, 0, http.StatusUnauthorized},
		{"other scheme", "/metrics", "Basic monitoring", 0, 0, http.StatusUnauthorized},
		{"expired", "/metrics", "Bearer expired", 0, 1, http.StatusUnauthorized},
		{"no answer about the token", "/metrics", "Bearer monitoring", 2, 2, http.StatusInternalServerError},
		{"one failure", "/metrics", "Bearer monitoring", 1, 3, http.StatusNoContent},
		{"kept answers", "/metrics", "bearer monitoring", 2, 0, http.StatusNoContent},
		{"no answer about the permission", "/other", "Bearer monitoring", 2, 2, http.StatusInternalServerError},
		{"other path", "/other", "Bearer monitoring", 0, 1, http.StatusForbidden},
		{"same name in another group", "/metrics", "Bearer guests", 0, 2, http.StatusForbidden},
		{"kept refusal", "/metrics", "Bearer guests", 0, 0, http.StatusForbidden},
	} {
		api.failures.Store(step.failures)
		req, w := httptest.NewRequestWithContext(t.Context(), http.MethodGet, step.path, nil), httptest.NewRecorder()
		req.Header.Set("Authorization", step.header)
		handler.ServeHTTP(w, req)
		if requests := api.requests.Swap(0); w.Code != step.want || requests != step.requests {
			t.Errorf("%s: status %d after %d reviews, want %d after %d", step.name, w.Code, requests, step.want, step.requests)
		}
	}
}
