package localwebhooks

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"path"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/webhooks"
)

// newHandlers returns the webhooks' handlers by path.
func newHandlers(ctx context.Context, r Request) (map[string]http.Handler, error) {
	live := &reader{ctx: ctx, source: r.Source, namespace: r.Object.GetNamespace()}
	m := &manager{cache: &indexedCache{live: live, indexes: memoryclient.Indexes{}}, server: &server{handlers: map[string]http.Handler{}}}
	return m.server.handlers, webhooks.SetupWithManager(m, r.Options)
}

// manager is a stub ctrl.Manager that implements only the methods that webhooks.SetupWithManager calls. It does not
// start anything or open connections. The embedded interfaces in this file are nil, so any other method panics. If the
// webhooks begin to call another method, the tests of package preview fail until that method is added here.
type manager struct {
	ctrl.Manager
	cache  *indexedCache
	server *server
}

func (m *manager) GetCache() cache.Cache                { return m.cache }
func (m *manager) GetFieldIndexer() client.FieldIndexer { return m.cache.indexes }
func (m *manager) GetAPIReader() client.Reader          { return m.cache.live }
func (m *manager) GetWebhookServer() webhook.Server     { return m.server }
func (*manager) GetScheme() *runtime.Scheme             { return memoryclient.Scheme() }
func (*manager) GetRESTMapper() meta.RESTMapper         { return meta.NewDefaultRESTMapper(nil) }
func (*manager) GetConfig() *rest.Config                { return &rest.Config{QPS: -1} }
func (*manager) GetHTTPClient() *http.Client            { return &http.Client{Transport: acceptAll{}} }

type server struct {
	webhook.Server
	handlers map[string]http.Handler
}

func (s *server) Register(at string, handler http.Handler) { s.handlers[at] = handler }

// indexedCache replaces the manager's cache. It reads from the source on every call, and evaluates the field indexes
// that the webhooks have registered.
type indexedCache struct {
	cache.Informers
	live    client.Reader
	indexes memoryclient.Indexes
}

func (*indexedCache) GetInformer(context.Context, client.Object, ...cache.InformerGetOption) (cache.Informer, error) {
	return nil, nil
}

func (c *indexedCache) Get(ctx context.Context, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	return c.live.Get(ctx, key, into, opts...)
}

func (c *indexedCache) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	options := (&client.ListOptions{}).ApplyOptions(opts)
	indexed := options.FieldSelector
	options.FieldSelector = nil
	if err := c.live.List(ctx, list, options); err != nil {
		return err
	}
	return c.indexes.Filter(list, indexed)
}

// acceptAll is an http.RoundTripper that responds to the requests that the webhooks send directly to the API server. It
// accepts each dry run unchanged. It allows each access review, because here the webhooks can read only what the user
// can read anyway.
type acceptAll struct{}

func (acceptAll) RoundTrip(r *http.Request) (*http.Response, error) {
	response := &http.Response{StatusCode: http.StatusCreated, Header: http.Header{}, Request: r}
	switch path.Base(r.URL.Path) {
	case "pods", "podtemplates":
		response.Header.Set("Content-Type", r.Header.Get("Content-Type"))
		response.Body = r.Body
	case "subjectaccessreviews":
		response.Header.Set("Content-Type", runtime.ContentTypeJSON)
		response.Body = io.NopCloser(strings.NewReader(`{"status": {"allowed": true}}`))
	default:
		return nil, fmt.Errorf("%s %s requires an API server", r.Method, r.URL.Path)
	}
	return response, nil
}
