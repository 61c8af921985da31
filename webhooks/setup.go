package webhooks

import (
	"context"
	"fmt"
	"net/http"

	"github.com/go-logr/logr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/watchscope"
	"github.com/gangway-serving/gangway/webhooks/internal/eviction"
)

// These are the URL paths of the webhooks. They must match the manifests in config/webhook.
const (
	PathModelServing = "/validate-workload-serving-volcano-sh-v1alpha1-modelserving"
	PathVLLMService  = "/validate-aiinfra-example-com-v1alpha1-vllmservice"
	PathScale        = "/validate-scale"
	PathPod          = "/mutate--v1-pod"
)

// Options configures the webhooks. The zero value selects the defaults.
type Options struct {
	// RequireGateway rejects a gatewayRef whose Gateway or listener does not exist. By default, the
	// webhook returns a warning.
	RequireGateway bool
	// MemoryLimit is the manager's memory limit in bytes. A ModelServing is rejected if tracking its Pods would need
	// more memory. Zero means no limit.
	MemoryLimit int64
	// Kueue is true if the Kueue integration is enabled. It must match controllers.Options.Kueue.
	Kueue bool
}

// SetupWithManager registers the webhooks with the manager's webhook server. Their informers start with the manager's
// cache, except that informers for optional APIs start on first use.
func SetupWithManager(mgr ctrl.Manager, opts Options) error {
	handlers, err := newHandlers(mgr, opts)
	if err != nil {
		return err
	}
	for path, h := range handlers {
		mgr.GetWebhookServer().Register(path, withSafeResponse(h))
	}
	return nil
}

func newHandlers(mgr ctrl.Manager, opts Options) (map[string]http.Handler, error) {
	ctx := context.Background()
	if err := indexClaims(ctx, mgr.GetFieldIndexer()); err != nil {
		return nil, err
	}
	for _, obj := range []client.Object{namespaceMetadata(), crdMetadata()} {
		if _, err := mgr.GetCache().GetInformer(ctx, obj, cache.BlockUntilSynced(false)); err != nil {
			return nil, fmt.Errorf("watch %s: %w", obj.GetObjectKind().GroupVersionKind().Kind, err)
		}
	}
	permissions, err := newPermissions(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return nil, err
	}
	pods, err := newPodDryRun(mgr.GetConfig(), mgr.GetHTTPClient(), permissions)
	if err != nil {
		return nil, err
	}
	evictions, err := eviction.NewHandler(mgr)
	if err != nil {
		return nil, err
	}
	cluster := &clusterReader{
		cached:         mgr.GetCache(),
		live:           mgr.GetAPIReader(),
		permissions:    permissions,
		requireGateway: opts.RequireGateway,
		memoryLimit:    opts.MemoryLimit,
		usesKueue:      opts.Kueue,
		scope:          watchscope.Of(mgr),
	}
	scheme := mgr.GetScheme()
	modelServing := admission.WithValidator[*workloadv1alpha1.ModelServing](scheme, &modelServingValidator{cluster, pods})
	vllmService := admission.WithValidator[*aiinfrav1alpha1.VLLMService](scheme, &vllmServiceValidator{cluster, pods})
	scale := &admission.Webhook{Handler: &scaleHandler{cluster, admission.NewDecoder(scheme)}}
	// The Pod handler does not log, so skip building a logger for each request.
	pod := &admission.Webhook{Handler: &podHandler{cluster, admission.NewDecoder(scheme)}, LogConstructor: func(base logr.Logger, req *admission.Request) logr.Logger {
		if req != nil {
			return base
		}
		return base.WithValues("path", PathPod)
	}}

	handlers := map[string]http.Handler{PathPod: podReviews{pod}}
	for path, wh := range map[string]*admission.Webhook{
		eviction.Path:    {Handler: evictions},
		PathModelServing: modelServing, PathVLLMService: vllmService, PathScale: scale,
		pathRoleReplicas: {Handler: &roleReplicasHandler{mgr.GetAPIReader(), admission.NewDecoder(scheme)}},
		pathPolicy:       {Handler: &policyHandler{mgr.GetAPIReader()}},
		pathAuthWarnings: {Handler: &authWarningsHandler{cluster}},
		pathReplicas:     {Handler: &replicasHandler{mgr.GetAPIReader()}},
	} {
		if cluster.scope != nil {
			wh.Handler = &scopeHandler{cluster: cluster, path: path, next: wh.Handler}
		}
		wh.LogConstructor = logConstructor(path)
		handlers[path] = wh
	}
	return handlers, nil
}

// logConstructor returns a function that adds the webhook's path, and the request's identity if there is one, to each
// log line. The path is the only context available for a request that cannot be decoded.
func logConstructor(path string) func(logr.Logger, *admission.Request) logr.Logger {
	return func(base logr.Logger, req *admission.Request) logr.Logger {
		base = base.WithValues("path", path)
		if req == nil {
			return base
		}
		return base.WithValues("namespace", req.Namespace, "name", req.Name, "requestID", req.UID)
	}
}
