// Package adminclient is a client for the control plane's admin API. The gateway, key, top and usage commands and
// the console use it.
package adminclient

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/kube/cluster"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

const service = "gangway-gateway"

// Connection holds the flags that determine how to reach the admin API. By default, the API server proxies the
// requests, and they carry a ServiceAccount token instead of the user's credentials: many users have only a client
// certificate, and a user's own token is too powerful to pass on.
type Connection struct {
	namespace              string
	url, caFile, tokenFile string
}

// AddFlags adds the flags that configure the connection, such as --admin-url.
func (c *Connection) AddFlags(flags *pflag.FlagSet) {
	flags.StringVar(&c.namespace, "gangway-namespace", "", "Namespace of the control plane. Default: the namespace of the Service "+service+".")
	flags.StringVar(&c.url, "admin-url", "", "Connect to the admin API at this URL instead of through the API server, for example after kubectl port-forward.")
	flags.StringVar(&c.caFile, "admin-ca-file", "", "File that contains the control plane's CA certificate, for use with --admin-url.")
	flags.StringVar(&c.tokenFile, "admin-token-file", "", "File that contains a token for the admin API. Default: a new token for the ServiceAccount "+viewer+".")
}

// Client calls the admin API. It is safe for concurrent use, and renews its tokens.
type Client struct {
	connection Connection
	clock      clock.PassiveClock
	core       typedcorev1.CoreV1Interface
	rest       rest.Interface
	// prefix is the URL path under which the API server proxies the admin API. It is empty with --admin-url.
	prefix string
	// fileToken is the token from --admin-token-file. If it is not empty, it is used instead of any ServiceAccount
	// token.
	fileToken string

	mu sync.Mutex
	// tokens caches the issued tokens, keyed by the namespace and name of their ServiceAccount.
	tokens map[[2]string]token
}

// Connect locates the control plane and returns a client for its admin API. It does not request a token yet.
func (c Connection) Connect(ctx context.Context, o *cli.Options) (*Client, error) {
	cfg, err := o.Config.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig: %w", err)
	}
	core, err := typedcorev1.NewForConfig(cfg)
	if err != nil {
		return nil, err
	}
	if c.namespace == "" {
		c.namespace, err = findNamespace(ctx, core)
		if err != nil {
			return nil, err
		}
	}
	result := &Client{connection: c, clock: o.Clock, tokens: map[[2]string]token{}, core: core, rest: core.RESTClient(), prefix: "/api/v1/namespaces/" + c.namespace + "/services/https:" + service + ":admin/proxy"}
	if c.url != "" {
		if !strings.HasPrefix(c.url, "https://") && !strings.HasPrefix(c.url, "http://") {
			return nil, fmt.Errorf("--admin-url=%s is invalid: use https://HOST:PORT", c.url)
		}
		direct, err := typedcorev1.NewForConfig(&rest.Config{
			Host: c.url, QPS: -1,
			CAFile: c.caFile, ServerName: service + "." + c.namespace + ".svc",
		})
		if err != nil {
			return nil, fmt.Errorf("use --admin-url and --admin-ca-file: %w", err)
		}
		result.rest, result.prefix = direct.RESTClient(), ""
	}
	if c.tokenFile != "" {
		tokens, err := adminapi.ReadTokens(c.tokenFile)
		if err != nil {
			return nil, fmt.Errorf("--admin-token-file: %w", err)
		}
		result.fileToken = tokens[0]
	}
	return result, nil
}

func findNamespace(ctx context.Context, core typedcorev1.CoreV1Interface) (string, error) {
	services, err := core.Services("").List(ctx, metav1.ListOptions{
		FieldSelector: "metadata.name=" + service, LabelSelector: "app.kubernetes.io/name=gangway",
	})
	if apierrors.IsForbidden(err) {
		return cluster.DefaultNamespace, nil
	}
	if err != nil {
		return "", err
	}
	var namespaces []string
	for i := range services.Items {
		namespaces = append(namespaces, services.Items[i].Namespace)
	}
	switch {
	case len(namespaces) == 0:
		return "", errors.New("the cluster has no Service " + service + ": this command requires Gangway's own Gateway; " +
			"install it with the Helm value gateway.enabled=true or with config/gateway")
	case len(namespaces) == 1:
		return namespaces[0], nil
	case slices.Contains(namespaces, cluster.DefaultNamespace):
		return cluster.DefaultNamespace, nil
	default:
		return "", fmt.Errorf("there are control planes in the namespaces %s; select one with --gangway-namespace", strings.Join(namespaces, ", "))
	}
}

// get sends a GET request to the admin API and decodes the JSON response into the into argument. After status 429,
// client-go waits and retries the request.
func (c *Client) get(ctx context.Context, token, path string, values url.Values, explained []string, into any) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	request := c.rest.Get().AbsPath(c.prefix, path).SetHeader(adminapi.TokenHeader, token).SetHeader(adminapi.ExplainHeader, explained...)
	for name, list := range values {
		for _, value := range list {
			if value != "" {
				request.Param(name, value)
			}
		}
	}
	result, status := request.Do(ctx), 0
	body, err := result.StatusCode(&status).Raw()
	if status == http.StatusUnauthorized {
		c.forget(token)
	}
	var failure adminapi.Error
	switch {
	case err == nil:
		return json.Unmarshal(body, into)
	case json.Unmarshal(body, &failure) == nil && failure.Error != "":
		return &apiError{status, failure.Error}
	case c.connection.url != "":
		// The error is not wrapped, because it would then be reported as a failure to reach the API server.
		return fmt.Errorf("the admin API is not responding: %s; check --admin-url and --admin-ca-file", err.Error())
	case status == http.StatusForbidden && strings.HasPrefix(path, adminapi.UsagePath):
		// The viewer Role would grant this permission too, but it is not suggested because it also shows all Gateways.
		return fmt.Errorf("you do not have permission to reach the admin API; "+
			"an administrator can grant it with kubectl -n %s create role NAME --verb=get --resource=services/proxy --resource-name=https:%s:admin, "+
			"and a RoleBinding", c.connection.namespace, service)
	case status == http.StatusForbidden:
		return c.forbidden()
	case status == 0:
		return err
	default:
		return fmt.Errorf("the API server cannot reach the admin API: %s; check the Pods of Deployment %s/%s, or use kubectl port-forward and --admin-url",
			result.Error().Error(), c.connection.namespace, service)
	}
}

// apiError is an error response from the admin API itself, as opposed to an error from the API server that proxies it.
type apiError struct {
	status  int
	message string
}

func (e *apiError) Error() string { return e.message }

// List reads all pages of an admin API collection and returns their items. If the admin API is asked to explain a
// request, the explained argument contains that request's headers.
func List[T any](ctx context.Context, c *Client, path string, values url.Values, explained ...string) ([]T, error) {
	token, err := c.viewerToken(ctx)
	if err != nil {
		return nil, err
	}
	items := []T{}
	for {
		var page adminapi.Page[T]
		if err := c.get(ctx, token, path, values, explained, &page); err != nil {
			return nil, err
		}
		items = append(items, page.Items...)
		if page.Continue == "" {
			return items, nil
		}
		values.Set("continue", page.Continue)
	}
}
