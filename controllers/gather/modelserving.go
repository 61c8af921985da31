// Package gather reads the cluster state that the planners need, and returns it as a snapshot. It does not make
// decisions.
package gather

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/moveroom"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/kube/ownerindex"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// ModelServings gathers the snapshots from which ModelServings are planned.
type ModelServings struct {
	// Cache is the manager's cached reader. It must have the indexes that Index registers.
	Cache client.Reader
	// Live reads directly from the API server. Its uses include Nodes that are not in the cache, Events, and finding
	// capacity to move a replica to another node.
	Live client.Reader
	// Moves checks that the cluster has capacity to move a failing replica to another node. If it is nil, each Snapshot
	// call that needs the check reads the cluster through Live.
	Moves *moveroom.Gate
	// Schedulers returns which gang schedulers are installed, and their features. If it reports that a scheduler's
	// PodGroups are served, their owner index must already be registered.
	Schedulers func(context.Context) (schedulers.Set, error)
	// Volcano reads Volcano's queues and configuration. If it is nil, Live is used.
	Volcano gang.Get
	// Route gathers the objects needed to plan the model's HTTPRoute.
	Route func(context.Context, *workloadv1alpha1.ModelServing) (route.Input, error)
	// Unread returns a snapshot without the objects of the healthy, unchanged ServingGroups that the planner remembers
	// (see plan.Memo.Unread). If it is nil, all objects are examined.
	Unread func(state.Snapshot) state.Snapshot
	// Downloads reads the Jobs that download weights, and their Pods. If it is nil, Live is used.
	Downloads client.Reader
}

// Snapshot gathers the observed state of ms. Its objects belong to the cache and must not be changed.
func (g *ModelServings) Snapshot(ctx context.Context, ms *workloadv1alpha1.ModelServing) (state.Snapshot, error) {
	s := state.Snapshot{ModelServing: ms}
	var err error
	if s.Schedulers, err = g.Schedulers(ctx); err != nil {
		return s, err
	}
	if s.Schedulers.Volcano.Support.PodGroups {
		namespace, err := Namespace(ctx, g.Cache, ms.Namespace)
		if err != nil {
			return s, err
		}
		s.Schedulers.Volcano.Support.NamespaceQueue = namespace.Annotations[names.AnnotationQueue]
	}

	// List the orphans first, so that an object that is adopted between the two lists is not missing from both.
	if err := g.addOrphans(ctx, &s); err != nil {
		return s, err
	}
	if s.Revisions, err = owned(ctx, g, ms, &appsv1.ControllerRevision{}, &appsv1.ControllerRevisionList{}); err != nil {
		return s, err
	}
	if s.Pods, err = owned(ctx, g, ms, &corev1.Pod{}, &corev1.PodList{}); err != nil {
		return s, err
	}
	s.Blockers.Devices = readDeviceFailures(ctx, g.Live, s.Pods)
	if s.Services, err = owned(ctx, g, ms, &corev1.Service{}, &corev1.ServiceList{}); err != nil {
		return s, err
	}
	if s.Gangs, err = g.gangs(ctx, &s); err != nil {
		return s, err
	}

	// Read the route (below) only after the lists above. They show whether the cache has the last write of the route's
	// Service, so reading the route earlier could return a stale Service unnoticed.
	if err := g.addVolcano(ctx, &s); err != nil {
		return s, err
	}
	if s.Route, err = g.Route(ctx, ms); err != nil {
		return s, err
	}
	s.Weights, err = weightsReader{cache: g.Cache, live: g.Live, downloads: g.Downloads}.read(ctx, ms, ms.Spec.Weights, weightsStatus{ms.Status.Weights, ms.Status.Conditions}, s.Pods)
	if err != nil {
		return s, err
	}
	unread := s
	if g.Unread != nil {
		unread = g.Unread(s)
	}
	if err := g.addMissingRevisions(ctx, &s, unread.MissingRevisions()); err != nil {
		return s, err
	}
	err = g.addNodes(ctx, &s, unread.Pods)
	return s, err
}

// addNodes adds to the snapshot the few Nodes that affect the plan, and which replicas can move. The unread argument
// holds the Pods that the planner must examine, which excludes the Pods of healthy, unchanged ServingGroups.
func (g *ModelServings) addNodes(ctx context.Context, s *state.Snapshot, unread []*corev1.Pod) (err error) {
	s.Nodes, err = readNodes(ctx, g.Cache, g.Live, unread, modelinfo.DrainingNodes(&s.ModelServing.Status))
	if err != nil {
		return err
	}
	if err := g.addDisruptedNodes(ctx, s); err != nil {
		return err
	}
	if err := g.addOtherNodes(ctx, s); err != nil {
		return err
	}
	if g.Moves != nil {
		s.Moves = g.Moves.Confirm(ctx, s.ModelServing, s.Pods, s.Nodes)
		return nil
	}
	s.Moves, err = moveroom.Confirm(s.ModelServing, s.Pods, s.Nodes, func() (capacity.View, error) {
		found, err := nodeinventory.Read(ctx, g.Live, s.ModelServing.Namespace)
		return found.View, err
	})
	return err
}

// addMissingRevisions reads the ControllerRevisions that are in use but not in the cache from the API server. Another
// client may have removed the label that the cache selects by. Without these revisions, the ServingGroups that are
// protected from a rollout could not be recreated.
func (g *ModelServings) addMissingRevisions(ctx context.Context, s *state.Snapshot, missing []string) error {
	get := func(name string) (*appsv1.ControllerRevision, error) {
		rev := &appsv1.ControllerRevision{}
		err := g.Live.Get(ctx, client.ObjectKey{Namespace: s.ModelServing.Namespace, Name: name}, rev)
		if err != nil {
			return nil, client.IgnoreNotFound(err)
		}
		return rev, nil
	}
	for _, name := range missing {
		rev, err := podmeta.FindRevision(s.ModelServing, name, get)
		if err != nil {
			return fmt.Errorf("get ControllerRevision %q: %w", name, err)
		}
		if rev != nil {
			s.Revisions = append(s.Revisions, rev)
		}
	}
	return nil
}

func (g *ModelServings) addOrphans(ctx context.Context, s *state.Snapshot) error {
	lists := []client.ObjectList{&appsv1.ControllerRevisionList{}, &corev1.PodList{}, &corev1.ServiceList{}}
	for _, api := range s.Schedulers.ServedAPIs() {
		if _, holdQuota := api.(gang.QuotaAPI); !holdQuota {
			lists = append(lists, api.NewGangList())
		}
	}
	for _, list := range lists {
		if err := g.list(ctx, s.ModelServing, ownerindex.OrphansOf(s.ModelServing.Name), list); err != nil {
			return err
		}
		items, err := meta.ExtractList(list)
		if err != nil {
			return fmt.Errorf("read the %T: %w", list, err)
		}
		for _, item := range items {
			s.Orphans = append(s.Orphans, item.(metav1.Object))
		}
	}
	return nil
}

// list fills list with the cached objects in the namespace of ms that the owner index lists under owner.
func (g *ModelServings) list(ctx context.Context, ms *workloadv1alpha1.ModelServing, owner string, list client.ObjectList) error {
	err := g.Cache.List(ctx, list, client.InNamespace(ms.Namespace),
		client.MatchingFields{ownerindex.Field: owner}, client.UnsafeDisableDeepCopy)
	if err != nil {
		return fmt.Errorf("list the %T of ModelServing %q: %w", list, ms.Name, err)
	}
	return nil
}

// readNodes returns, by name, the Nodes of terminating Pods and the Nodes named in others. Nodes that do not exist are
// omitted.
func readNodes(ctx context.Context, cache, live client.Reader, pods []*corev1.Pod, others []string) (map[string]*corev1.Node, error) {
	wanted := sets.New(others...)
	for _, pod := range pods {
		if pod.DeletionTimestamp != nil && pod.Spec.NodeName != "" {
			wanted.Insert(pod.Spec.NodeName)
		}
	}
	var nodes map[string]*corev1.Node
	if len(wanted) > 0 {
		nodes = map[string]*corev1.Node{}
	}
	for name := range wanted {
		node := &corev1.Node{}
		err := cache.Get(ctx, client.ObjectKey{Name: name}, node)
		if apierrors.IsNotFound(err) {
			// Confirm with the API server, because the Pods of a deleted Node are force deleted, and the cache may be
			// stale.
			err = live.Get(ctx, client.ObjectKey{Name: name}, node)
		}
		switch {
		case apierrors.IsNotFound(err):
			continue
		case err != nil:
			return nil, fmt.Errorf("get Node %q: %w", name, err)
		}
		nodes[name] = node
	}
	return nodes, nil
}

func pointers[T any](items []T) []*T {
	if len(items) == 0 {
		return nil
	}
	out := make([]*T, len(items))
	for i := range items {
		out[i] = &items[i]
	}
	return out
}
