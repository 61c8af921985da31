package cluster

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// metricsReader is the name of the ServiceAccount that reads the metrics, and of
// its ClusterRoleBinding.
const metricsReader = "metrics-reader"

// MetricsToken returns the token of a ServiceAccount that has the ClusterRole
// gangway-metrics-reader.
func (c *Cluster) MetricsToken(ctx context.Context) (string, error) {
	cl, err := c.client()
	if err != nil {
		return "", err
	}
	account := &corev1.ServiceAccount{Namespace: metav1.NamespaceDefault, Name: metricsReader}
	binding := &rbacv1.ClusterRoleBinding{
		Name:     metricsReader,
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: account.Namespace, Name: account.Name}},
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "gangway-metrics-reader"},
	}
	for _, obj := range []client.Object{binding, account} {
		if err := cl.Create(ctx, obj); client.IgnoreAlreadyExists(err) != nil {
			return "", fmt.Errorf("permit reading the metrics: %w", err)
		}
	}
	// The manager caches a denial for 30 seconds.
	if err := poll(ctx, time.Minute, func(ctx context.Context) error { return mayReadMetrics(ctx, cl, account) }); err != nil {
		return "", err
	}
	token := &authenticationv1.TokenRequest{}
	if err := cl.SubResource("token").Create(ctx, account, token); err != nil {
		return "", fmt.Errorf("create a token for ServiceAccount %s/%s: %w", account.Namespace, account.Name, err)
	}
	return token.Status.Token, nil
}

// cachedToken spares a test that polls metrics the requests for a new token each time.
type cachedToken struct {
	mu      sync.Mutex
	token   string
	renewAt time.Time
}

func (c *cachedToken) get(ctx context.Context, create func(context.Context) (string, error)) (string, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if time.Now().After(c.renewAt) {
		token, err := create(ctx)
		if err != nil {
			return "", err
		}
		c.token, c.renewAt = token, time.Now().Add(time.Minute) // A token is valid for an hour.
	}
	return c.token, nil
}

// ReadMetrics returns the metrics of a manager at a URL such as that of
// ManagerMetrics. It reads them as Prometheus does, with a MetricsToken.
func (c *Cluster) ReadMetrics(ctx context.Context, url string) (string, error) {
	token, err := c.scraper.get(ctx, c.MetricsToken)
	if err != nil {
		return "", err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return "", fmt.Errorf("request %s: %w", url, err)
	}
	req.Header.Set("Authorization", "Bearer "+token)
	resp, err := insecure.Do(req)
	if err != nil {
		return "", err // It contains the method and the URL.
	}
	defer resp.Body.Close() //nolint:errcheck // Read only.
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		return "", fmt.Errorf("read the response of %s: %w", url, err)
	}
	if resp.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s returns %s: %s", url, resp.Status, body)
	}
	return string(body), nil
}

// mayReadMetrics returns an error while the API server does not apply the ClusterRole.
func mayReadMetrics(ctx context.Context, cl client.Client, account *corev1.ServiceAccount) error {
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User:                  "system:serviceaccount:" + account.Namespace + ":" + account.Name,
		NonResourceAttributes: &authorizationv1.NonResourceAttributes{Path: "/metrics", Verb: "get"},
	}}
	if err := cl.Create(ctx, review); err != nil {
		return fmt.Errorf("check the permission to read the metrics: %w", err)
	}
	if !review.Status.Allowed {
		return fmt.Errorf("ServiceAccount %s/%s may not get /metrics", account.Namespace, account.Name)
	}
	return nil
}
