package life_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// This file defines the features and steps for failures that probes do not detect.

// In these failures, Kubernetes takes minutes to detect a lost node, and the scheduler prefers the node with the broken
// GPU. Request retries are mocked. In a prefill/decode pair, only the decode server fails requests.

// failureFeatures returns the additional model features for lives with failures. They are applied after the general
// features.
func failureFeatures(w *world) []feature {
	return []feature{
		// Without this feature, all Pods share a node.
		{"spread", "", 75, func(manifest) { w.spreads = true }},
		{"loads-slowly", "", 25, func(manifest) { w.pace.load = time.Minute }},
		{"one-replica", "", 15, func(m manifest) { *m.replicas = new(int32(1)) }},
		{"proves-for-a-minute", modelServing, 70, func(m manifest) { m.ms.Spec.MinReadySeconds = 60 }},
		{"leaves-failing-nodes", modelServing, 50, func(m manifest) { m.setLeaveFailingNodes("true") }},
		{"keeps-one-in-a-drain", modelServing, 25, manifest.keepOneInADrain},
	}
}

// whichPod lists the arguments of the steps that disrupt a Pod's node. "one" selects the first Pod, and "last" the last
// Pod.
var whichPod = []string{"one", "last"}

// failureSteps returns the steps that the generator uses only in lives with failures.
func failureSteps() []step {
	return []step{
		{"edit", 6, failingVersions, (*world).edit},
		{"edit", 3, []string{"hold=AllErrors", "hold=Never", "hold=", "leave=true", "leave=false"}, (*world).edit},
		{"roll-onto-faulty-gpu", 2, nil, func(w *world, _ string) { w.rollOntoFaultyGPU() }},
		{"break-gpu", 5, whichPod, onNode("A GPU of %s breaks.", func(w *world, node string) { w.machine(node).hasBrokenGPU = true })},
		{"crash-everywhere", 1, whichPod, onNode("The engines on %s crash, and no engine can start on any node.", (*world).crashEverywhere)},
		{"report-gpus", 1, whichPod, onNode("The device plugin of %s calls its GPUs unhealthy.", (*world).reportGPUs)},
		{"cordon", 1, whichPod, onNode("%s is cordoned.", (*world).cordon)},
		{"evict", 2, whichPod, onNode("The Pods on %s are evicted.", (*world).evictFrom)},
		{"taint", 3, []string{"one karpenter", "last aws", "one gke"}, (*world).taint},
		{"spot", 2, []string{"one karpenter", "last karpenter", "one"}, (*world).reclaim},
		{"shut-down", 2, whichPod, onNode("%s shuts down.", (*world).shutDown)},
		{"vanish", 3, whichPod, onNode("%s loses its power.", (*world).switchOff)},
		{"lose-network", 1, nil, func(w *world, _ string) { w.loseNetwork() }},
		{"repair", 4, nil, func(w *world, _ string) { w.repairNodes() }},
		{"has", 0, nil, (*world).expect},
		{"why-says", 0, nil, func(w *world, text string) {
			if explanation := w.why(); !strings.Contains(explanation, text) {
				w.violate("unexpected: why lacks %q: %s", text, explanation)
			}
		}},
	}
}

// withFailures turns script into a life with failures. It adds failure features and a request load, and replaces about
// half of the steps with failure steps.
func withFailures(script life, random *rand.Rand) life {
	header := strings.Fields(script[0])
	for _, f := range failureFeatures(nil) {
		if header[0] != stored && (f.kind == "" || f.kind == header[0]) && random.IntN(100) < f.percent {
			header = append(header, f.name)
		}
	}
	mixed := life{strings.Join(header, " "), "load first=6"}
	if random.IntN(3) == 0 {
		mixed = append(mixed, "edit "+pick(random, failingVersions...), "rest")
	}
	for stepAndPause := range slices.Chunk(script[1:], 2) {
		if random.IntN(2) == 0 {
			stepAndPause = life{drawStep(failureSteps(), random), drawPause(random)}
		}
		mixed = append(mixed, stepAndPause...)
	}
	return mixed
}

// onNode returns a step function that calls inject for the node of the first or last Pod whose kubelet is still
// reporting. story is the transcript line, with %s for the node's name.
func onNode(story string, inject func(w *world, node string)) func(*world, string) {
	return func(w *world, which string) {
		pods := only(w.pods(), func(p *corev1.Pod) bool {
			return isPlaced(p) && !w.machineOf(p).isSilent()
		})
		if which == "last" {
			slices.Reverse(pods)
		}
		if len(pods) > 0 {
			w.tell("# "+story, pods[0].Spec.NodeName)
			inject(w, pods[0].Spec.NodeName)
			w.reportDeployment()
		}
	}
}

func (w *world) crashEverywhere(node string) {
	w.failsEverywhere = true
	for _, p := range only(w.podsOn(node), isReady) {
		w.restartEngine(p)
	}
}

func (w *world) reportGPUs(node string) {
	for _, p := range only(w.podsOn(node), isReady) {
		w.changePod(p, func(p *gangwaytesting.PodWrapper) {
			health := []corev1.ResourceHealth{{ResourceID: "GPU-0", Health: corev1.ResourceHealthStatusUnhealthy}}
			p.Status.ContainerStatuses[0].AllocatedResourcesStatus = []corev1.ResourceStatus{{Name: gpu, Resources: health}}
		})
	}
}

func (w *world) cordon(node string) {
	w.machine(node).isCordoned = true
	w.changeNode(node, func(n *corev1.Node) { n.Spec.Unschedulable = true })
	w.addTaint(node, corev1.TaintNodeUnschedulable, corev1.TaintEffectNoSchedule)
}

// announce warns that a node will be terminated, by adding the taint that noticeTaints lists for tool. If tool is
// empty, it cordons the node instead.
func (w *world) announce(node, tool string) {
	if tool == "" {
		w.cordon(node)
		return
	}
	w.tell("kubectl taint node %s %s:NoSchedule", node, noticeTaints[tool])
	w.machine(node).isTainted = true
	w.addTaint(node, noticeTaints[tool], corev1.TaintEffectNoSchedule)
}

func (w *world) taint(text string) {
	which, tool, _ := strings.Cut(text, " ")
	onNode("%s gets a notice, and nothing follows.", func(w *world, node string) { w.announce(node, tool) })(w, which)
}

func (w *world) reclaim(text string) {
	which, tool, _ := strings.Cut(text, " ")
	onNode("%s is drained, and the cloud takes it in two minutes.", func(w *world, node string) {
		w.announce(node, tool)
		w.machine(node).noticedAt = w.now
		w.evictFrom(node)
	})(w, which)
}

func (w *world) shutDown(node string) {
	w.machine(node).shutdownAt = w.now
	w.setNotReady(node, corev1.ConditionFalse, "KubeletNotReady", "node is shutting down")
	w.addTaint(node, corev1.TaintNodeNotReady, corev1.TaintEffectNoSchedule)
	w.noteFailure(w.podsOn(node))
}

func (w *world) loseNetwork() {
	w.tell("# The first three nodes lose the API server.")
	for i := range 3 {
		if m := w.machine(nodeName(i)); !m.isSilent() {
			m.silentAt = w.now
		}
	}
}

func (m manifest) setLeaveFailingNodes(value string) {
	if m.ms != nil {
		m.ms.Spec.Template.LeaveFailingNodes = new(value == "true")
	}
}

// expect implements the "has" step, which asserts results of the form NAME=NUMBER, where NAME is a key of measures.
// Scripts in testdata need it because a step that does not apply would otherwise go unnoticed.
func (w *world) expect(results string) {
	for result := range strings.FieldsSeq(results) {
		name, wanted, _ := strings.Cut(result, "=")
		if got := measures[name](w); got != int(number(wanted)) {
			w.violate("unexpected: %s has %s=%d, and not %s", w.name, name, got, wanted)
		}
	}
	w.expectedAt = w.version
}

var measures = map[string]func(*world) int{
	"pods":            func(w *world) int { return len(w.pods()) },
	"ready":           func(w *world) int { return len(only(w.pods(), isReady)) },
	"sound-servers":   func(w *world) int { return len(only(w.servers(), isSound)) },
	"doomed-servers":  func(w *world) int { return len(only(w.servers(), w.isDisrupted)) },
	"failed-requests": func(w *world) int { return w.failedRequests },
	"holds":           func(w *world) int { return w.holds },
	"suspects":        func(w *world) int { return w.blamedPods },
	"moves":           func(w *world) int { return w.allMoves },
	// "writes" counts the writes since the previous "has" step.
	"writes": func(w *world) int { return w.version - w.expectedAt },
}
