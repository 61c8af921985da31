package vllm

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/internal/rolloutanalysis"
	"github.com/gangway-serving/gangway/plan/revision"
)

// A Deployment keeps rolling if its new Pods fail. So a VLLMService only reports a version that fails requests, and does
// so for as long as the Deployment has that template.

// judgedRevisions returns the new status.judgedRevisions. The entry of the Deployment's template, if there is one, comes last.
func judgedRevisions(s Snapshot, now time.Time) []rolloutanalysis.Entry {
	v := s.VLLMService
	if v.Spec.GatewayRef == nil || !s.ownsDeployment() {
		return nil
	}
	judge := rolloutanalysis.Analyzer{HoldRolloutOn: v.Spec.GatewayRef.HoldRolloutOn, Report: podreport.Read(s.Route.HTTPRoute, v.UID), Now: now}
	judge.Replica = func(name string) []*corev1.Pod {
		if i := slices.IndexFunc(s.Pods, func(p *corev1.Pod) bool { return p.Name == name }); i >= 0 {
			return s.Pods[i : i+1]
		}
		return nil
	}
	failed, open := judge.Review(v.Status.JudgedRevisions)
	deployed, pods := deployedRevision(s.Deployment), currentPods(s)
	failed = slices.DeleteFunc(failed, func(e rolloutanalysis.Entry) bool {
		return e.Revision != deployed && !slices.ContainsFunc(pods, belongsTo(e))
	})
	if i := slices.IndexFunc(failed, func(e rolloutanalysis.Entry) bool { return e.Revision == deployed }); i >= 0 {
		return slices.Concat(failed[:i], failed[i+1:], failed[i:i+1])
	}
	// A suspect stays on record after the last old Pod has gone, so that it still gets no requests.
	if open != nil && judge.Compares() && len(rolloutanalysis.Suspects([]rolloutanalysis.Entry{*open}, deployed)) > 0 {
		return append(failed, *open)
	}
	// No version is compared with Pods that fail requests, or the return to an earlier manifest could be blamed.
	if !judge.Compares() || len(byReplicaSet(slices.DeleteFunc(pods, belongsTo(failed...)))) < 2 {
		return failed
	}
	if open == nil || open.Revision != deployed {
		open = cmp.Or(openComparison(s, judge), open)
	}
	if open == nil {
		return failed
	}
	return append(failed, *open)
}

// deployedRevision identifies the template of a Deployment.
func deployedRevision(d *appsv1.Deployment) string {
	template, _ := json.Marshal(&d.Spec.Template) //nolint:errchkjson // It was decoded from the API.
	return d.Name + "-" + revision.Hash(template, nil)
}

func belongsTo(entries ...rolloutanalysis.Entry) func(*corev1.Pod) bool {
	pods := podreport.PodsOf(entries...)
	return func(p *corev1.Pod) bool { return pods.Include(p.Labels) }
}

// byReplicaSet maps each pod-template-hash to its Pods.
func byReplicaSet(pods []*corev1.Pod) map[string][]*corev1.Pod {
	sets := map[string][]*corev1.Pod{}
	for _, p := range pods {
		hash := p.Labels[appsv1.DefaultDeploymentUniqueLabelKey]
		sets[hash] = append(sets[hash], p)
	}
	return sets
}

// openComparison returns an entry for the Pods of the Deployment's template, or nil while it is unclear which Pods these are.
//
// The manager may not be allowed to read ReplicaSets, and Kubernetes' hash of a template differs between its releases. But the
// Deployment counts its updated Pods, and earlier entries rule out the Pods of other templates. Of the ReplicaSets that still fit, the
// new ReplicaSet is the last to have got its first Pod.
func openComparison(s Snapshot, judge rolloutanalysis.Analyzer) *rolloutanalysis.Entry {
	d, active := s.Deployment, activePods(s)
	if isStatusStale(d) || int(d.Status.Replicas) != len(active) {
		return nil
	}
	entry := judge.Open(deployedRevision(d))
	ofOtherTemplates := slices.DeleteFunc(slices.Clone(s.VLLMService.Status.JudgedRevisions), func(e rolloutanalysis.Entry) bool { return e.Revision == entry.Revision })
	byCreation := func(a, b *corev1.Pod) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	}
	var firstPods []*corev1.Pod
	for _, pods := range byReplicaSet(slices.DeleteFunc(active, belongsTo(ofOtherTemplates...))) {
		if len(pods) == int(d.Status.UpdatedReplicas) {
			firstPods = append(firstPods, slices.MinFunc(pods, byCreation))
		}
	}
	if len(firstPods) == 0 {
		return nil
	}
	hash := slices.MaxFunc(firstPods, byCreation).Labels[appsv1.DefaultDeploymentUniqueLabelKey]
	entry.PodSelector = labels.Set{appsv1.DefaultDeploymentUniqueLabelKey: hash}.String()
	return entry
}

// checkRequests fails if the Deployment's template or one of its Pods fails requests. It has no condition of its own: Ready reports it.
func checkRequests(s Snapshot, entries []rolloutanalysis.Entry) result {
	if len(entries) == 0 {
		return passed("", "")
	}
	switch reason, evidence := rolloutanalysis.Blame(entries, deployedRevision(s.Deployment)); reason {
	case workloadv1alpha1.ReasonNewRevisionFails:
		return pending(reason, evidence+"; a Deployment does not stop its rollout for failed requests, so apply the previous manifest")
	case workloadv1alpha1.ReasonNewPodFails:
		return pending(reason, evidence+", so check its node and delete the Pod")
	}
	return passed("", "")
}
