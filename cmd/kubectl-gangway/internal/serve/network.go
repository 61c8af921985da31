package serve

import (
	"bytes"
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/internal/textfile"
)

const defaultBundleKey = "ca.crt"

// parseNetwork parses --proxy and --ca-bundle. Errors never include the proxy URL, which may contain a password.
func parseNetwork(proxy, bundle string) (n manifest.Network, _ error) {
	if strings.Contains(proxy, "@") {
		return n, errors.New("--proxy contains a username or password, which would be visible to everyone who can read the model: " +
			"remove them, store the full URL as HTTPS_PROXY in a Secret, and specify the Secret with --secret")
	}
	if proxy != "" {
		u, err := url.Parse(strings.TrimSuffix(proxy, "/"))
		if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" || *u != (url.URL{Scheme: u.Scheme, Host: u.Host}) {
			return n, errors.New("--proxy is not a valid proxy URL: use only the scheme, host and port, as in --proxy=http://proxy.example.com:3128")
		}
		n.Proxy = u.String()
	}
	name, key, hasKey := strings.Cut(bundle, "/")
	if bundle != "" && (len(validation.IsDNS1123Subdomain(name)) > 0 || hasKey && len(validation.IsConfigMapKey(key)) > 0) {
		return n, fmt.Errorf("--ca-bundle=%+.100q is invalid: specify a ConfigMap in the namespace, as in company-ca or company-ca/ca.crt", bundle)
	}
	n.Bundle, n.BundleKey = name, key
	return n, nil
}

// podNetwork holds the proxy URL and the CA certificates that the Pods will use, as resolved from --proxy, --ca-bundle
// and the objects in the cluster.
type podNetwork struct {
	hub.FallbackEgress
	// missing is a message that explains why the Pods would not get their CA certificates. It is empty if no problem
	// was found.
	missing string
}

// readNetwork reads the Secret and the ConfigMap that belong to --proxy and --ca-bundle, and completes
// r.desired.Network and r.network. It must run before any request to the Hugging Face Hub, which may be reachable only
// with the Pods' proxy and CA certificates.
func (r *runner) readNetwork(ctx context.Context) error {
	n := &r.desired.Network
	if *n == (manifest.Network{}) {
		return nil
	}
	namespace, err := r.Namespace()
	if err != nil {
		return err
	}
	c, err := r.Client()
	if err != nil {
		return err
	}
	r.network.Proxy = n.Proxy
	if n.Proxy != "" && r.desired.Secret != "" {
		var secret corev1.Secret
		err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: r.desired.Secret}, &secret)
		if err := ifAllowed("the Secret", err); err != nil {
			return err
		}
		ofSecret := string(secret.Data[manifest.ProxyVariable])
		n.SecretHasProxy, r.network.Proxy = ofSecret != "", cmp.Or(ofSecret, n.Proxy)
		n.IsSecretUnread, n.HasEscapedLogin = err != nil, strings.Contains(ofSecret, "%")
		n.BucketEndpoint = textfile.Value(secret.Data[manifest.EndpointVariable])
	}
	if n.Bundle == "" {
		return nil
	}
	return r.readBundle(ctx, c, client.ObjectKey{Namespace: namespace, Name: n.Bundle})
}

func (r *runner) readBundle(ctx context.Context, c client.Reader, name client.ObjectKey) error {
	n := &r.desired.Network
	var bundle corev1.ConfigMap
	err := c.Get(ctx, name, &bundle)
	files := map[string][]byte{}
	maps.Copy(files, bundle.BinaryData)
	for key, text := range bundle.Data {
		files[key] = []byte(text)
	}
	keys := slices.Sorted(maps.Keys(files))
	if len(keys) == 1 {
		n.BundleKey = cmp.Or(n.BundleKey, keys[0])
	}
	n.BundleKey = cmp.Or(n.BundleKey, defaultBundleKey)
	r.network.Authorities = textfile.PEM(files[n.BundleKey])

	switch {
	case apierrors.IsNotFound(err):
		create := r.kubectl(name.Namespace, "create", "configmap", name.Name, "--from-file="+n.BundleKey+"=FILE")
		r.network.missing = fmt.Sprintf("the namespace %s has no ConfigMap %q: correct --ca-bundle, or run %s", name.Namespace, name.Name, create)
	case err != nil:
		return ifAllowed("the ConfigMap", err)
	case !slices.Contains(keys, n.BundleKey):
		r.network.missing = fmt.Sprintf("the ConfigMap %q has no key %q, only %q: specify a key, as in --ca-bundle=%[1]s/KEY", name.Name, n.BundleKey, keys)
	// The Pods mount the file unchanged, and OpenSSL cannot read UTF-16.
	case !x509.NewCertPool().AppendCertsFromPEM(r.network.Authorities), !bytes.Contains(files[n.BundleKey], []byte("-----BEGIN")):
		r.network.missing = fmt.Sprintf("the key %q of the ConfigMap %q does not contain a PEM certificate in UTF-8: save the file as UTF-8, or convert it with openssl x509 -in FILE -out ca.crt",
			n.BundleKey, name.Name)
	}
	if r.network.missing != "" && !r.dryRun {
		return errors.New(r.network.missing)
	}
	return nil
}
