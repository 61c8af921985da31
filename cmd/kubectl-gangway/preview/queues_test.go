package preview_test

import (
	"encoding/json"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/clock"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/preview"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
)

func inKueue(manifest string) string {
	return strings.Replace(manifest, "{name: llm}", "{name: llm, labels: {kueue.x-k8s.io/queue-name: team}}", 1)
}

func TestClosedQueueInTheDirectoryStopsANewModel(t *testing.T) {
	withoutCluster(t)
	closed := manifestOf("scheduling.volcano.sh/v1beta1", "Queue", "") + "status: {state: Closed}\n"
	model := strings.Replace(modelWith("replicas: 2"), "{name: llm}", "{name: llm, annotations: {scheduling.volcano.sh/queue-name: llm}}", 1)
	if got := planManifests(t, closed, model); !strings.Contains(got.stdout, "not Ready: QueueNotOpen") {
		t.Error(got)
	}
}

// A running ServingGroup keeps the Workload that it was admitted with, so the advice for a new model would not help.
func TestEarlierManifestsHaveAdmittedWorkloads(t *testing.T) {
	withoutCluster(t)
	model := inKueue(strings.Replace(modelWith("schedulerName: default-scheduler"), "name: main,", "name: main, replicas: 2,", 1))
	got := planManifests(t, model, strings.Replace(model, "template: {", "template: {gangPolicy: {minRoleReplicas: {main: 1}}, ", 1))
	if !strings.Contains(got.stdout, "the running replicas still share one Workload") {
		t.Error(got)
	}
}

// The status of a running model that was not in a queue looks the same as if Gangway's Kueue integration were disabled.
func TestRunningModelsJoinAKueueQueue(t *testing.T) {
	c := sharedCluster(t)
	modelServing := modelWith("schedulerName: default-scheduler")
	service := manifestOf("aiinfra.example.com/v1alpha1", "VLLMService", "modelName: m, modelPath: org/m, image: llm, resources: {}")
	// The nodes of the shared cluster report no resources, so the plan would not check their capacity.
	node := corev1.Node{Status: corev1.NodeStatus{
		Allocatable: corev1.ResourceList{corev1.ResourcePods: resource.MustParse("10")},
		Conditions:  []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}},
	}}
	withNode := &nodeinventory.Inventory{Cluster: capacity.New([]corev1.Node{node}, nil)}
	planJoining := func(model string) preview.Object {
		namespace := c.namespace(t)
		c.kubectl(t, namespace, "apply", "--validate=false", "-f", writeFile(t, model))
		c.waitUntilReady(t, namespace)
		input := writeFile(t, inKueue(strings.Replace(model, "image: llm", "image: llm2", 1)))
		got := runWithInventory(t.Context(), clock.RealClock{}, withNode, nil, "--kubeconfig", c.kubeconfig, "--cache-dir", t.TempDir(), "-n", namespace, "-o", "json", "-f", input)
		var plan preview.Plan
		if err := json.Unmarshal([]byte(got.stdout), &plan); err != nil {
			t.Fatal(err, got)
		}
		return plan.Objects[0]
	}
	final := planJoining(modelServing).Forecast.Final.Conditions
	if gang := meta.FindStatusCondition(final, workloadv1alpha1.ConditionGangSchedulingReady); gang.Reason != workloadv1alpha1.ReasonGangScheduled {
		t.Errorf("the ModelServing ends with the condition %v", gang)
	}
	if lines := strings.Join(planJoining(service).Room, "\n"); !strings.Contains(lines, "Kueue's quota") {
		t.Errorf("the capacity check of the VLLMService does not mention Kueue: %s", lines)
	}
}
