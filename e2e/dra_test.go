//go:build !kind

package e2e

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
	"github.com/gangway-serving/gangway/plan/names"
)

// draPool is a pool whose nodes publish their GPUs as NVIDIA's DRA driver does. Its tests are not parallel, because
// DeviceClasses and Volcano's configuration apply to the whole cluster.
type draPool struct {
	*pool
	hub string
	// products maps the pool and name of each device to its product name, or to its profile for a MIG device.
	products map[string]string
}

func newDRAPool(t *testing.T) *draPool {
	t.Helper()
	kubetest.NeedsKubernetes(t, restConfig, "1.34")
	p := &draPool{pool: newPool(t), hub: startHubOfServe(t), products: map[string]string{}}
	create(t, httpGateway(p.namespace, "llm"))
	for _, class := range nvidia.Classes() {
		create(t, &class)
		t.Cleanup(func() { _ = k8s.Delete(context.Background(), &class) })
	}
	return p
}

// enableDRAInVolcano applies the setting that Volcano needs before version 1.15.
func enableDRAInVolcano(t *testing.T) {
	t.Helper()
	configureVolcano(t, "- name: predicates", "- name: predicates\n    arguments: {predicate.DynamicResourceAllocationEnable: true}")
}

// addNodeWith adds a node, and the ResourceSlice that publish returns for its name.
func (p *draPool) addNodeWith(publish func(node string) *resourcev1.ResourceSlice) {
	p.Helper()
	p.addRealNode("dra")
	slice := publish(p.nodes[len(p.nodes)-1].Name)
	createForTest(p.T, slice)
	for _, device := range slice.Spec.Devices {
		product := device.Attributes["productName"]
		if profile, isMIG := device.Attributes["profile"]; isMIG {
			product = profile
		}
		p.products[slice.Spec.Pool.Name+"/"+device.Name] = *product.StringValue
	}
}

func (p *draPool) addGPUNode(product nvidia.Product, gpus int) {
	p.Helper()
	p.addNodeWith(func(node string) *resourcev1.ResourceSlice { return nvidia.Slice(node, product, gpus) })
}

// mustServe runs serve, lets the download of a new model succeed, and returns the ModelServing.
func (p *draPool) mustServe(model, name, flags string) *workloadv1alpha1.ModelServing {
	p.Helper()
	out := p.serveModel(p.hub, model, "--name="+name+" "+flags)
	p.Logf("$ kubectl gangway serve %s %s\n%s", model, flags, out)
	if !regexp.MustCompile("ms/" + name + " (created|configured)").MatchString(out) {
		p.Fatal("serve did not write the model")
	}
	if strings.Contains(out, "does not exist") {
		p.Error("serve reports its own template as missing")
	}
	ms := p.getModel(name)
	if ms.Generation == 1 {
		finishDownload(p.T, ms, firstCommit)
	}
	return ms
}

func (p *draPool) getModel(name string) *workloadv1alpha1.ModelServing {
	p.Helper()
	ms := &workloadv1alpha1.ModelServing{}
	if err := k8s.Get(p.Context(), client.ObjectKey{Namespace: p.namespace, Name: name}, ms); err != nil {
		p.Fatal(err)
	}
	return ms
}

// awaitDevices waits until a model is available and its Pods hold these devices. Each text describes one Pod, as in
// "2 NVIDIA L4".
func (p *draPool) awaitDevices(ms *workloadv1alpha1.ModelServing, want ...string) {
	p.Helper()
	gangwaytesting.Eventually(p, "the devices of "+ms.Name, func(ctx context.Context) error {
		all, err := pods(ctx, ms, nil)
		var got []string
		for i := range all {
			held, podErr := p.devicesOf(ctx, &all[i])
			got, err = append(got, held), errors.Join(err, podErr)
		}
		slices.Sort(got)
		return errors.Join(err, gangwaytesting.Equal(want, got))
	})
	waitStatus(p.T, ms, ms.Name+" is available", func(s *workloadv1alpha1.ModelServingStatus) bool {
		return s.AvailableReplicas > 0 && s.AvailableReplicas == s.Replicas
	})
}

// devicesOf describes what the scheduler has allocated to the claims of a Ready Pod.
func (p *draPool) devicesOf(ctx context.Context, pod *corev1.Pod) (string, error) {
	if !podReady(pod) || len(pod.Spec.Containers[0].Resources.Claims) == 0 {
		return "", fmt.Errorf("the Pod %s is not Ready, or its engine has no claim: %+v", pod.Name, pod.Status.Conditions)
	}
	var products []string
	for _, status := range pod.Status.ResourceClaimStatuses {
		var claim resourcev1.ResourceClaim
		if err := k8s.Get(ctx, client.ObjectKey{Namespace: pod.Namespace, Name: *status.ResourceClaimName}, &claim); err != nil {
			return "", err
		}
		if claim.Status.Allocation == nil {
			return "", fmt.Errorf("the Pod %s runs although its claim is not allocated", pod.Name)
		}
		for _, result := range claim.Status.Allocation.Devices.Results {
			if result.Pool != pod.Spec.NodeName {
				return "", fmt.Errorf("the Pod %s is on %s, but its device is on %s", pod.Name, pod.Spec.NodeName, result.Pool)
			}
			products = append(products, p.products[result.Pool+"/"+result.Device])
		}
	}
	return fmt.Sprint(len(products), " ", strings.Join(slices.Compact(slices.Clone(products)), ", ")), nil
}

// awaitTemplates waits until the namespace has one ResourceClaimTemplate for each of these numbers of GPUs, and no other.
func (p *draPool) awaitTemplates(want ...int64) {
	p.Helper()
	gangwaytesting.Eventually(p, "the ResourceClaimTemplates", func(ctx context.Context) error {
		var list resourcev1.ResourceClaimTemplateList
		err := k8s.List(ctx, &list, client.InNamespace(p.namespace))
		var got []int64
		for _, template := range list.Items {
			if len(template.OwnerReferences) == 0 {
				return fmt.Errorf("the template %s has no owner", template.Name)
			}
			got = append(got, template.Spec.Spec.Devices.Requests[0].Exactly.Count)
		}
		slices.Sort(got)
		return errors.Join(err, gangwaytesting.Equal(want, got))
	})
}

// awaitOutput waits until the output of a command of the plugin, with single spaces, matches all patterns.
func (p *draPool) awaitOutput(command string, patterns ...string) {
	p.Helper()
	args := append(strings.Fields(command), "--kubeconfig="+kubeconfig)
	var out []byte
	gangwaytesting.Eventually(p, "the output of "+command, func(ctx context.Context) error {
		// The command why exits with an error for a model that is not Ready.
		out, _ = exec.CommandContext(ctx, repositoryPath("bin/kubectl-gangway"), args...).CombinedOutput()
		return matchAll(string(out), patterns...)
	})
	p.Logf("$ kubectl gangway %s\n%s", command, out)
}

func (p *draPool) awaitWhy(ms *workloadv1alpha1.ModelServing, patterns ...string) {
	p.Helper()
	p.awaitOutput("why ms/"+ms.Name+" --namespace="+p.namespace, patterns...)
}

func matchAll(text string, patterns ...string) error {
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(strings.Join(strings.Fields(text), " ")) {
			return fmt.Errorf("no match of %q in:\n%s", pattern, text)
		}
	}
	return nil
}

// startConsole returns a function that reads the text of a page of the console.
func startConsole(t *testing.T) (read func(path string) (string, error)) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), repositoryPath("bin/kubectl-gangway"), "console", "--no-browser", "--kubeconfig="+kubeconfig)
	stdout, err := cmd.StdoutPipe()
	if err = errors.Join(err, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() }) // The end of the test kills it.
	line, readErr := bufio.NewReader(stdout).ReadString('\n')
	start, parseErr := url.Parse(strings.TrimSpace(line))
	if err := errors.Join(readErr, parseErr); err != nil {
		t.Fatal(err)
	}
	tags := regexp.MustCompile(`<[^>]*>`)
	return func(path string) (string, error) {
		response, err := http.Get(start.JoinPath(path).String()) // The query has the access token.
		if err != nil {
			return "", err
		}
		defer response.Body.Close()
		page, err := io.ReadAll(response.Body)
		return html.UnescapeString(tags.ReplaceAllString(string(page), " ")), err
	}
}

func TestDRAModelGetsTheGPUThatItWasSizedFor(t *testing.T) {
	p := newDRAPool(t)
	p.addGPUNode(nvidia.L4, 2)
	ms := p.mustServe("org/8b", "model", "")
	p.awaitDevices(ms, "1 "+nvidia.L4.Name)
	p.awaitTemplates(1)
	remove(t, ms)
	p.awaitTemplates()
}

func TestDRAModelOnTwoNodes(t *testing.T) {
	gangwaytesting.Variant(t)
	for scheduler, configure := range map[string]func(*testing.T){
		names.SchedulerVolcano: enableDRAInVolcano,
		// With its default configuration, Volcano 1.14 would start the Pods without their GPUs.
		corev1.DefaultSchedulerName: func(t *testing.T) { configureVolcano(t, "", "") },
	} {
		t.Run(scheduler, func(t *testing.T) {
			p := newDRAPool(t)
			configure(t)
			p.addGPUNode(nvidia.L4, 4)
			p.addGPUNode(nvidia.L4, 4)
			ms := p.mustServe("org/70b", "model", "")
			if ms.Spec.SchedulerName != scheduler {
				t.Errorf("serve chose the scheduler %q", ms.Spec.SchedulerName)
			}
			p.awaitDevices(ms, "4 "+nvidia.L4.Name, "4 "+nvidia.L4.Name)
		})
	}
}

func TestDRAWithSeveralKindsOfGPUs(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Run("L4 and H100", func(t *testing.T) {
		p := newDRAPool(t)
		p.addGPUNode(nvidia.L4, 2)
		p.addGPUNode(nvidia.H100, 4)
		p.addGPUNode(nvidia.L4, 2)
		p.awaitDevices(p.mustServe("org/70b", "large", ""), "2 "+nvidia.H100.Name)
		p.awaitDevices(p.mustServe("org/8b", "small", "--replicas=2"), "1 "+nvidia.L4.Name, "1 "+nvidia.L4.Name)
	})
	t.Run("MIG", func(t *testing.T) {
		p := newDRAPool(t)
		p.addNodeWith(func(node string) *resourcev1.ResourceSlice {
			return nvidia.MIGSlice(node, nvidia.H100, "1g.10gb", "1g.10gb", "3g.40gb")
		})
		p.awaitDevices(p.mustServe("org/8b", "model", ""), "1 3g.40gb")
	})
	t.Run("some nodes with the device plugin", func(t *testing.T) {
		p := newDRAPool(t)
		p.addRealNode("operator-580") // Its L40S GPUs are the smallest that fit the small model.
		p.addGPUNode(nvidia.H100, 2)
		p.awaitDevices(p.mustServe("org/70b", "large", ""), "2 "+nvidia.H100.Name)
		small := p.mustServe("org/8b", "small", "")
		waitStatus(t, small, "small is available", func(s *workloadv1alpha1.ModelServingStatus) bool { return s.AvailableReplicas == 1 })
		pod := mustPods(t, small, nil)[0]
		if gpus := pod.Spec.Containers[0].Resources.Limits["nvidia.com/gpu"]; pod.Spec.NodeName != p.nodes[0].Name || gpus.Value() != 1 || len(pod.Spec.ResourceClaims) > 0 {
			t.Errorf("the Pod is on %s with %s GPUs and the claims %v, want one GPU of the device plugin", pod.Spec.NodeName, &gpus, pod.Spec.ResourceClaims)
		}
	})
}

func TestDRAOverwriteAndUndo(t *testing.T) {
	gangwaytesting.Variant(t)
	p := newDRAPool(t)
	enableDRAInVolcano(t)
	p.addGPUNode(nvidia.L4, 8)
	one, two := "1 "+nvidia.L4.Name, "2 "+nvidia.L4.Name
	ms := p.mustServe("org/8b", "model", "--gpus=1 --replicas=2")
	// The model never becomes Ready, because no Gateway controller accepts its route in this cluster.
	awaitRollout := func() { waitCondition(t, ms, workloadv1alpha1.ConditionUpdateInProgress, metav1.ConditionFalse, "") }
	p.awaitDevices(ms, one, one)
	p.mustServe("org/8b", "model", "--gpus=2 --replicas=2 --overwrite")
	// The manifest of serve would make each step of a rollout last a minute.
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.MinReadySeconds = 0 })
	p.awaitDevices(ms, two, two)
	awaitRollout()
	p.awaitTemplates(1, 2)

	// The partition keeps one replica on the revision with two GPUs, which must still recover after the rollback.
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { rollingUpdate(ms).Partition = new(intstr.FromInt32(1)) })
	replaced := uids(mustPods(t, ms, nil))
	t.Log(pluginOutput(t, "undo", "ms/model", "--namespace="+p.namespace))
	// Without this wait, the test could mistake the surge replica for the replacement.
	waitReplaced(t, ms, replaced, inGroup("model-1"))
	p.awaitDevices(ms, one, two)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.RevisionHistoryLimit = new(int32(0)) })
	before := mustPods(t, ms, nil)
	remove(t, &before[0])
	waitReplaced(t, ms, uids(before), inGroup("model-0"))
	p.awaitDevices(ms, one, two)

	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { rollingUpdate(ms).Partition = nil })
	p.awaitDevices(ms, one, one)
	awaitRollout()
	p.awaitTemplates(1)
	remove(t, ms)
	p.awaitTemplates()
}

func TestDRANamesTheHoldersOfAllDevices(t *testing.T) {
	gangwaytesting.Variant(t)
	p := newDRAPool(t)
	p.addGPUNode(nvidia.H100, 4)
	p.awaitDevices(p.mustServe("org/8b", "first", ""), "1 "+nvidia.H100.Name)
	other := namespace(t)
	claim := &resourcev1.ResourceClaim{Namespace: other, Name: "experiment", Spec: nvidia.ClaimSpec(dra.ClassGPU, 3)}
	notebook := &corev1.Pod{Namespace: other, Name: "notebook", Spec: p.spec("")}
	notebook.Spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimName: &claim.Name}}
	notebook.Spec.Containers[0].Resources.Claims = []corev1.ResourceClaim{{Name: "gpu"}}
	create(t, claim)
	gangwaytesting.Eventually(t, "the namespace takes Pods", func(ctx context.Context) error { return k8s.Create(ctx, notebook) })
	holders := []string{"ms/first " + p.namespace + " 1 ", "pod/notebook " + other + " 3 "}
	p.awaitOutput("gpus", holders...)

	second := p.mustServe("org/8b", "second", "")
	p.awaitOutput("gpus", `H100\S* .*?\) 4 4 0 0 `, "ms/second "+p.namespace+` \w+ not scheduled 1 Pod with 1 `)
	reasons := []string{"0 of 4 ", `ms/first .*\b1\b`, `pod/notebook .*\b3\b`}
	p.awaitWhy(second, reasons...)
	read := startConsole(t)
	for path, patterns := range map[string][]string{
		"/gpus":                                 append(holders, "Total 4 Held 4 Free 0 ", "ms/second"),
		"/models/" + p.namespace + "/ms/second": reasons,
	} {
		gangwaytesting.Eventually(t, "the console's page "+path, func(context.Context) error {
			text, err := read(path)
			return errors.Join(err, matchAll(text, patterns...))
		})
	}

	remove(t, notebook)
	p.awaitDevices(second, "1 "+nvidia.H100.Name)
}

func TestDRAQuotaOnADeviceClass(t *testing.T) {
	gangwaytesting.Variant(t)
	p := newDRAPool(t)
	p.addGPUNode(nvidia.H100, 4)
	const limit = dra.ClassGPU + corev1.ResourceClaimsPerClass
	quota := &corev1.ResourceQuota{Namespace: p.namespace, Name: "team"}
	quota.Spec.Hard = corev1.ResourceList{corev1.ResourceName(limit): resource.MustParse("1")}
	create(t, quota)
	gangwaytesting.Eventually(t, "the quota applies", func(ctx context.Context) error {
		return errors.Join(k8s.Get(ctx, client.ObjectKeyFromObject(quota), quota), gangwaytesting.Equal(1, len(quota.Status.Used)))
	})
	out := p.serve(p.hub, "--gpus=2 --dry-run")
	mustContain(t, out, limit, "team")

	ms := p.mustServe("org/8b", "model", "")
	p.awaitDevices(ms, "1 "+nvidia.H100.Name)
	kubectl(t, "scale", "ms/model", "--replicas=2", "--namespace="+p.namespace)
	p.awaitWhy(ms, "quota team has 0 of "+limit+" left, but 1 is needed", "You can: raise the quota")
	kubectl(t, "patch", "resourcequota/team", "--namespace="+p.namespace, "-p", fmt.Sprintf(`{"spec": {"hard": {%q: "2"}}}`, limit))
	p.awaitDevices(ms, "1 "+nvidia.H100.Name, "1 "+nvidia.H100.Name)
}

func TestDRAMissingDeviceClass(t *testing.T) {
	gangwaytesting.Variant(t)
	p := newDRAPool(t)
	p.addGPUNode(nvidia.H100, 2)
	ms := p.mustServe("org/8b", "first", "")
	p.awaitDevices(ms, "1 "+nvidia.H100.Name)
	class := nvidia.Classes()[0]
	remove(t, &class)

	out := p.serve(p.hub, "")
	t.Log(out)
	if err := matchAll(out, `DeviceClass "?gpu\.nvidia\.com`, "(?i)install"); err != nil || strings.Contains(out, "ms/model created") {
		t.Errorf("serve must refuse, and name the class and the fix: %v", err)
	}
	kubectl(t, "scale", "ms/first", "--replicas=2", "--namespace="+p.namespace)
	p.awaitWhy(ms, `DeviceClass "?gpu\.nvidia\.com`, "You can: .*install")
	create(t, &class)
	p.awaitDevices(ms, "1 "+nvidia.H100.Name, "1 "+nvidia.H100.Name)
}

func TestDRAManifestOfTheManual(t *testing.T) {
	gangwaytesting.Variant(t)
	p := newDRAPool(t)
	p.addGPUNode(nvidia.L4, 2)
	p.addGPUNode(nvidia.H100, 2)
	page, err := os.ReadFile(repositoryPath("docs/gpus.md"))
	manifest, file := regexp.MustCompile("(?s)## DRA.*?```yaml\n(.*?)```").FindSubmatch(page), filepath.Join(t.TempDir(), "dra.yaml")
	if err != nil || manifest == nil {
		t.Fatalf("the page has no manifest: %v", err)
	}
	if err := os.WriteFile(file, manifest[1], 0o600); err != nil {
		t.Fatal(err)
	}
	for _, node := range p.nodes {
		kubectl(t, "taint", "node", node.Name, poolTaint+"-")
	}
	kubectl(t, "apply", "-n", p.namespace, "-f", file)
	ms := p.getModel("qwen")
	finishDownload(t, ms, firstCommit)
	p.awaitDevices(ms, "1 "+nvidia.H100.Name)
	p.awaitTemplates(1)

	const twoWorkers = `[{"op": "add", "path": "/spec/template/roles/0/entryTemplate/spec/containers/0/args/-", "value": "--tensor-parallel-size=2"}]`
	out, err := runKubectl(t.Context(), "patch", "ms/qwen", "-n", p.namespace, "--type=json", "-p", twoWorkers)
	mustContain(t, fmt.Sprint(out, err), "is invalid", "needs 2 in each Pod, but it claims 1")
}

// Admission reads a ResourceClaim, too, with the permissions that the manager is installed with.
func TestDRAWarningAboutASharedClaim(t *testing.T) {
	gangwaytesting.Variant(t)
	p := newDRAPool(t)
	create(t, &resourcev1.ResourceClaim{Namespace: p.namespace, Name: "shared", Spec: nvidia.ClaimSpec(dra.ClassGPU, 2)})
	spec := p.spec("")
	spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimName: new("shared")}}
	spec.Containers[0].Resources.Claims = []corev1.ResourceClaim{{Name: "gpu"}}
	spec.Containers[0].Command = []string{"vllm", "serve", "org/8b", "--tensor-parallel-size=4"}
	create(t, p.model("model", 1, spec))
	waitWarning(t, "needs 4 in each Pod, but it claims 2", "patch", "ms/model", "-n", p.namespace, "--type=merge", "-p", `{"spec": {"replicas": 0}}`)
}
