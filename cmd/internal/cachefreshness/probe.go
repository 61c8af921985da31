package cachefreshness

import (
	"context"
	"fmt"
	"io"
	"net/http"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// SetupWithManager adds the Monitor to mgr, and makes it probe that manager's API server. The manager needs permission
// to list namespaces.
func (m *Monitor) SetupWithManager(mgr manager.Manager) error {
	server, _, err := rest.DefaultServerUrlFor(mgr.GetConfig())
	if err != nil {
		return fmt.Errorf("find the address of the API server: %w", err)
	}
	// This is a consistent read of one small object. Unlike /version, it fails on an API server that has lost etcd.
	url := server.JoinPath("/api/v1/namespaces").String() + "?fieldSelector=metadata.name%3Ddefault"
	m.probe = func(ctx context.Context) error { return probe(ctx, mgr.GetHTTPClient(), url) }
	return mgr.Add(m)
}

// probe sends a single request to the API server. It uses a plain HTTP client, because a typed client would keep
// retrying after status 429, until the failure looks like a timeout.
func probe(ctx context.Context, client *http.Client, url string) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return err
	}
	response, err := client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	// Status 429 counts as a success, because an overloaded API server rejects new requests but still serves the open
	// watches.
	if response.StatusCode != http.StatusOK && response.StatusCode != http.StatusTooManyRequests {
		return fmt.Errorf("a request to list namespaces got the status %s", response.Status)
	}
	_, err = io.Copy(io.Discard, response.Body)
	return err
}
