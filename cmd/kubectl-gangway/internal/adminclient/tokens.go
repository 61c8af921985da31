package adminclient

import (
	"context"
	"fmt"
	"maps"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

const (
	// viewer is the name of the ServiceAccount whose tokens the plugin uses, and of the Role that lets a user request
	// those tokens.
	viewer = "gangway-gateway-viewer"
	// tokenLifetime is the shortest token lifetime that the API server allows. A token is reused for half of its
	// lifetime.
	tokenLifetime = 10 * time.Minute
)

type token struct {
	text   string
	issued time.Time
}

// viewerToken returns a token for the viewer ServiceAccount, which can read the state of all Gateways.
func (c *Client) viewerToken(ctx context.Context) (string, error) {
	text, err := c.tokenOf(ctx, c.connection.namespace, viewer)
	switch {
	case apierrors.IsNotFound(err):
		return "", fmt.Errorf("namespace %s has no ServiceAccount %s; upgrade Gangway, or set --gangway-namespace", c.connection.namespace, viewer)
	case apierrors.IsForbidden(err):
		return "", c.forbidden()
	}
	return text, err
}

func (c *Client) forbidden() error {
	return fmt.Errorf("you do not have permission to use the admin API in namespace %[1]s; "+
		"an administrator can grant it with kubectl -n %[1]s create rolebinding NAME --role=%[2]s --user=USER. "+
		"If Gangway is in another namespace, set --gangway-namespace", c.connection.namespace, viewer)
}

// tokenOf returns a token for a ServiceAccount that is valid only for the admin API, and caches it. With
// --admin-token-file, it returns the file's token instead.
func (c *Client) tokenOf(ctx context.Context, namespace, account string) (string, error) {
	if c.fileToken != "" {
		return c.fileToken, nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	// Round(0) strips the monotonic clock reading, so that the time for which a laptop was suspended counts toward a
	// token's age.
	key, now := [2]string{namespace, account}, c.clock.Now().Round(0)
	if known, exists := c.tokens[key]; exists && now.Sub(known.issued) < tokenLifetime/2 {
		return known.text, nil
	}
	request, err := c.core.ServiceAccounts(namespace).CreateToken(ctx, account, &authenticationv1.TokenRequest{
		Spec: authenticationv1.TokenRequestSpec{Audiences: []string{adminapi.Audience}, ExpirationSeconds: new(int64(tokenLifetime.Seconds()))},
	}, metav1.CreateOptions{})
	if err != nil {
		return "", fmt.Errorf("request a token for the admin API: %w", err)
	}
	c.tokens[key] = token{request.Status.Token, now}
	return request.Status.Token, nil
}

// forget removes a rejected token from the cache. Its ServiceAccount may have been recreated, in which case a new token
// will work.
func (c *Client) forget(text string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.tokens, func(_ [2]string, t token) bool { return t.text == text })
}
