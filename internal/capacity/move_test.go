package capacity_test

import (
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

func TestRoomToMove(t *testing.T) {
	waiting := func(limits string, edits ...func(*corev1.Pod)) []corev1.Pod {
		pod := podOf("job", limits)
		for _, edit := range edits {
			edit(&pod)
		}
		return []corev1.Pod{pod}
	}
	onlyFirstNode := func(pod *corev1.Pod) { pod.Spec.NodeSelector = map[string]string{corev1.LabelHostname: "node-0"} }
	gated := func(pod *corev1.Pod) { pod.Spec.SchedulingGates = []corev1.PodSchedulingGate{{Name: "kueue"}} }
	inQueue := func(pod *corev1.Pod) { pod.Spec.SchedulerName = podmeta.SchedulerVolcano }
	withClaim := func(pod *corev1.Pod) {
		pod.Spec.Volumes = []corev1.Volume{{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{}}}
	}
	quota := func(gpus string) capacity.Rules {
		var q corev1.ResourceQuota
		q.Namespace, q.Spec.Hard = "team", resources("requests.nvidia.com/gpu="+gpus)
		q.Status.Hard = q.Spec.Hard
		return capacity.Rules{Quotas: []corev1.ResourceQuota{q}}
	}
	queue := capacity.Rules{Queues: []capacity.Queue{{Name: "default", Capability: resources("gpu=1")}}}
	// In each case, a replica with one GPU leaves node-0, and each node has one GPU.
	for name, tc := range map[string]struct {
		nodes     int
		others    []corev1.Pod
		replica   func(*corev1.Pod)
		rules     capacity.Rules
		isPartial bool
		want      bool
	}{
		"a free node":                            {nodes: 2, want: true},
		"only its own node":                      {nodes: 1},
		"a full cluster":                         {nodes: 2, others: running("other", "gpu=1", 1)},
		"a job waits for the free node":          {nodes: 2, others: waiting("gpu=1")},
		"a job waits, and two nodes are free":    {nodes: 3, others: waiting("gpu=1"), want: true},
		"a job waits that fits nowhere":          {nodes: 2, others: waiting("gpu=8"), want: true},
		"a job waits that needs no GPU":          {nodes: 2, others: waiting("cpu=32"), want: true},
		"a gated job":                            {nodes: 2, others: waiting("gpu=1", gated), want: true},
		"a job waits for the failing node":       {nodes: 2, others: waiting("gpu=1", onlyFirstNode), want: true},
		"a volume may tie it to its node":        {nodes: 2, others: waiting("gpu=1", onlyFirstNode), replica: withClaim},
		"a volume, and no job waits":             {nodes: 2, replica: withClaim, want: true},
		"it fills its quota":                     {nodes: 2, rules: quota("1"), want: true},
		"its quota was lowered":                  {nodes: 2, rules: quota("0")},
		"it fills its queue":                     {nodes: 3, replica: inQueue, rules: queue, want: true},
		"a job waits for its place in the queue": {nodes: 3, others: waiting("gpu=1", inQueue), replica: inQueue, rules: queue},
		"some Pods are unknown":                  {nodes: 2, isPartial: true},
	} {
		t.Run(name, func(t *testing.T) {
			all, pods := nodes(tc.nodes, "gpu=1"), slices.Concat(running("chat", "gpu=1", 0), tc.others)
			for i := range all {
				all[i].Name = fmt.Sprint("node-", i)
				all[i].Labels = map[string]string{corev1.LabelHostname: all[i].Name}
			}
			for i := range pods {
				resources := &pods[i].Spec.Containers[0].Resources
				pods[i].Name, pods[i].ResourceVersion, resources.Requests = fmt.Sprint("pod-", i), "1", resources.Limits
			}
			if tc.replica != nil {
				tc.replica(&pods[0])
			}
			c := capacity.New(all, pods)
			c.Limits, c.IsPartial = capacity.NewLimits(tc.rules, pods), tc.isPartial
			// The second call shows that the first one has left the shared cluster unchanged.
			for range 2 {
				if got := c.HasRoomToMove(capacity.Move{Pods: []*corev1.Pod{pods[0].DeepCopy()}, From: "node-0"}, pods); got != tc.want {
					t.Errorf("got %v, want %v", got, tc.want)
				}
			}
			if !tc.isPartial {
				var summary capacity.Summary
				pods[0].Labels = map[string]string{podmeta.LabelModelServing: "chat"}
				for i := range pods {
					summary.Add(&pods[i])
				}
				view := summary.View(&corev1.NodeList{Items: all}, tc.rules)
				if got := view.Cluster.HasRoomToMove(capacity.Move{Pods: []*corev1.Pod{&pods[0]}, From: "node-0"}, view.Pods); got != tc.want {
					t.Errorf("got %v from a summary, want %v", got, tc.want)
				}
			}
		})
	}
}
