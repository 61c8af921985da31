package serve

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
)

const (
	defaultSecret = "hugging-face"
	tokenKey      = "HF_TOKEN"
	endpointKey   = "HF_ENDPOINT"
)

// withAccess returns a copy of the desired options, with the Hugging Face Hub endpoint and the Secret that the Pods
// need to download the model.
func (r *runner) withAccess(m *model.Model) (manifest.Options, error) {
	desired := r.desired
	if desired.Source.IsOwn() {
		return desired, nil // The Pods do not download these weights from the Hub.
	}
	desired.Network.Hub = r.hub.Endpoint()
	if r.storeToken && r.hub.Credentials() == nil {
		return desired, errors.New("--store-token found no token to store: set HF_TOKEN, or run hf auth login")
	}
	if len(m.GatedRepositories()) > 0 || r.hub.HasPassword() || r.storeToken {
		desired.Secret = cmp.Or(desired.Secret, defaultSecret)
	}
	if r.hub.IsMirror() && !r.hub.HasPassword() { // An endpoint URL that contains a password goes into the Secret instead.
		desired.Endpoint = r.hub.Endpoint()
	}
	return desired, nil
}

// secretCommand returns the kubectl command that creates the Secret with the user's Hugging Face credentials. The
// command refers to the user's environment variable, and never contains its value. It fails if the variable is unset,
// as it is after hf auth login, instead of storing an empty token.
func (r *runner) secretCommand(c *manifest.Choices) string {
	key := tokenKey
	if r.hub.HasPassword() {
		key = endpointKey
	}
	return fmt.Sprintf(`%s --from-literal=%s="${%[2]s:?}"`, r.kubectl(c.Namespace, "create", "secret", "generic", c.Secret), key)
}

// secretToWrite returns the Secret to create or update for --store-token, or nil if nothing needs to be written.
// Without --store-token, it returns an error if the download needs a Secret that does not exist.
func (r *runner) secretToWrite(ctx context.Context, c *manifest.Choices) (*corev1.Secret, error) {
	if c.DownloadSecret() == "" {
		return nil, nil
	}
	secret := &corev1.Secret{Namespace: c.Namespace, Name: c.Secret}
	err := r.client.Get(ctx, client.ObjectKeyFromObject(secret), secret)
	isMissing := apierrors.IsNotFound(err)
	switch {
	case !r.storeToken && isMissing:
		gated := cmp.Or(strings.Join(c.Model.GatedRepositories(), " and "), c.Model.Model)
		return nil, fmt.Errorf("downloading %s requires your Hugging Face credentials in the Secret %q: add --store-token, or run %s",
			gated, c.Secret, r.secretCommand(c))
	case !r.storeToken:
		return nil, ifAllowed("the Secret", err)
	case err != nil && !isMissing:
		return nil, fmt.Errorf("read the Secret %q: %w", c.Secret, err)
	}
	// Replace the token and the endpoint together, so that a new token is never sent to the endpoint that was stored
	// with an earlier token.
	data, hasCredentials := r.hub.Credentials(), false
	for key, value := range secret.Data {
		if key == tokenKey || key == endpointKey {
			hasCredentials = true
		} else {
			data[key] = value
		}
	}
	if maps.EqualFunc(secret.Data, data, bytes.Equal) {
		return nil, nil
	}
	if hasCredentials && !r.overwrite {
		return nil, fmt.Errorf("the Secret %q contains different credentials, which other models may use: "+
			"omit --store-token, specify another Secret with --secret, or add --overwrite", c.Secret)
	}
	secret.Data = data
	return secret, nil
}
