package rolloutanalysis

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/words"
)

// If one new Pod fails requests that other new Pods serve, the cause may be a broken GPU, which a rollback would not
// repair. That Pod is recorded as a suspect, and it holds the rollout only until it is deleted. If its successor fails
// on other nodes too, the revision is blamed after all.

// Suspect is a new Pod that fails requests which other new Pods serve. The Pod is blamed instead of its revision.
type Suspect = workloadv1alpha1.SuspectPod

// maxDeletedSuspects limits how many deleted suspect Pods an entry remembers, to bound the size of the status. The most
// recent Pods are kept.
const maxDeletedSuspects = 8

// Suspects returns a revision's existing Pods that fail requests which the revision's other Pods can serve. It returns
// nil once the revision itself is blamed.
func Suspects(entries []Entry, revision string) []Suspect {
	e := entryOf(entries, revision)
	if e.Failure != nil || e.Suspects == nil {
		return nil
	}
	return e.Suspects.Pods
}

// DeletedSuspects returns the Pods that were blamed for failed requests earlier in a revision's rollout, and no longer
// run.
func DeletedSuspects(entries []Entry, revision string) []Suspect {
	if all := entryOf(entries, revision).Suspects; all != nil {
		return all.DeletedPods
	}
	return nil
}

// DescribeSuspect formats the evidence that a single Pod fails requests, for use in a message.
func DescribeSuspect(s *Suspect) string {
	return describe("the new Pod "+s.Name+" on "+DescribeNodes(s), &s.Failure) + "; other new Pods serve the same kind of request"
}

// DescribeNodes formats the nodes of a suspect Pod's replica as "node a" or "nodes a and b".
func DescribeNodes(s *Suspect) string {
	if len(s.Nodes) == 1 {
		return "node " + s.Nodes[0]
	}
	return "nodes " + words.Join(s.Nodes)
}

// noteDeletions moves the suspect Pods that no longer run from all.Pods to all.DeletedPods. A suspect is a new Pod
// whose failed requests are attributed to the Pod itself and not to its revision. The argument can be nil.
func (a Analyzer) noteDeletions(all *workloadv1alpha1.Suspects) {
	if all == nil {
		return
	}
	var running []Suspect
	for _, s := range all.Pods {
		if a.runningReplica(s.Name+"/"+s.UID) == nil {
			all.DeletedPods = append(all.DeletedPods, s)
		} else {
			running = append(running, s)
		}
	}
	all.Pods, all.DeletedPods = running, all.DeletedPods[max(0, len(all.DeletedPods)-maxDeletedSuspects):]
}

// runningReplica returns the Pods of the replica whose entry Pod has the given podreport.Key, or nil if that Pod is gone, is terminating,
// or has been evicted by its kubelet.
func (a Analyzer) runningReplica(key string) []*corev1.Pod {
	name, _, _ := strings.Cut(key, "/")
	pods := a.Replica(name)
	if len(pods) == 0 || podreport.Key(pods[0]) != key || pods[0].DeletionTimestamp != nil || pods[0].Status.Phase == corev1.PodFailed {
		return nil
	}
	return pods
}

// record adds the failure that the Gateway reported to an entry that has no failure yet. It blames the revision if the
// report names no Pod, or if each named Pod replaces an earlier suspect that ran on other nodes. Otherwise, the named
// Pods that are still running are added to the entry's suspects.
func (a Analyzer) record(e *Entry, verdict *podreport.Failure) {
	var suspects []Suspect
	blamesRevision := true
	for _, reported := range verdict.Suspects {
		pods := a.runningReplica(reported.Pod)
		if pods != nil {
			suspects = append(suspects, newSuspect(pods, reported, &verdict.Evidence))
		}
		blamesRevision = blamesRevision && pods != nil && a.failsElsewhereToo(e, &suspects[len(suspects)-1], pods[0])
	}
	if blamesRevision {
		e.Failure = verdict.Evidence.DeepCopy()
		return
	}
	if len(suspects) > 0 {
		e.Suspects = cmp.Or(e.Suspects, &workloadv1alpha1.Suspects{})
		e.Suspects.Pods = append(e.Suspects.Pods, suspects...)
	}
	// Moving e.Since forward starts a new comparison, so that the failures of a suspect Pod do not count against the
	// other Pods.
	e.Since = metav1.NewTime(time.Unix(max(a.Now.Unix(), e.Since.Unix()+1), 0).UTC())
}

func newSuspect(pods []*corev1.Pod, reported podreport.Suspect, evidence *workloadv1alpha1.RevisionFailure) Suspect {
	s := Suspect{Name: pods[0].Name, UID: string(pods[0].UID), Failure: *evidence.DeepCopy()}
	s.Failure.Requests, s.Failure.Contradictions = reported.Requests, reported.NewPodFailures
	for _, p := range pods {
		if node := p.Spec.NodeName; node != "" && !slices.Contains(s.Nodes, node) {
			s.Nodes = append(s.Nodes, node)
		}
	}
	return s
}

// failsElsewhereToo reports whether a newly blamed Pod has replaced a deleted suspect Pod that ran on entirely
// different nodes.
func (a Analyzer) failsElsewhereToo(e *Entry, suspect *Suspect, pod *corev1.Pod) bool {
	return e.Suspects != nil && slices.ContainsFunc(e.Suspects.DeletedPods, func(earlier Suspect) bool {
		sharesNode := slices.ContainsFunc(suspect.Nodes, func(node string) bool { return slices.Contains(earlier.Nodes, node) })
		return !sharesNode && a.replaces(pod, &earlier)
	})
}

// replaces reports whether pod is the successor of an earlier suspect Pod. A successor normally has the same name.
// Where names are not reused, as in a Deployment, any Pod that was created since the suspect's failure counts.
func (a Analyzer) replaces(pod *corev1.Pod, earlier *Suspect) bool {
	namesakes := a.Replica(earlier.Name)
	isNameReused := len(namesakes) > 0 && string(namesakes[0].UID) != earlier.UID
	return pod.Name == earlier.Name || !isNameReused && !pod.CreationTimestamp.Before(&earlier.Failure.Time)
}
