package translate

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

// judge declares the Pods with some indexes new, or failed.
func (r *rollout) judge(failure *workloadv1alpha1.RevisionFailure, pods ...int) {
	for _, i := range pods {
		r.change(i, func(pod *corev1.Pod) { pod.Labels["version"] = "2" })
	}
	judged := []workloadv1alpha1.JudgedRevision{
		{Revision: "2", PodSelector: "version in (2)", HoldRolloutOn: workloadv1alpha1.HoldOnAllErrors, Since: metav1.Unix(7, 0), Failure: failure},
	}
	if len(r.VLLMServices) > 0 {
		r.VLLMServices = []*aiinfrav1alpha1.VLLMService{r.VLLMServices[0].DeepCopy()}
		r.VLLMServices[0].Status.JudgedRevisions = judged
		return
	}
	r.ModelServings = []*workloadv1alpha1.ModelServing{r.ModelServings[0].DeepCopy()}
	r.ModelServings[0].Status.JudgedRevisions = judged
}

const (
	shutsDown     = "{status: {conditions: [{type: Ready, status: 'False', message: node is shutting down}]}}"
	isUnreachable = "{spec: {taints: [{key: node.kubernetes.io/unreachable}]}, status: {conditions: [{type: Ready, status: Unknown}]}}"
)

// putOnNode gives a Pod the only node.
func (r *rollout) putOnNode(pod int, manifest string) {
	node := &corev1.Node{}
	r.parse(manifest, node)
	node.Name = fmt.Sprint("node-", pod)
	r.Nodes = []*corev1.Node{node}
	r.change(pod, func(pod *corev1.Pod) { pod.Spec.NodeName = node.Name })
}

func (r *rollout) expectDraining(when, want string) {
	r.t.Helper()
	for _, endpoints := range r.translate().Endpoints {
		var got []bool
		for _, e := range endpoints.Addresses {
			got = append(got, e.Draining)
		}
		if fmt.Sprint(got) != want {
			r.t.Errorf("%s, the servers of %s are draining: %v, want %s", when, endpoints.Backend, got, want)
		}
	}
}

func describeStanding(s *balancing.Settings) (parts []string) {
	if s.Versions != nil {
		parts = append(parts, fmt.Sprint(*s.Versions))
	}
	if s.LostWorkers != nil {
		parts = append(parts, fmt.Sprint("lost ", s.LostWorkers.Servers))
	}
	return parts
}

func TestDataPlanesLearnTheVersionOfEachServer(t *testing.T) {
	eachKindOfRollout(t, func(r *rollout) {
		r.start()
		r.edit("first", 9000)
		r.start()
		r.judge(nil, 1)
		r.expectSettings("during the comparison", "{2/AllErrors/7 true [2:9000] []}", describeStanding)
		r.expectDraining("during the comparison", "[false false]")

		r.judge(&workloadv1alpha1.RevisionFailure{})
		r.expectSettings("after the verdict", "{ true [] [2:9000]}", describeStanding)
		r.expectDraining("after the verdict", "[false true]")

		r.putOnNode(0, shutsDown)
		r.expectDraining("when the last old server ends", "[true false]")
		r.putOnNode(1, shutsDown)
		r.expectSettings("when the failed server ends", "{ true [] []}", describeStanding)
		r.expectDraining("when the failed server ends", "[false true]")
	})
}

func TestAFailedVersionStaysReadyForItsOwnName(t *testing.T) {
	eachKindOfRollout(t, func(r *rollout) {
		r.start()
		r.edit("second", 8000)
		r.start()
		r.judge(&workloadv1alpha1.RevisionFailure{}, 1)
		r.expectDraining("after the verdict", "[false false]")
	})
}

func TestTheNodeOfAWorkerConcernsAllPortsOfItsReplica(t *testing.T) {
	r := newLayout(t, "-dph", "server")
	r.startReplica(0, "server")
	r.startReplica(1, "server")
	r.putOnNode(1, shutsDown)
	r.expectDraining("while the node shuts down", "[true true false false]")
	r.putOnNode(1, "{spec: {unschedulable: true}}")
	r.expectDraining("after a cordon", "[false false false false]")
	r.expectSettings("after a cordon", "", describeStanding)
	r.putOnNode(1, isUnreachable)
	r.expectSettings("while the node is unreachable", "lost [1:8000 2:8000]", describeStanding)
}

func TestAPrefillServerOnANodeThatShutsDownIsDraining(t *testing.T) {
	r := newLayout(t, "", "prefill", "decode")
	r.startReplica(0, "prefill")
	r.startReplica(0, "decode")
	r.putOnNode(0, shutsDown)
	r.expectSettings("while the node shuts down", "prefill true, decode false", describeDrainingRoles)
}

func describeDrainingRoles(s *balancing.Settings) (all []string) {
	for _, server := range s.PrefillDecode.Servers {
		all = append(all, fmt.Sprint(server.Role, " ", server.Draining))
	}
	return all
}

// putOnStandby changes a Pod as the manager does.
func putOnStandby(pod *corev1.Pod) {
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, podreport.AnnotationStandby, pod.Labels[names.LabelServing])
	delete(pod.Labels, names.LabelServing)
}

func TestAPodOnStandbyRemainsAsADrainingServer(t *testing.T) {
	r := newRollout(t, workloadv1alpha1.ModelServingKind)
	r.start()
	r.edit("first", 9000)
	r.start()
	r.change(0, putOnStandby)
	r.expectServers("on standby", "10.0.0.1:8000 10.0.0.2:9000")
	r.expectDraining("on standby", "[true false]")

	r.judge(&workloadv1alpha1.RevisionFailure{}, 0)
	r.expectSettings("when the Pod on standby has a failed version", "{ true [] []}", describeStanding)
	r.judge(nil)

	r.change(0, func(pod *corev1.Pod) { pod.Status.Conditions = nil })
	r.expectServers("after the node has stopped", "10.0.0.2:9000")
}

func TestStandbyAppliesToAllPortsOfAReplica(t *testing.T) {
	r := newLayout(t, "-dph", "server")
	r.startReplica(0, "server")
	r.startReplica(1, "server")
	r.change(0, putOnStandby)
	r.expectDraining("on standby", "[true true false false]")
}

func TestAPairOnStandbyKeepsOnlyItsDecodeServer(t *testing.T) {
	r := newLayout(t, "", "prefill", "decode")
	for group := range 2 {
		r.startReplica(group, "prefill")
		r.startReplica(group, "decode")
	}
	r.change(0, putOnStandby)
	r.change(2, putOnStandby)
	r.expectSettings("on standby", "decode true, prefill false, decode false", describeDrainingRoles)
}

func TestASuspectPodIsAvoidedWhileTheComparisonContinues(t *testing.T) {
	eachKindOfRollout(t, func(r *rollout) {
		r.start()
		r.edit("first", 9000)
		r.start()
		r.start()
		r.judge(nil, 1, 2)
		suspects := &workloadv1alpha1.Suspects{
			Pods: []workloadv1alpha1.SuspectPod{{Name: r.Pods[2].Name, UID: string(r.Pods[2].UID)}, {Name: r.Pods[1].Name, UID: "earlier"}},
		}
		if len(r.VLLMServices) > 0 {
			r.VLLMServices[0].Status.JudgedRevisions[0].Suspects = suspects
		} else {
			r.ModelServings[0].Status.JudgedRevisions[0].Suspects = suspects
		}
		r.expectSettings("with a suspect", "{2/AllErrors/7 true [2:9000] [3:9000]}", describeStanding)
	})
}
