//go:build !kind

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/explain"
)

// waiting is a model named "new" of either kind, in a pool.
type waiting struct {
	*pool
	// argument is such as "ms/new".
	argument, scheduler string
	object              client.Object
}

// apply creates the model with one Pod for each replica.
func (w *waiting) apply(replicas int32, spec corev1.PodSpec) {
	ms := w.model("new", 1, spec)
	ms.Spec.SchedulerName, ms.Spec.Replicas = w.scheduler, &replicas
	w.object = ms
	if w.argument == "vllm/new" {
		w.object = &aiinfrav1alpha1.VLLMService{ObjectMeta: ms.ObjectMeta, Spec: aiinfrav1alpha1.VLLMServiceSpec{
			Image: imageName(1), ModelName: "new", ModelPath: "/model", SchedulerName: w.scheduler, Replicas: &replicas,
			Resources: spec.Containers[0].Resources, Tolerations: spec.Tolerations, NodeSelector: spec.NodeSelector,
		}}
	}
	create(w.T, w.object)
}

// edit changes the model with the function for its kind.
func (w *waiting) edit(ms func(*workloadv1alpha1.ModelServing), v func(*aiinfrav1alpha1.VLLMService)) {
	w.Helper()
	if err := k8s.Get(w.Context(), client.ObjectKeyFromObject(w.object), w.object); err != nil {
		w.Fatal(err)
	}
	before := client.MergeFrom(w.object.DeepCopyObject().(client.Object))
	switch o := w.object.(type) {
	case *workloadv1alpha1.ModelServing:
		ms(o)
	case *aiinfrav1alpha1.VLLMService:
		v(o)
	}
	if err := k8s.Patch(w.Context(), w.object, before); err != nil {
		w.Fatal(err)
	}
}

// editPods changes the image, the resources, the selector or the tolerations of all Pods.
func (w *waiting) editPods(change func(*corev1.PodSpec)) {
	w.Helper()
	w.edit(func(ms *workloadv1alpha1.ModelServing) {
		for _, template := range templates(&ms.Spec.Template.Roles[0]) {
			change(&template.Spec)
		}
	}, func(v *aiinfrav1alpha1.VLLMService) {
		s := &v.Spec
		pod := corev1.PodSpec{Containers: []corev1.Container{{Image: s.Image, Resources: s.Resources}}, NodeSelector: s.NodeSelector, Tolerations: s.Tolerations}
		change(&pod)
		s.Image, s.Resources, s.NodeSelector, s.Tolerations = pod.Containers[0].Image, pod.Containers[0].Resources, pod.NodeSelector, pod.Tolerations
	})
}

// surge lets rollouts add so many replicas, or else take one away.
func (w *waiting) surge(n int32) {
	w.Helper()
	surge, unavailable := new(intstr.FromInt32(n)), new(intstr.FromInt32(1-n))
	w.edit(func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{
			RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{MaxSurge: surge, MaxUnavailable: unavailable},
		}
	}, func(v *aiinfrav1alpha1.VLLMService) {
		v.Spec.Strategy = &appsv1.DeploymentStrategy{RollingUpdate: &appsv1.RollingUpdateDeployment{MaxSurge: surge, MaxUnavailable: unavailable}}
	})
}

// short replaces the names that differ between runs.
func (p *pool) short(text string) string {
	return strings.NewReplacer(string(p.gpu), "GPU", p.namespace+"-", "node-", p.namespace, "NAMESPACE").Replace(text)
}

func (w *waiting) why(ctx context.Context, flags ...string) (a explain.Answer, err error) {
	args := append([]string{"why", w.argument, "-n", w.namespace, "-o", "json", "--kubeconfig=" + kubeconfig}, flags...)
	out, err := exec.CommandContext(ctx, repositoryPath("bin/kubectl-gangway"), args...).Output()
	if err != nil {
		return a, fmt.Errorf("kubectl gangway why: %w", err)
	}
	err = json.Unmarshal([]byte(w.short(string(out))), &a)
	return a, err
}

// waitFinding waits until why has a finding whose state, causes and advice have each of some texts, and returns it.
func (w *waiting) waitFinding(texts []string, flags ...string) (found explain.Finding) {
	w.Helper()
	gangwaytesting.Eventually(w, fmt.Sprintf("why says %q", texts), func(ctx context.Context) error {
		a, err := w.why(ctx, flags...)
		for _, f := range a.Findings {
			said := fmt.Sprint(f.State, f.Why, "advice: "+f.Advice+".")
			if !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(said, text) }) {
				found = f
				return nil
			}
		}
		return errors.Join(err, fmt.Errorf("%+v", a))
	})
	return found
}

// waitServing waits until the model serves.
func (w *waiting) waitServing() {
	w.Helper()
	gangwaytesting.Eventually(w, "the model serves", func(ctx context.Context) error {
		a, err := w.why(ctx)
		if !a.Healthy && !strings.Contains(a.Summary, "1 of 1 ServingGroups are serving") {
			return errors.Join(err, fmt.Errorf("%+v", a))
		}
		return nil
	})
}

// waitStatus waits until the conditions of the model have a text, and none of Volcano's boilerplate.
func (w *waiting) waitStatus(text string) (status string) {
	w.Helper()
	gangwaytesting.Eventually(w, "the status says "+text, func(ctx context.Context) (err error) {
		status, err = runKubectl(ctx, "get", w.argument, "-n", w.namespace, "-o", "jsonpath={.status.conditions[*].message}")
		status = w.short(status)
		if !strings.Contains(status, text) || strings.Contains(status, "minAvailable") {
			return errors.Join(err, errors.New(status))
		}
		return nil
	})
	return status
}

func number(text string) int {
	n, _ := strconv.Atoi(text) // The patterns match only digits.
	return n
}

// ways does what a way out of why says, with the numbers and the names that it has.
var ways = map[string]func(w *waiting, words []string){
	`add (\d+) nodes? like node-(\d+)`: func(w *waiting, words []string) {
		like := w.nodes[number(words[2])].Status.Allocatable[w.gpu]
		w.addNodes(number(words[1]), "gpu="+like.String())
	},
	`add nodes with (\d+) GPU.*`: func(w *waiting, words []string) {
		w.addNodes(1, "gpu="+words[1], func(node *corev1.Node) { node.Labels["zone"] = "wanted" })
	},
	`start the device plugin .*`: func(w *waiting, _ []string) {
		patch := fmt.Sprintf(`{"status": {"capacity": {%[1]q: "8"}, "allocatable": {%[1]q: "8"}}}`, w.gpu)
		kubectl(w.T, "patch", "node", w.nodes[0].Name, "--subresource=status", "--type=merge", "-p", patch)
	},
	`spread the model over several Pods with at most (\d+) each`: func(w *waiting, words []string) {
		remove(w.T, w.object)
		waitDeleted(w.T, w.object)
		w.argument, w.object = "ms/new", w.model("new", int32(8/number(words[1])), w.spec("gpu="+words[1]))
		create(w.T, w.object)
	},
	`change the nodeSelector or node affinity`: func(w *waiting, _ []string) {
		w.editPods(func(spec *corev1.PodSpec) { spec.NodeSelector = nil })
	},
	`add a toleration for (\w+)=(\w+):(\w+)`: func(w *waiting, words []string) {
		w.editPods(func(spec *corev1.PodSpec) {
			spec.Tolerations = append(spec.Tolerations, corev1.Toleration{Key: words[1], Value: words[2], Effect: corev1.TaintEffect(words[3])})
		})
	},
	`uncordon the nodes`: func(w *waiting, _ []string) { kubectl(w.T, "uncordon", w.nodes[0].Name) },
	`scale down (ms/\w+)`: func(w *waiting, words []string) {
		kubectl(w.T, "scale", words[1], "--replicas=0", "-n", w.namespace)
	},
	`stop (pod/\w+)`: func(w *waiting, words []string) { kubectl(w.T, "delete", words[1], "-n", w.namespace) },
	`lower the Pods' (\S+) requests to (\S+)`: func(w *waiting, words []string) {
		w.editPods(func(spec *corev1.PodSpec) {
			spec.Containers[0].Resources.Limits[corev1.ResourceName(words[1])] = resource.MustParse(words[2])
		})
	},
	`lower replicas to (\d+)`: func(w *waiting, words []string) {
		kubectl(w.T, "scale", w.argument, "--replicas="+words[1], "-n", w.namespace)
	},
	`set maxSurge to 0 and maxUnavailable to 1, .*`: func(w *waiting, _ []string) { w.surge(0) },
	`start with fewer role replicas: set gangPolicy.minRoleReplicas to \{(\w+): 1\}`: func(w *waiting, words []string) {
		w.edit(func(ms *workloadv1alpha1.ModelServing) {
			ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{words[1]: 1}}
		}, nil)
	},
	`raise the queue's capability, .*`: func(w *waiting, _ []string) {
		kubectl(w.T, "patch", "queue", w.namespace, "--type=merge", "-p", fmt.Sprintf(`{"spec": {"capability": {%q: "8"}}}`, w.gpu))
	},
	`raise the quota`: func(w *waiting, _ []string) {
		kubectl(w.T, "patch", "quota", "gpus", "-n", w.namespace, "--type=merge", "-p", fmt.Sprintf(`{"spec": {"hard": {"requests.%s": "8"}}}`, w.gpu))
	},
}

func (w *waiting) follow(way string) {
	w.Helper()
	for pattern, do := range ways {
		if words := regexp.MustCompile("^" + pattern + "$").FindStringSubmatch(way); words != nil {
			do(w, words)
			return
		}
	}
	w.Fatalf("no step follows the advice %q", way)
}
