//go:build kueue

package gateway

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// followAdvice runs the kubectl command of kubectl gangway why that matches a pattern.
func (q *team) followAdvice(t *testing.T, s *service, pattern string) {
	t.Helper()
	why, _ := q.run(t.Context(), "bin/kubectl-gangway", "why", objectName(s)) // Its exit code says whether the model is Ready.
	command := regexp.MustCompile(pattern).FindString(strings.Join(strings.Fields(why), " "))
	if command == "" {
		t.Fatalf("no advice matches %s:\n%s", pattern, why)
	}
	if args := strings.Fields(strings.ReplaceAll(command, "'", ""))[1:]; args[0] == "delete" {
		q.deleteObject(t, args[1], args[2], args[3:]...)
	} else {
		q.kubectl(t, args...)
	}
}

// deleteObject deletes an object, and waits until it is gone or replaced. It does not let kubectl wait, because kubectl
// hangs if the object is recreated under the same name just before its watch starts.
func (q *team) deleteObject(t *testing.T, kind, name string, flags ...string) {
	t.Helper()
	uid := func() string {
		return q.kubectl(t, "get", kind, name, "--ignore-not-found", "--output=jsonpath={.metadata.uid}")
	}
	old := uid()
	q.kubectl(t, append([]string{"delete", kind, name, "--wait=false"}, flags...)...)
	gangwaytesting.Eventually(t, "the object is deleted", func(context.Context) error {
		if uid() == old {
			return fmt.Errorf("%s %s still exists", kind, name)
		}
		return nil
	})
}

// The test acts as the controller of the admission check.
func TestKueueAdmissionChecks(t *testing.T) {
	q := newParallelTeam(t, 2)
	check := kueueObject("AdmissionCheck", "", q.namespace)
	check.Object["spec"] = map[string]any{"controllerName": "test.gangway.dev/budget"}
	create(t, check)
	kubectl(t, "patch", "admissioncheck", q.namespace, "--subresource=status", "--type=merge",
		`--patch={"status": {"conditions": [{"type": "Active", "status": "True", "reason": "Active", "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}`)
	kubectl(t, "patch", "clusterqueue", q.namespace, "--type=merge", fmt.Sprintf(`--patch={"spec": {"admissionChecksStrategy": {"admissionChecks": [{"name": %q}]}}}`, q.namespace))
	m := q.newModel("llm", 1)
	create(t, m.ModelServing)
	decide := func(state, message string) {
		q.waitExplained(t, m.service(), fmt.Sprintf("admission check %q is Pending", q.namespace))
		q.waitWhy(t, m.service(), "wait for the controller of the admission check")
		q.kubectl(t, "patch", "workloads.kueue.x-k8s.io/llm-0", "--subresource=status", "--type=json", fmt.Sprintf(`--patch=[
			{"op": "add", "path": "/status/admissionChecks/0/state", "value": %q}, {"op": "add", "path": "/status/admissionChecks/0/message", "value": %q}]`, state, message))
	}

	decide("Rejected", "the budget is spent")
	q.waitExplained(t, m.service(), "deactivated", "the budget is spent")
	q.waitWhy(t, m.service(), "fix the problem that the admission check reports")
	q.waitUsage(t, 0, 0)
	q.followAdvice(t, m.service(), `kubectl delete workload [\w-]+`)
	decide("Ready", "")
	m.waitSettled(t)

	q.kubectl(t, "patch", "workloads.kueue.x-k8s.io/llm-0", "--type=merge", `--patch={"spec": {"active": false}}`)
	q.waitWhy(t, m.service(), "find out who deactivated the Workload")
	q.waitUsage(t, 0, 0)
	q.followAdvice(t, m.service(), `kubectl patch workload .*'`)
	decide("Ready", "")
	m.waitSettled(t)
}

func TestKueueFlavorWhoseNodesAreGone(t *testing.T) {
	t.Parallel()
	for kind, start := range map[string]func(*testing.T, *team) *service{
		"ModelServing": func(t *testing.T, q *team) *service {
			m := q.newModel("llm", 1)
			m.role().WorkerReplicas, m.role().WorkerTemplate = 0, nil
			create(t, m.ModelServing)
			return m.service()
		},
		"VLLMService": func(t *testing.T, q *team) *service {
			s, v := q.newVLLMService(t, "llm")
			create(t, v)
			return s
		},
	} {
		t.Run(kind, func(t *testing.T) {
			q := newParallelTeam(t, 1)
			gone := kueueObject("ResourceFlavor", "", q.namespace+"-gone")
			gone.Object["spec"] = map[string]any{"nodeLabels": map[string]any{"pool": "gone"}}
			create(t, gone)
			kubectl(t, "patch", "clusterqueue", q.namespace, "--type=json", fmt.Sprintf(`--patch=[
				{"op": "copy", "from": "/spec/resourceGroups/0/flavors/0", "path": "/spec/resourceGroups/0/flavors/-"},
				{"op": "replace", "path": "/spec/resourceGroups/0/flavors/0/name", "value": %q}]`, gone.GetName()))
			gangwaytesting.Eventually(t, "Kueue knows both flavors", func(context.Context) error {
				return lacksPhrase(kubectl(t, "get", "clusterqueue", q.namespace, "--output=jsonpath={.status.flavorsUsage[*].name}"), []string{gone.GetName()})
			})
			s := start(t, q)
			q.waitWhy(t, s, "restricts the Pods to nodes with pool=gone", "set this flavor's quota to 0")
			q.setQuota(t, 0)
			q.followAdvice(t, s, `kubectl delete (workload|pod) \S+`)
			q.waitPods(t, "llm", 1, 0)
		})
	}
}

// addRack makes the team's flavor use topology-aware scheduling, with one GPU on each node of one rack.
func (q *team) addRack(t *testing.T, nodes int) {
	t.Helper()
	applyIn(t, q.namespace, strings.Replace(rackTopology, "racks", q.namespace, 1))
	kubectl(t, "patch", "resourceflavor", q.namespace, "--type=merge", `--patch={"spec": {"topologyName": "`+q.namespace+`"}}`)
	for range nodes {
		kubectl(t, "label", "node", addReservedNode(t, q.namespace, corev1.ResourceList{gpu: resource.MustParse("1")}), "rack=a")
	}
	// The nodes are deleted before the namespace, and no kubelet would then end their Pods.
	t.Cleanup(func() {
		if out, err := q.run(context.Background(), "bin/assets/kubectl", "delete", "ms,jobs", "--all"); err != nil {
			t.Errorf("%v: %s", err, out)
		}
		q.waitEmpty(t)
	})
}

// withUnconstrainedTopology adds the annotation that the recipe recommends for topology-aware scheduling.
func (m *model) withUnconstrainedTopology() *model {
	m.role().EntryTemplate.Metadata = &workloadv1alpha1.PodMetadata{Annotations: map[string]string{unconstrainedTopologyAnnotation: "true"}}
	return m
}

func TestKueuePodSetGroupWithTwoReplicas(t *testing.T) {
	q := newParallelTeam(t, 4)
	q.addRack(t, 4)
	m := q.newModel("llm", 1)
	metadata := &workloadv1alpha1.PodMetadata{Annotations: map[string]string{requiredTopologyAnnotation: "rack", podSetGroupAnnotation: "serve"}}
	m.role().Replicas, m.role().EntryTemplate.Metadata, m.role().WorkerTemplate.Metadata = new(int32(2)), metadata, metadata
	out, err := q.apply(t, m)
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	wantPhrases(t, out, "Warning", podSetGroupAnnotation, "use spec.replicas")
	q.waitExplained(t, m.service(), "has not assigned it to a node", "the other Pods stay gated")
	m.edit(t, func() { m.Spec.Replicas, m.role().Replicas = new(int32(2)), new(int32(1)) })
	q.deleteObject(t, "workloads.kueue.x-k8s.io", "llm-0")
	m.waitSettled(t)
}

func TestKueueTopologyScaleDownIsAnnounced(t *testing.T) {
	q := newParallelTeam(t, 3)
	q.addRack(t, 3)
	m := q.newRoleOfThree().withUnconstrainedTopology()
	m.start(t)
	wantPhrases(t, q.kubectl(t, "patch", "ms/llm", "--type=json", `--patch=[{"op": "replace", "path": "/spec/template/roles/0/replicas", "value": 1}]`),
		"Warning", "keeps the nodes and the quota")
	waitRisk(t, m.service(), metav1.ConditionTrue, "UnusedNodes")
	q.waitExplained(t, m.service(), "keeps quota and nodes for 2 removed Pods")
	job := q.submitJob(t, "training", 1, false)
	q.followAdvice(t, m.service(), `kubectl delete workload [\w-]+`)
	q.waitJobRuns(t, job)
	q.waitPods(t, m.Name, 1, 0)
	waitRisk(t, m.service(), "", "")
}

// Kueue can build a Workload from a Pod that has just stopped, including the topology annotation that Kueue added to that Pod. It then
// no longer adds the annotation to new Pods, and its topology controller ignores the events of Pods without one.
func TestKueueTopologyAfterAWorkloadFromAStoppedPod(t *testing.T) {
	runKueue(t, usualKueue)
	setKueueFlag(t, true)
	replaceWorkload := func(t *testing.T, q *team, m *model) {
		t.Helper()
		q.addRack(t, 1)
		m.role().Replicas = new(int32(1))
		m.start(t)
		pod := &m.pods(t)[0]
		edit(t, pod, func(p *corev1.Pod) { p.Finalizers = append(p.Finalizers, "test.gangway.dev/hold") })
		q.deleteObject(t, "workloads.kueue.x-k8s.io", mainWorkload)
		q.kubectl(t, "patch", "pod", pod.Name, "--subresource=status", `--patch={"status": {"phase": "Succeeded"}}`)
		q.waitMainWorkload(t, `metadata.ownerReferences.#(kind=="ModelServing").name`, m.Name)
		edit(t, pod, func(p *corev1.Pod) { p.Finalizers = nil })
	}
	t.Run("a model with the annotation recovers", func(t *testing.T) {
		q := newTeam(t, 1)
		m := q.newRoleOfThree().withUnconstrainedTopology()
		replaceWorkload(t, q, m)
		m.waitSettled(t)
		q.deleteObject(t, "pod", m.pods(t)[0].Name)
		m.waitSettled(t)
	})
	t.Run("other models need the annotation and then a restart of Kueue", func(t *testing.T) {
		q := newTeam(t, 1)
		m := q.newRoleOfThree()
		replaceWorkload(t, q, m)
		// Whether Kueue ungates the first new Pod depends on a later update of the Workload. Kueue never ungates the second one.
		gangwaytesting.Eventually(t, "Kueue ungates the first new Pod", func(context.Context) error {
			q.kubectl(t, "annotate", "--overwrite", "workloads.kueue.x-k8s.io", mainWorkload, "test.gangway.dev/update="+rand.String(5))
			return wantReady(m.pods(t), 1)
		})
		q.deleteObject(t, "pod", m.pods(t)[0].Name)
		q.waitWhy(t, m.service(), "restart Kueue", unconstrainedTopologyAnnotation)
		q.wantRest(t)
		q.history.want(t, m.Name, podCounts{Created: 3, Scheduled: 2, Deleted: 2})

		m.edit(t, func() { m.withUnconstrainedTopology() })
		q.history.want(t, m.Name, podCounts{Created: 4, Scheduled: 2, Deleted: 3})
		stopKueue(t)
		runKueue(t, usualKueue)
		m.waitSettled(t)
		q.deleteObject(t, "pod", m.pods(t)[0].Name)
		m.waitSettled(t)
	})
}

func TestKueueDefaultQueueBesideARunningVLLMService(t *testing.T) {
	q := newParallelTeam(t, 2)
	s, v := q.newVLLMService(t, "llm")
	v.Labels = nil
	create(t, v)
	q.waitAvailable(t, s, 1)
	q.createLocalQueue(t, "default")
	q.kubectl(t, "scale", objectName(s), "--replicas=2")
	q.waitExplained(t, s, `LocalQueue "default"`)
	q.followAdvice(t, s, `kubectl delete deployment \S+ --cascade=orphan`)
	q.waitUsage(t, 2, 0)
	q.waitAvailable(t, s, 2)
}
