package crdwatch

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// The tests of gangway-gateway use a real API server, with the CRDs of older releases.
func TestTransportChangesOnlyTheVersion(t *testing.T) {
	object := func(version string) string {
		return fmt.Sprintf(`{"apiVersion":"multicluster.x-k8s.io/%s","text":%q}`, version,
			strings.Repeat(`"apiVersion":"multicluster.x-k8s.io/v1beta1" "apiVersion":"multicluster.x-k8s.io/v1alpha1"`, 100))
	}
	// Rancher and others serve a cluster below a path.
	const path = "/clusters/a/apis/multicluster.x-k8s.io/%s/namespaces/v1alpha1/%s"
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if body, _ := io.ReadAll(r.Body); r.URL.Path != fmt.Sprintf(path, "v1beta1", "serviceimports/a/status") || string(body) != object("v1beta1") {
			http.NotFound(w, r)
			return
		}
		fmt.Fprint(w, object("v1beta1"), "\n", object("v1beta1"))
	}))
	defer server.Close()
	c := &http.Client{Transport: Transport(server.Client().Transport)}
	for resource, want := range map[string]string{
		"serviceimports/a/status": object("v1alpha1") + "\n" + object("v1alpha1"),
		"serviceimports/missing":  "404 page not found\n",
	} {
		response, err := c.Post(server.URL+fmt.Sprintf(path, "v1alpha1", resource), "application/json", strings.NewReader(object("v1alpha1")))
		if err != nil {
			t.Fatal(err)
		}
		got, err := io.ReadAll(response.Body)
		if _ = response.Body.Close(); err != nil || string(got) != want {
			t.Errorf("%s: got %.200s (%v), want %.200s", resource, got, err, want)
		}
	}
}
