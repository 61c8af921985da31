package gather

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/kube/ownerindex"
	"github.com/gangway-serving/gangway/plan/state"
)

// gangs returns the model's gang objects, such as PodGroups, for all installed schedulers. s must already contain the
// Pods.
func (g *ModelServings) gangs(ctx context.Context, s *state.Snapshot) (all []gang.Object, err error) {
	for _, api := range s.Schedulers.ServedAPIs() {
		var found []gang.Object
		if _, holdQuota := api.(gang.QuotaAPI); holdQuota {
			found, err = g.quotaGangs(ctx, s, api)
		} else {
			found, err = owned(ctx, g, s.ModelServing, api.NewGang(), api.NewGangList())
		}
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	return all, nil
}

// quotaGangs returns the model's gangs that hold quota, such as Kueue Workloads. They have no controller reference, so
// they are found by the model's label. A new gang does not have that label yet, and is found through the gang name on
// its Pods.
func (g *ModelServings) quotaGangs(ctx context.Context, s *state.Snapshot, api gang.API) ([]gang.Object, error) {
	ms, list := s.ModelServing, api.NewGangList()
	if err := g.list(ctx, ms, ownerindex.OrphansOf(ms.Name), list); err != nil {
		return nil, err
	}
	items, err := meta.ExtractList(list)
	if err != nil {
		return nil, fmt.Errorf("read the %T: %w", list, err)
	}
	gangs, isKnown := typed[gang.Object](items), map[string]bool{"": true}
	for _, o := range gangs {
		isKnown[o.GetName()] = true
	}
	for _, pod := range s.Pods {
		name := api.GangOf(pod)
		if isKnown[name] {
			continue
		}
		isKnown[name] = true
		o := api.NewGang()
		if err := g.Cache.Get(ctx, client.ObjectKey{Namespace: ms.Namespace, Name: name}, o); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("get %s %q: %w", api.GangKind().Kind, name, err)
		}
		if isOfPods(o, s.Pods) {
			gangs = append(gangs, o)
		}
	}
	return gangs, nil
}

// isOfPods reports whether one of the Pods owns the gang o. The name alone is not enough, because another workload
// could have a gang with the same name.
func isOfPods(o gang.Object, pods []*corev1.Pod) bool {
	return slices.ContainsFunc(o.GetOwnerReferences(), func(ref metav1.OwnerReference) bool {
		return ref.Kind == "Pod" && slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return pod.Name == ref.Name })
	})
}

// addVolcano adds the state of Volcano's queue and configuration to the snapshot, if the model uses Volcano.
func (g *ModelServings) addVolcano(ctx context.Context, s *state.Snapshot) error {
	support := s.Schedulers.Volcano.Support
	if !volcano.Enabled(s.ModelServing, support) {
		return nil
	}
	get := g.Volcano
	if get == nil {
		get = func(ctx context.Context, key client.ObjectKey, into gang.Object) error {
			return g.Live.Get(ctx, key, into)
		}
	}
	observed, err := volcano.Observe(ctx, get, support, s.ModelServing.Annotations)
	s.Schedulers.Volcano = *observed
	return err
}
