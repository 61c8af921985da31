package issuers

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/jwks"
)

const (
	fetchTimeout = 8 * time.Second
	maxDocument  = 1 << 20

	discoveryPath = "/.well-known/openid-configuration"
	// clusterKeysPath is the path at which the API server serves its signing keys. It is used directly because Pods
	// often cannot reach the jwks_uri that the API server advertises.
	clusterKeysPath = "/openid/v1/jwks"
)

// +kubebuilder:rbac:urls=/.well-known/openid-configuration;/openid/v1/jwks,verbs=get

// fetcher downloads an issuer's public keys from the URL that a policy specifies, or otherwise finds them through
// OpenID Connect Discovery.
type fetcher struct {
	apiServer *url.URL
	// apiClient carries the control plane's credentials, so it is used only for the API server.
	apiClient *http.Client
	endpoints client.Reader
}

// metadata is the part of an issuer's OIDC discovery document that is needed to find its keys.
type metadata struct {
	Issuer string `json:"issuer"`
	Keys   string `json:"jwks_uri"`
}

// fetch downloads an issuer's keys. Its errors are meant for a policy's status, and include how to fix the problem.
func (f *fetcher) fetch(ctx context.Context, w *DesiredIssuer) (jwks.Set, error) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	if w.Service.Name == "" && w.KeysURL == "" && f.isClusterIssuer(ctx, w.URL) {
		return getKeys(ctx, f.apiClient, f.apiServer.JoinPath(clusterKeysPath).String(), "the issuer")
	}
	c, err := f.clientFor(ctx, w)
	if err != nil {
		return nil, err
	}
	if w.KeysURL != "" {
		return getKeys(ctx, c, w.KeysURL, "jwksURL")
	}
	m, err := getMetadata(ctx, c, strings.TrimSuffix(w.URL, "/")+discoveryPath)
	if err != nil {
		return nil, fmt.Errorf("%w. If the issuer has no discovery document, set jwksURL", err)
	}
	if m.Issuer != w.URL {
		return nil, fmt.Errorf("its server identifies itself as %.200q; set issuer to the exact value of the tokens' iss claim. If it already has that value, set jwksURL", m.Issuer)
	}
	return getKeys(ctx, c, m.Keys, "the issuer")
}

// isClusterIssuer reports whether issuer is the issuer of the cluster's ServiceAccount tokens. It returns false if the
// API server has no discovery document, which is the case if its issuer is not a URL.
func (f *fetcher) isClusterIssuer(ctx context.Context, issuer string) bool {
	own, err := getMetadata(ctx, f.apiClient, f.apiServer.JoinPath(discoveryPath).String())
	return err == nil && own.Issuer == issuer
}

func getMetadata(ctx context.Context, c *http.Client, address string) (m metadata, err error) {
	document, err := get(ctx, c, address, "the issuer")
	if err == nil && (json.Unmarshal(document, &m) != nil || m.Keys == "") {
		err = fmt.Errorf("%.200s is not an OIDC discovery document with a jwks_uri; correct the issuer", address)
	}
	return m, err
}

func getKeys(ctx context.Context, c *http.Client, address, setting string) (jwks.Set, error) {
	document, err := get(ctx, c, address, setting)
	if err != nil {
		return nil, err
	}
	keys, err := jwks.Parse(document)
	if err != nil {
		return nil, fmt.Errorf("%.200s: %w; correct %s, or the keys on its server", address, err, setting)
	}
	return keys, nil
}

// get downloads a document. The setting argument is the policy field that led to the address, for use in error
// messages.
func get(ctx context.Context, c *http.Client, address, setting string) (document []byte, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("%.200s: %.400s", address, explain(err, setting))
		}
	}()
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, address, http.NoBody)
	if err != nil {
		return nil, err
	}
	response, err := c.Do(r)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the server responded with status %d", response.StatusCode)
	}
	document, err = io.ReadAll(io.LimitReader(response.Body, maxDocument+1))
	if len(document) > maxDocument {
		return nil, errors.New("the response is larger than 1 MiB")
	}
	return document, err
}

// explain describes a fetch error and how to fix it. It omits connection addresses and the current time, because each
// new text would cause a status write.
func explain(err error, setting string) string {
	if ofProxy, ok := errors.AsType[*egress.ProxyError](err); ok {
		return ofProxy.Error()
	}
	if withURL, ok := errors.AsType[*url.Error](err); ok {
		err = withURL.Err
	}
	if withAddresses, ok := errors.AsType[*net.OpError](err); ok {
		err = withAddresses.Err
	}
	check := "; check " + setting + ", and that the control plane can reach its server"
	if lookup, ok := errors.AsType[*net.DNSError](err); ok {
		return "the name " + lookup.Name + " cannot be resolved" + check
	}
	if invalid, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		reason, _, _ := strings.Cut(invalid.Err.Error(), ": current time")
		return reason + "; correct the server's certificate, or add its CA to caConfigMap"
	}
	switch {
	case errors.Is(err, egress.ErrRefused):
		return err.Error() + " (only the GatewayClass parameters apply here); for an issuer in the cluster, set service"
	case errors.Is(err, http.ErrSchemeMismatch):
		return "the port does not use TLS; set service.scheme to http, or use another port"
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, os.ErrDeadlineExceeded):
		return "the server did not respond in time" + check
	}
	return err.Error() + check
}
