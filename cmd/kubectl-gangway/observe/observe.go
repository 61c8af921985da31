// Package observe reads the objects that belong to a ModelServing or VLLMService, from a cluster or from files. Like
// the controllers, it uses package gather, so that the planner gets the same input.
package observe

import (
	"context"
	"fmt"
	"reflect"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/kube/ownerindex"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// Source provides Kubernetes objects from a cluster or from a set of files.
type Source interface {
	client.Reader
	// HasKind reports whether the API server serves a kind.
	HasKind(schema.GroupVersionKind) (bool, error)
	// HasSpecField reports whether the spec of a kind has a field.
	HasSpecField(kind schema.GroupVersionKind, field string) (bool, error)
}

// Observer reads a model's objects from a Source, and builds the snapshots that the planners take as input.
type Observer struct {
	source        Source
	modelServings *gather.ModelServings
	vllmServices  *gather.VLLMServices
	missing       *missing
	// isFiles is true if the source is a set of files instead of a cluster. An object that is missing from the files,
	// such as a Gateway, probably still exists in the cluster.
	isFiles bool
}

// New returns an Observer that reads from source.
func New(source Source) (*Observer, error) {
	missing := &missing{gateways: map[client.ObjectKey]bool{}}
	cache := &reader{source: source, selector: gather.Selector, indexes: memoryclient.Indexes{}, missing: missing}
	live := &reader{source: source, selector: everything, missing: missing}
	if err := gather.Index(context.Background(), cache.indexes); err != nil {
		return nil, err
	}
	for _, api := range schedulers.APIs {
		if err := ownerindex.Add(context.Background(), cache.indexes, api.NewGang()); err != nil {
			return nil, err
		}
	}
	if err := gather.IndexRoutes(context.Background(), cache.indexes); err != nil {
		return nil, err
	}
	serves := func(kinds ...schema.GroupVersionKind) func(context.Context) (bool, error) {
		return func(context.Context) (bool, error) {
			for _, kind := range kinds {
				if has, err := source.HasKind(kind); !has || err != nil {
					return false, err
				}
			}
			return true, nil
		}
	}
	gatewayAPI := schema.GroupVersion(gatewayv1.GroupVersion)
	routes := &gather.Routes{
		Cache: cache, Live: live,
		Watched:   func(string) bool { return true },
		Installed: serves(gatewayAPI.WithKind("Gateway"), gatewayAPI.WithKind("HTTPRoute")),
	}
	return &Observer{
		source: source, missing: missing, isFiles: memoryclient.IsOffline(source),
		modelServings: &gather.ModelServings{
			Cache: cache, Live: live, Route: routes.ForModelServing,
		},
		vllmServices: &gather.VLLMServices{
			Cache: cache, Live: live, Pods: live, Routes: routes, Monitors: serves(vllm.ServiceMonitorKind()),
		},
	}, nil
}

// detectSchedulers detects which gang schedulers are installed, and which features they support.
func detectSchedulers(source Source, ms *workloadv1alpha1.ModelServing) (schedulers.Set, error) {
	set, err := schedulers.Detect(
		func(api gang.API) (bool, error) { return source.HasKind(api.GangKind()) },
		func(field string) (bool, error) { return source.HasSpecField(volcano.API.GangKind(), field) })
	// Read Workloads only for models that use Kueue, because many users may not read them.
	if err == nil && kueue.QueueOf(ms) != "" {
		set.Kueue.Served, err = source.HasKind(kueue.API.GangKind())
	}
	return set, err
}

// ModelServing returns the snapshot that the planner needs for a ModelServing.
func (o *Observer) ModelServing(ctx context.Context, ms *workloadv1alpha1.ModelServing) (state.Snapshot, error) {
	reader := *o.modelServings
	reader.Schedulers = func(context.Context) (schedulers.Set, error) { return detectSchedulers(o.source, ms) }
	s, err := reader.Snapshot(ctx, ms)
	if err != nil {
		return s, fmt.Errorf("read the objects of ModelServing %q: %w", ms.Name, err)
	}
	o.assumeGateway(ctx, ms, &s.Route)
	o.assumeQueue(&s)
	o.assumeKueue(&s)
	o.noteDownload(&s.Weights)
	return s, nil
}

// VLLMService returns the snapshot that the planner needs for a VLLMService.
func (o *Observer) VLLMService(ctx context.Context, v *aiinfrav1alpha1.VLLMService) (vllm.Snapshot, error) {
	s, err := o.vllmServices.Snapshot(ctx, v)
	if err == nil {
		err = o.addKueue(ctx, &s)
	}
	if err != nil {
		return s, fmt.Errorf("read the objects of VLLMService %q: %w", v.Name, err)
	}
	s.Blockers.Queue = volcano.RecallPodObstacles(s.Pods, v.Status.Conditions)
	o.assumeGateway(ctx, v, &s.Route)
	o.noteDownload(&s.Weights)
	return s, nil
}

// Missing returns the API server's messages for objects that the user lacks permission to read. In their place, the
// snapshots assume the most likely state: Nodes still exist, the Gateway accepts the route, and no model in another
// namespace uses the same hostname.
func (o *Observer) Missing() []string { return o.missing.messages }

// noteDownload records that the state of a weights download was read with the user's permissions. If the user may not
// read the download, the planner then relies on the model's status, and the Missing method reports the denial.
func (o *Observer) noteDownload(download *weightsjob.Observed) {
	if reflect.ValueOf(*download).IsZero() {
		return
	}
	download.ByUser = true
	if download.Forbidden != "" {
		o.missing.messages = append(o.missing.messages, download.Forbidden)
	}
}

// assumeQueue recovers the state of a model's Volcano queue from the model's status if the queue could not be read, or
// is not among the files. Queues are cluster-scoped, so many users may not read them.
func (o *Observer) assumeQueue(s *state.Snapshot) {
	v := &s.Schedulers.Volcano
	if v.Queue.Name == "" {
		return
	}
	v.RecallBlocker(s.ModelServing.Status.Conditions)
	if v.Queue.State == volcano.QueueUnknown || o.isFiles && v.Queue.State == volcano.QueueMissing {
		v.Recall(s.ModelServing.Status.Conditions)
	}
}
