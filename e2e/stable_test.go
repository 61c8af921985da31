package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// stablePeriod is how long no object may change until the ModelServing counts as stable.
const stablePeriod = 3 * time.Second

// expectedObjects returns the kinds and names of the objects that a ModelServing must own when its groups have
// the ordinals 0 to replicas-1.
func expectedObjects(ms *workloadv1alpha1.ModelServing) []string {
	var expected []string
	for g := range int(ptr.Deref(ms.Spec.Replicas, 1)) {
		group := names.Group(ms.Name, g)
		if ms.Spec.SchedulerName == names.SchedulerVolcano {
			expected = append(expected, "PodGroup "+group)
		}
		for _, role := range ms.Spec.Template.Roles {
			for r := range int(ptr.Deref(role.Replicas, 1)) {
				id := names.RoleReplica(role.Name, r)
				if role.WorkerTemplate != nil {
					expected = append(expected, "Service "+names.EntryService(group, id))
				}
				for n := range 1 + int(role.WorkerReplicas) {
					expected = append(expected, "Pod "+names.Pod(group, id, n))
				}
			}
		}
	}
	slices.Sort(expected)
	return expected
}

// labeledObjects lists the objects of the same kinds that have the label of the ModelServing, and describes a
// problem if one of the Pods has one.
func labeledObjects(ctx context.Context, ms *workloadv1alpha1.ModelServing) (found []string, problem error) {
	match := []client.ListOption{client.InNamespace(ms.Namespace), client.MatchingLabels{names.LabelModelServing: ms.Name}}
	var podList corev1.PodList
	var services corev1.ServiceList
	var podGroups schedulingv1beta1.PodGroupList
	for _, list := range []client.ObjectList{&podList, &services, &podGroups} {
		if err := k8s.List(ctx, list, match...); err != nil {
			return nil, err
		}
	}
	for i := range podList.Items {
		p := &podList.Items[i]
		found = append(found, "Pod "+p.Name)
		switch {
		case !podReady(p):
			problem = fmt.Errorf("Pod %q is not Ready", p.Name)
		case p.Spec.SchedulerName != ms.Spec.SchedulerName:
			problem = fmt.Errorf("Pod %q has scheduler %q, want %q", p.Name, p.Spec.SchedulerName, ms.Spec.SchedulerName)
		}
	}
	for i := range services.Items {
		if services.Items[i].Spec.ClusterIP == corev1.ClusterIPNone {
			found = append(found, "Service "+services.Items[i].Name)
		}
	}
	for i := range podGroups.Items {
		found = append(found, "PodGroup "+podGroups.Items[i].Name)
	}
	slices.Sort(found)
	return found, problem
}

// waitStable waits until the ModelServing is rolled out and Ready, has exactly the expected objects, and none
// of them has changed for stablePeriod.
func waitStable(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	waitRolledOut(t, ms)
	gangwaytesting.Eventually(t, "the expected objects", func(ctx context.Context) error {
		found, problem := labeledObjects(ctx, ms)
		if diff := cmp.Diff(expectedObjects(ms), found); diff != "" {
			return errors.New("objects (-want +got):\n" + diff)
		}
		return problem
	})
	waitUnchanged(t, ms)
}

// waitUnchanged waits until no object in the Namespace of ms has changed for stablePeriod. Volcano and the
// kubelets write the status of their objects a moment after Gangway.
func waitUnchanged(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	var last map[string]string
	since := time.Now()
	gangwaytesting.Eventually(t, "no more changes", func(context.Context) error {
		current := contents(t, ms)
		if diff := cmp.Diff(last, current); diff != "" {
			last, since = current, time.Now()
			return errors.New("objects still change (-before +after):\n" + diff)
		}
		if unchanged := time.Since(since); unchanged < stablePeriod {
			return fmt.Errorf("no object has changed for %s, want %s", unchanged, stablePeriod)
		}
		return nil
	})
}
