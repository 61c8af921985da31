package gateway

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// The nodes of this test have GPUs of their own type, and a taint that keeps the Pods of other tests away.
const (
	productLabel = "nvidia.com/gpu.product"
	product      = "NVIDIA-H100-80GB-HBM3"
	productTaint = "test.gangway.dev/census"
)

const notebook = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: notebook}
spec:
  selector: {matchLabels: {app: notebook}}
  template:
    metadata: {labels: {app: notebook}}
    spec:
      nodeSelector: {kubernetes.io/hostname: gpu-1}
      tolerations: [{key: ` + productTaint + `, operator: Exists}]
      containers: [{name: main, image: registry.example/notebook, resources: {limits: {nvidia.com/gpu: 6}}}]
`

func addProductNode(t *testing.T, name string) {
	offered := corev1.ResourceList{"cpu": resource.MustParse("32"), "memory": resource.MustParse("256Gi"), "pods": resource.MustParse("110"), "nvidia.com/gpu": resource.MustParse("8")}
	node := &corev1.Node{
		Name: name, Labels: map[string]string{"type": "kwok", corev1.LabelHostname: name, productLabel: product},
		Spec:   corev1.NodeSpec{Taints: []corev1.Taint{{Key: productTaint, Effect: corev1.TaintEffectNoSchedule}}},
		Status: corev1.NodeStatus{Capacity: offered, Allocatable: offered},
	}
	create(t, node)
	t.Cleanup(func() {
		if err := k8s.Delete(context.Background(), node); err != nil {
			t.Error(err)
		}
	})
}

// onProduct returns a model of one gang, whose Pods each take a whole node.
func onProduct(namespace, name string, workers int32) *workloadv1alpha1.ModelServing {
	place := func(p *workloadv1alpha1.PodTemplateSpec) {
		p.Spec.NodeSelector = map[string]string{productLabel: product}
		p.Spec.Tolerations = []corev1.Toleration{{Key: productTaint, Operator: corev1.TolerationOpExists}}
	}
	role := gangwaytesting.MakeRole("server").Workers(workers).Limit("nvidia.com/gpu", "8").Entry(place)
	if workers > 0 {
		role.Worker(place)
	}
	return gangwaytesting.MakeModelServing(name).Namespace(namespace).UID("").Role(role.Obj()).Obj()
}

// awaitGPUs waits until the output of kubectl gangway gpus, on one line, matches all patterns.
func awaitGPUs(t *testing.T, kubeconfig string, patterns ...string) (output string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the output of gpus", func(ctx context.Context) error {
		out, err := exec.CommandContext(ctx, filepath.Join(root, "bin/kubectl-gangway"), "gpus", "-o", "wide", "--kubeconfig="+kubeconfig).CombinedOutput()
		output = string(out)
		for _, pattern := range patterns {
			if !regexp.MustCompile(pattern).MatchString(strings.Join(strings.Fields(output), " ")) {
				return fmt.Errorf("no match of %s in:\n%s", pattern, output)
			}
		}
		return err
	})
	return output
}

func TestWhoHoldsTheGPUs(t *testing.T) {
	t.Parallel()
	ns, other := namespace(t, nil), namespace(t, nil)
	addProductNode(t, "gpu-0")
	llama := onProduct(ns, "llama", 0)
	create(t, llama)
	// Two schedulers can give the same GPUs away at once, and no kubelet here refuses the second Pod. So each has its own node.
	awaitGPUs(t, local.Kubeconfig(), "ms/llama "+ns+" 8 1 ")
	addProductNode(t, "gpu-1")
	applyIn(t, other, notebook)
	const figures = product + ` \(nvidia.com/gpu\) `
	awaitGPUs(t, local.Kubeconfig(), figures+"16 14 2 2 ", "ms/llama "+ns+" 8 1 ", "deployment/notebook "+other+" 6 1 ")
	create(t, onProduct(ns, "deepseek", 1))
	waits := "ms/deepseek " + ns + ` \w+ not scheduled 2 Pods with 8 nvidia.com/gpu each, on ` + product
	awaitGPUs(t, local.Kubeconfig(), waits)

	p, card := openConsole(t), fmt.Sprintf(`.gpu-pool[data-key^=%q] `, product)
	p.follow(t, "/gpus")
	p.await(t, card+".gpu-figures", "^Total 16 Held 14 Free 2 Largest Pod that fits 2$")
	p.await(t, card+".gpu-legend", `^\w+ ms/llama `+ns+` 8 \w+ deployment/notebook `+other+" 6$")
	p.await(t, card+".gpu-nodes", `tainted \w+ notebook 2 free`)
	p.await(t, ".gpu-waiting", "ms/deepseek "+ns+` not scheduled · \w+ 2 Pods with 8 nvidia.com/gpu each`)
	p.audit(t, "gpus")

	kubeconfig := viewerOf(t, ns)
	seen := awaitGPUs(t, kubeconfig, "only namespace "+ns+" is counted", "nvidia.com/gpu unknown at least 8 unknown unknown ", "ms/llama "+ns+" 8 1 ", waits)
	viewer := openConsole(t, "--kubeconfig="+kubeconfig)
	viewer.follow(t, "/gpus")
	viewer.await(t, "main", "Only namespace "+ns+" is counted.* Total unknown Held, at least 8 Free unknown .* ms/llama .* ms/deepseek")
	seen += viewer.do(t, "evaluate", "document.body.outerHTML")
	viewer.follow(t, "/models/"+ns+"/ms/deepseek")
	viewer.await(t, ".why", "ServingGroup deepseek-0")
	seen += viewer.do(t, "evaluate", "document.body.outerHTML")
	if strings.Contains(seen, other) || strings.Contains(seen, "notebook") {
		t.Errorf("a user of one namespace sees a name of another:\n%s", seen)
	}

	kubectl(t, "cordon", "gpu-0", "gpu-1")
	p.await(t, card+".gpu-figures", "^Total 16 Held 14 Unavailable 2 Free 0 Largest Pod that fits 0$")
	kubectl(t, "uncordon", "gpu-0", "gpu-1")
	kubectl(t, "delete", "deployment", "--namespace="+other, "notebook")
	remove(t, llama)
	p.await(t, card+".gpu-legend", `^\w+ ms/deepseek `+ns+" 16$")
	if output := awaitGPUs(t, kubeconfig, "ms/deepseek "+ns+" 16 2 "); strings.Contains(output, "WAITING") {
		t.Errorf("a model that has its GPUs still waits:\n%s", output)
	}
}

func TestGPUsShowsModelsThatTakeTurns(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	p := newPool(t, 1)
	first := p.add(t, "first", volcanoPod)
	first.waitAwake(t)
	second := p.add(t, "second", kubernetesVLLM)
	second.waitAsleep(t)
	awaitGPUs(t, local.Kubeconfig(), "ms/first "+p.namespace+` 2 1 \S+ idle`)

	stop, answered := first.keepBusy(t), make(chan error, 1)
	go func() { answered <- second.ask(t.Context(), 0) }()
	output := awaitGPUs(t, local.Kubeconfig(), "vllm/second "+p.namespace+` \d+s waiting to be swapped in 1 Pod with 2 nvidia.com/gpu`)
	if regexp.MustCompile("ms/first +" + p.namespace + " .* idle").MatchString(output) {
		t.Errorf("a busy model is shown as idle:\n%s", output)
	}
	stop()
	if err := <-answered; err != nil {
		t.Fatal(err)
	}
	awaitGPUs(t, local.Kubeconfig(), "vllm/second "+p.namespace+` 2 1 \S+ idle`)
}
