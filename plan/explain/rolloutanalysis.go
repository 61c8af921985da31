package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/duration"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/internal/rolloutanalysis"
)

// heldRollout explains a ModelServing whose update revision, or one of its Pods, fails requests.
func (x *explanation) heldRollout() []Finding {
	st := &x.plan.Status
	if rolloutanalysis.FailureOf(st.JudgedRevisions, st.UpdateRevision) == nil {
		found := suspectPods(rolloutanalysis.Suspects(st.JudgedRevisions, st.UpdateRevision), x.ms.Namespace, x.Now)
		for i := range found {
			found[i].Next = []Step{{Action: "holds the rollout until the Pod is deleted, and sends it a request only if no other Pod can take it"}}
		}
		return found
	}
	return []Finding{{
		Subject: "ModelServing", Names: []string{x.ms.Name}, State: "rollout held because revision " + st.UpdateRevision + " is failing requests",
		Why:    append(whyRevisionFails(st.JudgedRevisions, st.UpdateRevision, x.Now), x.onlyNewPod()...),
		Next:   []Step{{Action: "keeps the old Pods, and sends a request to the new Pods only if no old Pod can take it"}},
		Advice: modelinfo.AdviceForFailingRevision(x.ms),
	}}
}

// onlyNewPod returns a caveat if the held rollout has only one new Pod, because the evidence then cannot distinguish a
// bad revision from a faulty node.
func (x *explanation) onlyNewPod() []string {
	st := &x.plan.Status
	isNew := podreport.PodsOf(slices.DeleteFunc(slices.Clone(st.JudgedRevisions), func(e rolloutanalysis.Entry) bool { return e.Revision != st.UpdateRevision })...)
	pods := slices.DeleteFunc(slices.Clone(x.snapshot.Pods), func(p *corev1.Pod) bool { return !isNew.Include(p.Labels) || p.Spec.NodeName == "" })
	if len(pods) != 1 || len(rolloutanalysis.DeletedSuspects(st.JudgedRevisions, st.UpdateRevision)) > 0 {
		return nil
	}
	return []string{fmt.Sprintf("%s is the only new Pod, so a faulty GPU on node %s would look the same", pods[0].Name, pods[0].Spec.NodeName)}
}

// failingDeployment explains a VLLMService whose template, or one of its Pods, fails requests. st is its new status.
func failingDeployment(v *aiinfrav1alpha1.VLLMService, st *aiinfrav1alpha1.VLLMServiceStatus, now time.Time) []Finding {
	ready := meta.FindStatusCondition(st.Conditions, aiinfrav1alpha1.ConditionReady)
	if ready == nil || len(st.JudgedRevisions) == 0 {
		return nil
	}
	deployed := st.JudgedRevisions[len(st.JudgedRevisions)-1].Revision
	if ready.Reason != workloadv1alpha1.ReasonNewRevisionFails {
		return suspectPods(rolloutanalysis.Suspects(st.JudgedRevisions, deployed), v.Namespace, now)
	}
	return []Finding{{
		Subject: "VLLMService", Names: []string{v.Name}, State: "new version is failing requests", Why: whyRevisionFails(st.JudgedRevisions, deployed, now),
		Advice: "apply the previous manifest, or accept the new version with " + modelinfo.AcceptCommand(fmt.Sprintf("vllm/%s -n %s", v.Name, v.Namespace)),
	}}
}

func suspectPods(suspects []rolloutanalysis.Suspect, namespace string, now time.Time) (found []Finding) {
	for _, s := range suspects {
		found = append(found, Finding{
			Subject: "Pod", Names: []string{s.Name}, State: "failing requests on " + rolloutanalysis.DescribeNodes(&s),
			Why:    describeFailure(rolloutanalysis.DescribeSuspect(&s), &s.Failure, now),
			Advice: modelinfo.AdviceForSuspect(&s, namespace),
		})
	}
	return found
}

func whyRevisionFails(entries []rolloutanalysis.Entry, revision string, now time.Time) []string {
	f := rolloutanalysis.FailureOf(entries, revision)
	why := describeFailure(rolloutanalysis.Describe(f), f, now)
	for _, s := range rolloutanalysis.DeletedSuspects(entries, revision) {
		why = append(why, fmt.Sprintf("Pod %s failed requests on %s earlier, and replacing it did not help", s.Name, rolloutanalysis.DescribeNodes(&s)))
	}
	return why
}

func describeFailure(evidence string, f *workloadv1alpha1.RevisionFailure, now time.Time) []string {
	why := []string{fmt.Sprintf("%s ago, %s", duration.HumanDuration(now.Sub(f.Time.Time)), evidence)}
	if len(f.Clients) > 0 {
		why = append(why, "the requests came from "+words.Join(f.Clients))
	}
	if len(f.RequestIDs) > 0 {
		why = append(why, "sample request IDs from the access log: "+strings.Join(f.RequestIDs, ", "))
	}
	return why
}
