package rolloutanalysis

import (
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

var firstVerdict = time.Unix(1000, 0)

func pod(name, uid, node string, created time.Duration) *corev1.Pod {
	return &corev1.Pod{
		Name: name, UID: types.UID(uid), CreationTimestamp: metav1.NewTime(firstVerdict.Add(created)),
		Spec: corev1.PodSpec{NodeName: node},
	}
}

// blame returns an entry after the Gateway has reported the first of some Pods as a suspect.
func blame(e Entry, pods ...*corev1.Pod) Entry {
	j := Analyzer{Now: firstVerdict, Report: &podreport.Report{Failure: &podreport.Failure{
		Comparison: podreport.ComparisonKey(&e), Suspects: []podreport.Suspect{{Pod: podreport.Key(pods[0])}},
		Evidence: workloadv1alpha1.RevisionFailure{Time: metav1.NewTime(firstVerdict)},
	}}}
	j.Replica = func(name string) []*corev1.Pod {
		return slices.DeleteFunc(slices.Clone(pods), func(p *corev1.Pod) bool { return p.Name != name })
	}
	failed, open := j.Review([]Entry{e})
	if open != nil {
		return *open
	}
	return failed[0]
}

func TestWhenASecondSuspectBlamesTheRevision(t *testing.T) {
	const blamesPod, blamesRevision = workloadv1alpha1.ReasonNewPodFails, workloadv1alpha1.ReasonNewRevisionFails
	first := pod("a", "1", "node-1", -time.Minute)
	evicted := first.DeepCopy()
	evicted.Status.Phase = corev1.PodFailed
	for name, tc := range map[string]struct {
		// pods starts with the second suspect.
		pods []*corev1.Pod
		want string
	}{
		"the replacement on another node":          {[]*corev1.Pod{pod("a", "2", "node-2", time.Minute)}, blamesRevision},
		"the replacement on the same node":         {[]*corev1.Pod{pod("a", "2", "node-1", time.Minute)}, blamesPod},
		"a replacement with another name":          {[]*corev1.Pod{pod("b", "2", "node-2", time.Minute)}, blamesRevision},
		"the replacement of an evicted Pod":        {[]*corev1.Pod{pod("b", "2", "node-2", time.Minute), evicted}, blamesRevision},
		"a later Pod beside a good replacement":    {[]*corev1.Pod{pod("b", "3", "node-3", time.Hour), pod("a", "2", "node-2", time.Minute)}, blamesPod},
		"an earlier Pod":                           {[]*corev1.Pod{pod("b", "2", "node-2", -time.Hour)}, blamesPod},
		"another Pod while the first still exists": {[]*corev1.Pod{pod("b", "2", "node-2", time.Minute), first}, blamesPod},
	} {
		opened := *Analyzer{Now: firstVerdict}.Open("r")
		e := blame(opened, first)
		if podreport.ComparisonKey(&e) == podreport.ComparisonKey(&opened) {
			t.Fatal("the first suspect's failures still count")
		}
		if got, _ := Blame([]Entry{blame(e, tc.pods...)}, "r"); got != tc.want {
			t.Errorf("%s: the reason is %q, want %q", name, got, tc.want)
		}
	}
}
