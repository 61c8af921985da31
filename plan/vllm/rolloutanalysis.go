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

// A Deployment keeps rolling out even if its new Pods fail requests. A VLLMService therefore only reports a revision
// that fails requests, for as long as the Deployment has that template.

// analyzedRevisions returns the new status.judgedRevisions, which records the revisions that fail requests or are being
// compared with older Pods. If the Deployment's template has an entry, it comes last.
func analyzedRevisions(s Snapshot, now time.Time) []rolloutanalysis.Entry {
	v := s.VLLMService
	if v.Spec.GatewayRef == nil || !s.ownsDeployment() {
		return nil
	}
	analyzer := rolloutanalysis.Analyzer{HoldRolloutOn: v.Spec.GatewayRef.HoldRolloutOn, Report: podreport.Read(s.Route.HTTPRoute, v.UID), Now: now}
	analyzer.Replica = func(name string) []*corev1.Pod {
		if i := slices.IndexFunc(s.Pods, func(p *corev1.Pod) bool { return p.Name == name }); i >= 0 {
			return s.Pods[i : i+1]
		}
		return nil
	}
	failed, open := analyzer.Review(v.Status.JudgedRevisions)
	deployed, pods := deployedRevision(s.Deployment), currentPods(s)
	failed = slices.DeleteFunc(failed, func(e rolloutanalysis.Entry) bool {
		return e.Revision != deployed && !slices.ContainsFunc(pods, belongsTo(e))
	})
	if i := slices.IndexFunc(failed, func(e rolloutanalysis.Entry) bool { return e.Revision == deployed }); i >= 0 {
		return slices.Concat(failed[:i], failed[i+1:], failed[i:i+1])
	}
	// A suspect (a new Pod that is blamed for failed requests) stays on record after the last old Pod has gone, so that
	// it still receives no requests.
	if open != nil && analyzer.Compares() && len(rolloutanalysis.Suspects([]rolloutanalysis.Entry{*open}, deployed)) > 0 {
		return append(failed, *open)
	}
	// Pods that fail requests are not used as a baseline. Otherwise, a return to an earlier manifest could be blamed
	// for the failures.
	if !analyzer.Compares() || len(byReplicaSet(slices.DeleteFunc(pods, belongsTo(failed...)))) < 2 {
		return failed
	}
	if open == nil || open.Revision != deployed {
		open = cmp.Or(openComparison(s, analyzer), open)
	}
	if open == nil {
		return failed
	}
	return append(failed, *open)
}

// deployedRevision returns a revision name for a Deployment's Pod template: the Deployment's name and a hash of the
// template.
func deployedRevision(d *appsv1.Deployment) string {
	template, _ := json.Marshal(&d.Spec.Template) //nolint:errchkjson // It was decoded from the API.
	return d.Name + "-" + revision.Hash(template, nil)
}

func belongsTo(entries ...rolloutanalysis.Entry) func(*corev1.Pod) bool {
	pods := podreport.PodsOf(entries...)
	return func(p *corev1.Pod) bool { return pods.Include(p.Labels) }
}

// byReplicaSet groups Pods by their pod-template-hash label.
func byReplicaSet(pods []*corev1.Pod) map[string][]*corev1.Pod {
	sets := map[string][]*corev1.Pod{}
	for _, p := range pods {
		hash := p.Labels[appsv1.DefaultDeploymentUniqueLabelKey]
		sets[hash] = append(sets[hash], p)
	}
	return sets
}

// openComparison returns a new status.judgedRevisions entry for the Pods of the Deployment's current template, or nil
// while it is unclear which Pods those are.
//
// The Pods have to be identified indirectly, because the manager may not be allowed to read ReplicaSets, and
// Kubernetes' template hash differs between its releases. The new ReplicaSet must have as many Pods as the Deployment
// counts as updated, and earlier entries rule out the Pods of other templates. If several ReplicaSets remain, the new
// one is the ReplicaSet whose oldest Pod was created last.
func openComparison(s Snapshot, analyzer rolloutanalysis.Analyzer) *rolloutanalysis.Entry {
	d, active := s.Deployment, activePods(s)
	if isStatusStale(d) || int(d.Status.Replicas) != len(active) {
		return nil
	}
	entry := analyzer.Open(deployedRevision(d))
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

// checkRequests is the check that fails if requests fail on the Deployment's template or on one of its Pods. It has no
// condition of its own, so the Ready condition reports it.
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
