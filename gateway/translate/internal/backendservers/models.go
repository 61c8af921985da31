package backendservers

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// servingPods returns the Pods that a backend selects. For a ModelServing, it omits the Pods that could not serve a
// request.
func servingPods(c *objectindex.Cluster, b *backends.Backend) []*corev1.Pod {
	pods, model := c.Pods(b.Pods), b.OfModel.Model
	if model.Kind != objectindex.ModelServing {
		return pods
	}
	if b.ScaleToZero.Model != "" {
		// Only the manager knows whether a ServingGroup is still in its cold start.
		return slices.DeleteFunc(pods, func(pod *corev1.Pod) bool { return pod.Labels[names.LabelServing] != names.EntryValue })
	}
	targets, err := modelbackends.Targets(c.ModelServings.Get(model.NamespacedName), c.Revisions.Get(model.NamespacedName), c.PodsOfModel(model))
	if err != nil {
		// A broken revision must not cause an outage here, so keep the Pods. The manager reports the error.
		return pods
	}
	return slices.DeleteFunc(pods, func(pod *corev1.Pod) bool {
		// Exclude draining Pods even if they are the last ones, because their drain would not end while they get
		// requests.
		isLastResort := len(targets) == 0 && pod.Annotations[names.AnnotationServedUntil] == ""
		// Terminating Pods stay as draining servers, as in EndpointSlices.
		return !targets.Has(pod.Name) && !isLastResort && pod.DeletionTimestamp == nil
	})
}

// mustFinishDrain reports whether a VLLMService's terminating Pods must get no new requests, even though the model has
// no other servers. Such Pods exit when their requests finish. While a replacement Pod is loading, they may bridge the
// gap. Without a replacement, new requests would only keep them from freeing their GPUs, and would eventually be cut
// off.
func mustFinishDrain(c *objectindex.Cluster, model objectindex.Ref, servers []ir.Endpoint) bool {
	if model.Kind != objectindex.VLLMService || len(servers) == 0 || hasActiveServer(servers) {
		return false
	}
	pods := c.PodsOfModel(model)
	waitsForRequests := func(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil && podstate.HasDrainHook(pod) }
	if !slices.ContainsFunc(pods, waitsForRequests) {
		return false // Pods whose preStop hook only sleeps would not exit any sooner without requests.
	}
	return !slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		hasEnded := pod.DeletionTimestamp != nil || pod.Status.Phase == corev1.PodFailed
		return !hasEnded && !slices.ContainsFunc(pod.Status.Conditions, modelbackends.SaysUnschedulable)
	})
}

func hasActiveServer(servers []ir.Endpoint) bool {
	return slices.ContainsFunc(servers, func(s ir.Endpoint) bool { return !s.Draining })
}
