//go:build !kind

package e2e

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// createForTest creates an object outside the namespace of a test.
func createForTest(t *testing.T, obj client.Object) {
	t.Helper()
	create(t, obj)
	t.Cleanup(func() {
		if err := k8s.Delete(context.Background(), obj); err != nil {
			t.Error(err)
		}
	})
}

// waitMessage waits until a condition is False with a reason, and its message contains a text.
func waitMessage(t *testing.T, ms *workloadv1alpha1.ModelServing, kind, reason, text string) {
	t.Helper()
	gangwaytesting.Eventually(t, text, func(ctx context.Context) error {
		if err := condition(ctx, ms, kind, metav1.ConditionFalse, reason); err != nil {
			return err
		}
		if message := meta.FindStatusCondition(ms.Status.Conditions, kind).Message; !strings.Contains(message, text) {
			return errors.New(message)
		}
		return nil
	})
}

// waitWarning repeats a dry run until it gets a warning: admission leaves out what it cannot read within a second.
func waitWarning(t *testing.T, warning string, args ...string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the warning "+warning, func(ctx context.Context) error {
		out, err := runKubectl(ctx, append(args, "--dry-run=server")...)
		if err == nil && !strings.Contains(out, warning) {
			return errors.New(out)
		}
		return err
	})
}

func kubectlWithWarning(t *testing.T, warning string, args ...string) {
	t.Helper()
	waitWarning(t, warning, args...)
	kubectl(t, args...)
}

// commandQueue opens or closes a queue, as vcctl does.
func commandQueue(t *testing.T, q *schedulingv1beta1.Queue, action string) {
	t.Helper()
	create(t, &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "bus.volcano.sh/v1alpha1", "kind": "Command", "action": action,
		"metadata": map[string]any{"namespace": "default", "generateName": q.Name + "-"},
		"target":   map[string]any{"apiVersion": "scheduling.volcano.sh/v1beta1", "kind": "Queue", "name": q.Name, "uid": string(q.UID)},
	}})
}

// pluginOutput returns what the plugin prints, whose exit code is not 0 for a model with a problem.
func pluginOutput(t *testing.T, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), repositoryPath("bin/kubectl-gangway"), append(args, "--kubeconfig="+kubeconfig)...).CombinedOutput()
	if len(out) == 0 {
		t.Fatalf("no output: %v", err)
	}
	return strings.Join(strings.Fields(string(out)), " ")
}

func TestQueueIsMissingThenFullThenClosed(t *testing.T) {
	t.Parallel()
	const ready, gangs = workloadv1alpha1.ConditionReady, workloadv1alpha1.ConditionGangSchedulingReady
	ms := singleRole(t, 2, 0)
	name := ms.Namespace
	kubectl(t, "annotate", "namespace", name, names.AnnotationQueue+"="+name)
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")}
	next := ms.DeepCopy()
	next.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image = imageName(2)
	kubectl(t, "create", "rolebinding", "viewer", "-n", name, "--clusterrole=view", "--user=viewer")
	checkWhy := func(want string) {
		t.Helper()
		gangwaytesting.Eventually(t, "why says "+want, func(context.Context) error {
			admin, viewer := pluginOutput(t, "why", "ms/single", "-n", name), pluginOutput(t, "why", "ms/single", "-n", name, "--as=viewer")
			if !strings.Contains(admin, want) || !strings.Contains(viewer, want) {
				return fmt.Errorf("got %q, and as a viewer %q", admin, viewer)
			}
			return nil
		})
	}

	missing := fmt.Sprintf("queue %q does not exist", name)
	kubectlWithWarning(t, missing, "apply", "-f", writeManifest(t, ms))
	waitMessage(t, ms, ready, workloadv1alpha1.ReasonQueueNotFound, missing)
	checkWhy(missing)
	waitWarning(t, `queue "typo" does not exist`, "annotate", "ms/single", "-n", name, names.AnnotationQueue+"=typo")

	queue := &schedulingv1beta1.Queue{
		Name: name,
		Spec: schedulingv1beta1.QueueSpec{Capability: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")}},
	}
	createForTest(t, queue)
	full := fmt.Sprintf("queue %q has too little cpu left", name)
	waitMessage(t, ms, gangs, workloadv1alpha1.ReasonGangPending, full)
	checkWhy(full)
	kubectl(t, "patch", "queue", name, "--type=merge", "-p", `{"spec": {"capability": {"cpu": "2"}}}`)
	waitReady(t, ms)

	commandQueue(t, queue, "CloseQueue")
	waitMessage(t, ms, gangs, workloadv1alpha1.ReasonQueueNotOpen, name)
	waitReady(t, ms)
	before, manifest := uids(mustPods(t, ms, nil)), writeManifest(t, next)
	mustContain(t, pluginOutput(t, "plan", "-f", manifest), "the rollout waits for queue "+name)
	kubectlWithWarning(t, "is not open", "apply", "-f", manifest)
	waitMessage(t, ms, ready, workloadv1alpha1.ReasonQueueNotOpen, "the rollout is waiting")
	checkWhy("queue " + name + " to be open")
	keepsPods(t, ms, before, 5*tick)

	commandQueue(t, queue, "OpenQueue")
	waitRolledOut(t, ms)
	checkImage(t, mustPods(t, ms, nil), imageName(2))
}

// A node has 32 CPUs, and the queue has 44. Volcano admits the model with 40, and then no other that needs 8. The test uses
// CPUs, because Volcano 1.15.0 counts only a thousandth of a waiting gang's GPUs.
func TestModelThatFitsNoNodeHoldsItsQueue(t *testing.T) {
	requestCPUs := func(ms *workloadv1alpha1.ModelServing, cpus string) {
		requests := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse(cpus)}
		ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Resources = corev1.ResourceRequirements{Requests: requests}
	}
	big, neighbor, stranger := singleRole(t, 1, 0), singleRole(t, 1, 0), singleRole(t, 1, 0)
	big.Name, neighbor.Namespace = "big", big.Namespace
	queue := &schedulingv1beta1.Queue{
		Name: stranger.Namespace,
		Spec: schedulingv1beta1.QueueSpec{Capability: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("44")}},
	}
	createForTest(t, queue)
	for ms, cpus := range map[*workloadv1alpha1.ModelServing]string{big: "40", neighbor: "8", stranger: "8"} {
		requestCPUs(ms, cpus)
		metav1.SetMetaDataAnnotation(&ms.ObjectMeta, names.AnnotationQueue, queue.Name)
	}
	const ready, pending = workloadv1alpha1.ConditionReady, workloadv1alpha1.ReasonGangPending
	create(t, big)
	waitMessage(t, big, ready, pending, "Insufficient cpu")

	for ms, holder := range map[*workloadv1alpha1.ModelServing]string{neighbor: `ModelServing "big"`, stranger: "a PodGroup in another namespace"} {
		held := fmt.Sprintf("queue %q is held by %s:", queue.Name, holder)
		create(t, ms)
		waitMessage(t, ms, ready, pending, held)
		kubectl(t, "create", "rolebinding", "viewer", "-n", ms.Namespace, "--clusterrole=view", "--user=viewer")
		for _, user := range []string{"", "viewer"} {
			gangwaytesting.Eventually(t, "why names the queue", func(context.Context) error {
				out := pluginOutput(t, "why", "ms/single", "-n", ms.Namespace, "--as="+user)
				if !strings.Contains(out, held) || !strings.Contains(out, "shrink or delete the gangs that are blocking the queue") || strings.Contains(out, "add nodes") {
					return fmt.Errorf("as user %q: %s", user, out)
				}
				return nil
			})
		}
		waitUnchanged(t, ms)
	}
	if status := fmt.Sprint(stranger.Status); strings.Contains(status, big.Namespace) || strings.Contains(status, big.Name) {
		t.Errorf("the status tells of another namespace: %s", status)
	}

	v := &aiinfrav1alpha1.VLLMService{
		Namespace: big.Namespace, Name: "small",
		Spec: aiinfrav1alpha1.VLLMServiceSpec{
			Image: imageName(1), ModelName: "small", ModelPath: "/model", SchedulerName: names.SchedulerVolcano,
			PodAnnotations: map[string]string{names.AnnotationQueue: queue.Name},
			Resources:      neighbor.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Resources,
		},
	}
	create(t, v)
	gangwaytesting.Eventually(t, "a VLLMService names the queue", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(v), v); err != nil {
			return err
		}
		const held = `is held by ModelServing "big"`
		why := pluginOutput(t, "why", "vllm/small", "-n", v.Namespace, "--as=viewer")
		if status := fmt.Sprint(v.Status.Conditions); !strings.Contains(status, held) || !strings.Contains(why, held) || strings.Contains(why, "add nodes") {
			return fmt.Errorf("the status is %s, and why says %s", status, why)
		}
		return nil
	})

	// Both ways out work. With 48 CPUs, the queue admits one more model.
	kubectl(t, "delete", "vllm/small", "-n", v.Namespace, "--cascade=foreground")
	kubectl(t, "delete", "ms/single", "-n", stranger.Namespace, "--cascade=foreground")
	kubectl(t, "patch", "queue", queue.Name, "--type=merge", "-p", `{"spec": {"capability": {"cpu": "48"}}}`)
	waitReady(t, neighbor)
	edit(t, neighbor, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = new(int32(2)) })
	waitMessage(t, neighbor, ready, pending, `is held by ModelServing "big"`)
	edit(t, big, func(ms *workloadv1alpha1.ModelServing) { requestCPUs(ms, "16") })
	waitRolledOut(t, neighbor)
	waitRolledOut(t, big)
}

// configureVolcano replaces a text in the configuration of the scheduler for a test, and publishes the result as an
// installed Volcano does.
func configureVolcano(t *testing.T, old, replacement string) {
	t.Helper()
	file := filepath.Join(local.Dir(), "volcano-scheduler.yaml")
	original, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	write := func(text string) {
		// The scheduler must not read half a file.
		if err := errors.Join(os.WriteFile(file+".new", []byte(text), 0o600), os.Rename(file+".new", file)); err != nil {
			t.Fatal(err)
		}
	}
	text := strings.Replace(string(original), old, replacement, 1)
	write(text)
	t.Cleanup(func() { write(string(original)) })
	if err := k8s.Create(t.Context(), &corev1.Namespace{Name: volcano.ConfigNamespace}); client.IgnoreAlreadyExists(err) != nil {
		t.Fatal(err)
	}
	createForTest(t, &corev1.ConfigMap{
		Namespace: volcano.ConfigNamespace, Name: volcano.ConfigName,
		Data: map[string]string{volcano.ConfigKey: text},
	})
}

func TestPriorityPreemptsInAFullCluster(t *testing.T) {
	low, high := singleRole(t, int32(len(workerNodes(t))), 0), singleRole(t, 1, 1)
	requestGPUs(low, "8")
	requestGPUs(high, "8")
	createForTest(t, &schedulingv1.PriorityClass{Name: high.Namespace, Value: 1000})
	for _, template := range templates(&high.Spec.Template.Roles[0]) {
		template.Spec.PriorityClassName = high.Namespace
	}
	create(t, low)
	waitReady(t, low)
	kubectlWithWarning(t, "without the preempt action", "apply", "-f", writeManifest(t, high))
	waitMessage(t, high, workloadv1alpha1.ConditionReady, workloadv1alpha1.ReasonGangPending, "without the preempt action")

	configureVolcano(t, "allocate,", "allocate, preempt,")
	waitReady(t, high)
	gangwaytesting.Eventually(t, "minResources of the scheduled gang", func(context.Context) error {
		gpus := ptr.Deref(podGroup(t, high, "single-0").Spec.MinResources, nil)["nvidia.com/gpu"]
		return gangwaytesting.Equal(16, gpus.Value())
	})
}

func TestTopologyWithoutItsPluginIsReported(t *testing.T) {
	configureVolcano(t, "  - name: network-topology-aware\n", "")
	createHyperNodes(t)
	ms := singleRole(t, 1, 2)
	requestGPUs(ms, "8") // three nodes, and a rack has two
	ms.Spec.Template.NetworkTopology = &workloadv1alpha1.NetworkTopology{GroupPolicy: &workloadv1alpha1.NetworkTopologySpec{HighestTierAllowed: new(1)}}
	const want = "without the network-topology-aware plugin; add that to ConfigMap"
	kubectlWithWarning(t, want, "apply", "-f", writeManifest(t, ms))
	waitMessage(t, ms, workloadv1alpha1.ConditionSchedulingSupported, workloadv1alpha1.ReasonFeatureIgnored, want)
	mustContain(t, pluginOutput(t, "why", "ms/single", "-n", ms.Namespace), want)
	waitReady(t, ms) // Volcano does ignore it.
}

// The worker of the second replica does not fit. The warning is true, and its advice helps.
func TestEntryPodWithoutRequestsGetsAWarning(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 1, 1)
	role := &ms.Spec.Template.Roles[0]
	role.Replicas = ptr.To[int32](2)
	ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"server": 1}}
	limitRoom(t, ms, 1)
	entry := &role.EntryTemplate.Spec.Containers[0]
	role.WorkerTemplate.Spec.Containers[0].Resources, entry.Resources = entry.Resources, corev1.ResourceRequirements{}
	kubectlWithWarning(t, "the entry Pod can start without its workers", "apply", "-f", writeManifest(t, ms))
	waitServing(t, ms, 4, 3, imageName(1))

	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("1Gi")}
	})
	waitServing(t, ms, 4, 2, imageName(1))
}
