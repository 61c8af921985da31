package scaletozero

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/swapping"
	"github.com/gangway-serving/gangway/gateway/internal/swapping/kueuequota"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// +kubebuilder:rbac:groups="",resources=nodes;pods;namespaces;resourcequotas;limitranges,verbs=list
// +kubebuilder:rbac:groups=scheduling.volcano.sh,resources=queues;podgroups,verbs=list
// +kubebuilder:rbac:groups=scheduling.k8s.io,resources=priorityclasses,verbs=list
// +kubebuilder:rbac:groups=resource.k8s.io,resources=resourceslices;deviceclasses;devicetaintrules;resourceclaims;resourceclaimtemplates,verbs=list

// SwappableModel is a model with yieldSeconds, as the control plane's caches describe it.
type SwappableModel struct {
	// Settings come from the last translation.
	demand.Settings
	// Pool is the same for all models that can be swapped with each other.
	Pool string
	// Conditions come from Gangway's entry in the status of the model's route.
	Conditions []metav1.Condition
	// Reports come from the proxy Pods of all Gateways that route to the model.
	Reports []ProxyReport
}

// Decision is what to store in the route of a SwappableModel.
type Decision struct {
	// Model is a modelinfo.ID.Key.
	Model string
	Idle  metav1.Condition
	Swap  swapstate.State
}

// Pass contains all models with yieldSeconds. They are decided together so that no two of them count on the same GPUs.
type Pass []SwappableModel

// Decide returns a Decision for each model, in the order in which to store them, and the recheckAt of swapping.Decide. It lists
// nodes, Pods and models only while some model needs capacity.
func (p Pass) Decide(ctx context.Context, live client.Reader, now time.Time) (_ []Decision, recheckAt time.Time, err error) {
	all := p.models(now)
	var cluster *swapping.Cluster
	if needsCluster(all) {
		cluster, err = readCluster(ctx, live, all, now)
		if err != nil {
			return nil, time.Time{}, err
		}
	}
	decided, recheckAt := swapping.Decide(all, cluster, now)
	decisions := make([]Decision, len(decided))
	for i, d := range decided {
		decisions[i] = Decision{Model: p[i].Model, Idle: p[i].idleCondition(d, now), Swap: d.Swap}
	}
	// Victims come first, and the models that are swapped in come last. If a write fails, no model then counts on capacity that is
	// not being freed.
	rank := map[swapstate.Phase]int{swapstate.Yielded: -1, swapstate.Next: 1, swapstate.Activated: 1}
	slices.SortStableFunc(decisions, func(a, b Decision) int { return cmp.Compare(rank[a.Swap.Phase], rank[b.Swap.Phase]) })
	return decisions, recheckAt, nil
}

func needsCluster(all []swapping.Model) bool {
	return slices.ContainsFunc(all, func(m swapping.Model) bool { return m.NeedsCluster() })
}

func (p Pass) models(now time.Time) []swapping.Model {
	all := make([]swapping.Model, len(p))
	for i, m := range p {
		all[i] = swapping.Model{
			ID: modelinfo.ParseKey(m.Model), Pool: m.Pool, YieldAfter: m.Yield, BufferTimeout: m.Hold,
			Swap: swapstate.Read(m.Conditions), IsAtZero: meta.IsStatusConditionTrue(m.Conditions, names.ConditionIdle),
			Demand:          readSchedule(m.Conditions, now).addTo(combineReports(m.Reports, m.Idle), m.Settings),
			IsUnschedulable: m.Unschedulable, IsFreeingCapacity: m.FreesRoom, FailsToStart: m.FailsToStart,
		}
	}
	return all
}

// readCluster reads the nodes, Pods and quotas that swapping needs, and calls Observe on each model. It returns nil if
// the control plane is not allowed to list all nodes and Pods.
func readCluster(ctx context.Context, live client.Reader, all []swapping.Model, now time.Time) (*swapping.Cluster, error) {
	var classes schedulingv1.PriorityClassList
	switch err := live.List(ctx, &classes); {
	case apierrors.IsForbidden(err):
		logMissingPermission(ctx, err.Error())
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("list PriorityClasses: %w", err)
	}
	found, err := nodeinventory.ReadAt(ctx, live, "", now)
	if err != nil {
		return nil, err
	}
	if len(found.Missing) > 0 {
		logMissingPermission(ctx, found.Missing[0])
		return nil, nil
	}
	if !found.Limits.AreKnown() {
		ctrl.LoggerFrom(ctx).Info("Model swapping ignores quotas or queues, because they cannot be listed; check the ClusterRole gangway-gateway")
	}
	if dra := found.DRA; dra != nil && (dra.Catalog.IsDenied || dra.HasUnreadClaims()) {
		ctrl.LoggerFrom(ctx).Info("Model swapping ignores DRA devices, because they cannot be listed; check the ClusterRole gangway-gateway")
	}
	// The models are read last, so that their status includes any recovery or rollout for which a Pod was deleted.
	objects, err := listModels(ctx, live, all)
	if err != nil {
		return nil, err
	}
	pods := map[modelinfo.ID][]*corev1.Pod{}
	for i := range found.Pods {
		if owner := capacity.OwnerOf(&found.Pods[i]); objects[owner] != nil {
			pods[owner] = append(pods[owner], &found.Pods[i])
		}
	}
	for i := range all {
		if m := &all[i]; objects[m.ID] != nil {
			m.Observe(objects[m.ID], pods[m.ID], classes.Items)
		}
	}
	cluster := &swapping.Cluster{Cluster: found.Cluster, Pods: found.Pods}
	if slices.ContainsFunc(all, func(m swapping.Model) bool { return m.UsesKueue() }) {
		cluster.Kueue, err = kueuequota.Read(ctx, live)
		if err != nil {
			return nil, err
		}
		cluster.Kueue.Resolve(cluster.Pods)
	}
	return cluster, nil
}

// listModels reads the ModelServing or VLLMService objects of the given models. It makes one API call for each
// combination of namespace and kind.
func listModels(ctx context.Context, live client.Reader, all []swapping.Model) (map[modelinfo.ID]metav1.Object, error) {
	kinds := sets.New[modelinfo.ID]()
	for i := range all {
		kinds.Insert(modelinfo.ID{Namespace: all[i].Namespace, Kind: all[i].Kind})
	}
	objects := map[modelinfo.ID]metav1.Object{}
	for kind := range kinds {
		var list client.ObjectList = &workloadv1alpha1.ModelServingList{}
		if kind.Kind == modelinfo.VLLMService {
			list = &aiinfrav1alpha1.VLLMServiceList{}
		}
		if err := live.List(ctx, list, client.InNamespace(kind.Namespace)); err != nil {
			return nil, fmt.Errorf("list the models of namespace %q: %w", kind.Namespace, err)
		}
		items, _ := meta.ExtractList(list) // This cannot fail, because both types are lists.
		for _, item := range items {
			model := modelinfo.Of(item)
			objects[model.ID] = model.Object
		}
	}
	return objects, nil
}

// logMissingPermission logs that model swapping is disabled for lack of an RBAC permission. The pass does not fail,
// because requests must still scale their models up from zero.
func logMissingPermission(ctx context.Context, reason string) {
	ctrl.LoggerFrom(ctx).Info("Model swapping is disabled until the ClusterRole gangway-gateway is upgraded to this release", "reason", reason)
}
