package wasmfetch

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/gangway-serving/gangway/internal/egress"
)

const (
	fetchTimeout, connectTimeout = 2 * time.Minute, 10 * time.Second
	maxRedirects                 = 5
)

func (l *Loader) guardedTransport(r Request) http.RoundTripper {
	options := egress.Options{Guard: egress.Guard{Private: r.Private, Cluster: *l.cluster.Load()}, Proxy: r.Proxy, Dial: egress.DialWithin(connectTimeout)}
	return egress.NewTransport(options, &http.Transport{
		TLSHandshakeTimeout: connectTimeout, ResponseHeaderTimeout: connectTimeout, DisableKeepAlives: true, DisableCompression: true,
	})
}

func (l *Loader) fetch(ctx context.Context, r Request) ([]byte, error) {
	file, err := get(ctx, &http.Client{Transport: l.transport(r), Timeout: fetchTimeout, CheckRedirect: checkRequest}, r.Spec.Wasm.URL)
	if withURL, ok := errors.AsType[*url.Error](err); ok {
		err = withURL.Err // Drop the URL from the error, because it can contain credentials.
	}
	switch _, isOfProxy := errors.AsType[*egress.ProxyError](err); {
	case err == nil, errors.Is(err, errTooLarge), isOfProxy:
		return file, err
	case errors.Is(err, egress.ErrRefused):
		return nil, fmt.Errorf("%w (only the GatewayClass parameters apply here)", err)
	}
	return nil, fmt.Errorf("%w; the download will be retried; correct the URL or its server, or use a ConfigMap", err)
}

// checkRequest validates a download request or a redirect. Redirects are allowed because release hosting sites use
// them. The egress checks and the checksum still apply to them.
func checkRequest(r *http.Request, before []*http.Request) error {
	r.Header.Del("Referer")
	switch {
	case r.URL.Scheme != "https":
		return errors.New("it leads to a URL without HTTPS")
	case len(before) > maxRedirects:
		return fmt.Errorf("it redirects more than %d times", maxRedirects)
	}
	return nil
}

func get(ctx context.Context, c *http.Client, address string) ([]byte, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, address, http.NoBody)
	if err == nil {
		err = checkRequest(r, nil)
	}
	if err != nil {
		return nil, err
	}
	response, err := c.Do(r)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	switch {
	case response.StatusCode != http.StatusOK:
		return nil, fmt.Errorf("the server responded with status %d", response.StatusCode)
	case response.ContentLength > maxModuleSize:
		return nil, errTooLarge
	}
	return readLimited(response.Body)
}
