package preview_test

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
)

// admitPodGroups does what Kueue does with unlimited quota: it admits each complete group of gated Pods, and removes their gates.
func (c *cluster) admitPodGroups(ctx context.Context, namespace string) error {
	var pods corev1.PodList
	err := c.Client.List(ctx, &pods, client.InNamespace(namespace), client.HasLabels{kueue.LabelGroup})
	groups := map[string][]*corev1.Pod{}
	for i := range pods.Items {
		name := kueue.API.GangOf(&pods.Items[i])
		groups[name] = append(groups[name], &pods.Items[i])
	}
	for name, members := range groups {
		isComplete := members[0].Annotations[kueue.Prefix+"pod-group-total-count"] == strconv.Itoa(len(members))
		if !isComplete || !slices.ContainsFunc(members, kueue.IsGated) {
			continue
		}
		err = errors.Join(err, c.admitWorkload(ctx, name, members))
		for _, pod := range members {
			before := pod.DeepCopy()
			pod.Spec.SchedulingGates = nil
			err = errors.Join(err, c.Client.Patch(ctx, pod, client.MergeFrom(before)))
		}
	}
	return err
}

func (c *cluster) admitWorkload(ctx context.Context, name string, members []*corev1.Pod) error {
	counts := map[string]int64{}
	var owners []metav1.OwnerReference
	for _, pod := range members {
		counts[pod.Annotations[kueuepod.AnnotationPodSet]]++
		owners = append(owners, metav1.OwnerReference{APIVersion: "v1", Kind: "Pod", Name: pod.Name, UID: pod.UID})
	}
	var sets []any
	for _, set := range slices.Sorted(maps.Keys(counts)) {
		template := map[string]any{"spec": map[string]any{"containers": []any{map[string]any{"name": "vllm"}}}}
		sets = append(sets, map[string]any{"name": set, "count": counts[set], "template": template})
	}
	workload := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"queueName": kueue.QueueOf(members[0]), "podSets": sets}}}
	workload.SetGroupVersionKind(kueue.API.GangKind())
	workload.SetNamespace(members[0].Namespace)
	workload.SetName(name)
	workload.SetOwnerReferences(owners)
	if err := c.Client.Create(ctx, workload); err != nil {
		return client.IgnoreAlreadyExists(err)
	}
	return c.patchStatus(ctx, workload,
		`{"conditions": [{"type": "Admitted", "status": "True", "reason": "Admitted", "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}`)
}
