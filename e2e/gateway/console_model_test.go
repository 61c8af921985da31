package gateway

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// postToPod sends a request to the fake engine of a Pod.
func postToPod(t *testing.T, pod *corev1.Pod, path, body string) {
	t.Helper()
	address := fmt.Sprintf("http://%s:%d%s", pod.Status.PodIP, modelserver.DefaultPort, path)
	request, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, address, strings.NewReader(body))
	response, err := clientFor(pod.Status.PodIP).Do(request)
	if err != nil {
		t.Fatal(err)
	}
	response.Body.Close()
}

func TestConsoleFollowsALog(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresGangway(t)
	t.Parallel()
	ns := namespace(t, nil)
	v := vllmService(t, ns, "llm", nil).Object.(*aiinfrav1alpha1.VLLMService)
	v.Spec.ExtraArgs, v.Spec.InitContainers = []string{"--api-key", "sk-s3cr3t"}, []corev1.Container{{Name: "fetch", Image: "registry.example.com/mock:v1"}}
	create(t, v, simulated(ns, "other", func(*workloadv1alpha1.PodTemplateSpec) {}))
	kubectl(t, "create", "role", "--namespace="+ns, "models", "--verb=get,list,watch", "--resource=modelservings,vllmservices,pods,deployments,services,persistentvolumeclaims")
	kubectl(t, "create", "rolebinding", "--namespace="+ns, "models", "--role=models", "--user=jane")
	p := openConsole(t, "--namespace="+ns, "--as=jane")
	page := "/models/" + ns + "/vllm/llm"
	p.follow(t, page)
	p.await(t, ".description", "Weights /data/models/llm, from claim llm/llm Engine vLLM Image registry.example.com/vllm-openai:v1 GPUs 1 nvidia.com/gpu per Pod Flags .*--api-key REDACTED")
	p.await(t, ".log .note", "^You do not have permission to read this log. You need get access to pods/log in namespace "+ns)
	kubectl(t, "create", "rolebinding", "--namespace="+ns, "view", "--clusterrole=view", "--user=jane")
	p.await(t, ".lines", "^A stand-in for the model server starts")
	p.await(t, ".name .phase", "^Ready$")

	pod := &corev1.Pod{}
	if err := k8s.Get(t.Context(), client.ObjectKey{Namespace: ns, Name: p.do(t, "text", "#log-pod option:checked")}, pod); err != nil {
		t.Fatal(err)
	}
	const lines, shard = "document.querySelector('.lines')", "INFO 01-02 03:04:05 [loader.py:7] Reading a shard of the weights\n"
	postToPod(t, pod, "/log", strings.Repeat(shard, 30)+"\x1b[1;36m(Engine)\x1b[0m uses sk-s3cr3t\n\rLoading  10%|█         |\rLoading 100%|██████████|\n"+markup+"\n")
	p.await(t, ".lines", `the weights \(Engine\) uses REDACTED Loading 100%\|█+\| `+regexp.QuoteMeta(markup)+"$")
	p.awaitTrue(t, "!document.documentElement.outerHTML.includes('s3cr3t')")
	p.audit(t, "log")

	p.do(t, "evaluate", lines+".lastChild.scrollIntoView()") // The audit has changed the width.
	postToPod(t, pod, "/log", strings.Repeat(shard, 1200))
	p.await(t, ".lines p:first-child", "^To see earlier lines, run: kubectl logs "+pod.Name)
	p.awaitTrue(t, fmt.Sprintf("%[1]s.children.length === 1001 && %[1]s.scrollHeight - %[1]s.scrollTop - %[1]s.clientHeight < 2", lines))

	// Someone who has scrolled up keeps the place, while lines are added and dropped.
	p.do(t, "evaluate", "window.read = "+lines+".children[500]; read.scrollIntoView(); window.place = read.getBoundingClientRect().top")
	postToPod(t, pod, "/log", "some\nlast words\n")
	p.await(t, ".lines p:last-child", "^last words$")
	p.awaitTrue(t, "Math.abs(read.getBoundingClientRect().top - place) < 2")

	postToPod(t, pod, "/crash?code=3", "")
	p.await(t, ".log .note", "^The container restarted")
	p.do(t, "choose", "#log-container", "vllm, previous run")
	p.await(t, ".log .note", "^This is the previous run, which exited with code 3")
	p.await(t, ".lines p:last-child", "^last words$")
	p.do(t, "choose", "#log-container", "fetch (init)")
	p.await(t, ".lines", "^This container is simulated")

	remove(t, pod)
	p.await(t, ".log .note", fmt.Sprintf("The model no longer has a Pod named %q,", pod.Name))
	p.do(t, "goto", "http://"+p.url.Host+page+"?pod=other-0-server-0-0")
	p.await(t, ".log", `^Log llm-\S+ .* The model no longer has a Pod named "other-0-server-0-0", .* A stand-in for the model server starts`)
}

func TestConsoleDescribesModelsThatWait(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresGangway(t)
	// The test is not parallel because other tests add nodes. For each new node count, the scheduler records another
	// Event with almost the same text.
	ns := namespace(t, nil)
	tooMany := corev1.ResourceRequirements{Limits: corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("64")}}
	v := vllmService(t, ns, "single", nil).Object.(*aiinfrav1alpha1.VLLMService)
	v.Spec.Resources, v.Spec.Replicas = tooMany, new(int32(2))
	server := vllm("deepseek")
	server.Resources, server.Args = tooMany, append(server.Args, "--tensor-parallel-size=192", "--hf-token=s3cr3t")
	ms := gangwaytesting.MakeModelServing("gang").Namespace(ns).UID("").Role(workloadv1alpha1.Role{Name: "serve", EntryTemplate: template(server), WorkerReplicas: 2}).Obj()
	ms.Spec.Plugins = []workloadv1alpha1.PluginSpec{{Name: "vllm"}}
	create(t, v, ms)
	p := openConsole(t, "--namespace="+ns)

	saysItOnce := func(selector string) {
		t.Helper()
		p.await(t, selector, "nvidia.com/gpu.* You can ")
		gangwaytesting.Eventually(t, selector+" says nothing twice", func(context.Context) error {
			text, err := p.text(selector)
			if err != nil {
				return err
			}
			return gangwaytesting.SaysNothingTwice(text)
		})
	}
	for _, model := range []string{"vllm/single", "ms/gang"} {
		p.follow(t, "/")
		saysItOnce(rowOf(ns, model))
		p.follow(t, "/models/"+ns+"/"+model)
		p.await(t, ".events", "FailedScheduling")
		saysItOnce(".why, .rollout, .events")
		p.await(t, ".log .note", "^The Pod is not scheduled yet")
		kind, _, _ := strings.Cut(model, "/")
		p.audit(t, "waiting-"+kind)
	}
	p.await(t, ".description", `Role serve 1 Pod in each ServingGroup Weights /data/models/deepseek Engine vLLM Image \S+ GPUs 64 nvidia.com/gpu per Pod `+
		"Flags .*--hf-token=REDACTED .* Workers of role serve 2 Pods .*--headless")
}
