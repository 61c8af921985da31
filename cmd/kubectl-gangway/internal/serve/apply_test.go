package serve

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

const qwen = "Qwen/Qwen3-8B"

// model waits until the ModelServing for qwen exists.
func (w *world) model() *workloadv1alpha1.ModelServing {
	w.Helper()
	ms := &workloadv1alpha1.ModelServing{}
	gangwaytesting.Eventually(w, "the model exists", func(ctx context.Context) error {
		return server.Client.Get(ctx, client.ObjectKey{Namespace: w.namespace, Name: "qwen3-8b"}, ms)
	})
	return ms
}

// report writes conditions, each as TYPE/REASON/MESSAGE. Only the reasons of a model that serves or sleeps are True.
func (w *world) report(conditions ...string) {
	w.Helper()
	ms := w.model()
	ms.Status.ObservedGeneration, ms.Status.Address, ms.Status.Conditions = ms.Generation, "http://"+ms.Spec.GatewayRef.Host, nil
	for _, text := range conditions {
		parts := strings.SplitN(text, "/", 3)
		c := metav1.Condition{Type: parts[0], Status: metav1.ConditionFalse, Reason: parts[1], Message: parts[2]}
		if slices.Contains([]string{workloadv1alpha1.ReasonAllGroupsAvailable, workloadv1alpha1.ReasonScaledToZero, workloadv1alpha1.ReasonGaveWay}, c.Reason) {
			c.Status = metav1.ConditionTrue
		}
		meta.SetStatusCondition(&ms.Status.Conditions, c)
	}
	w.must(server.Client.Status().Update(w.Context(), ms))
}

func (c *call) await(text string) {
	c.Helper()
	gangwaytesting.Eventually(c, "the output has "+text, func(context.Context) error {
		if !strings.Contains(c.stdout.String(), text) {
			return errors.New(c.stdout.String() + c.stderr.String())
		}
		return nil
	})
}

func TestServeFollowsTheModelUntilItAnswers(t *testing.T) {
	w := newWorld(t)
	c := w.start(t.Context(), qwen)
	w.report("Ready/WeightsPending/45% of \x1b[31m16 GB")
	c.await("Downloading  45% of  [31m16 GB\n")
	w.report("Ready/WeightsFailed/the hub is down", "WeightsReady/HubUnavailable/the hub is down")
	c.await("the hub is down\n")
	w.report("Ready/AllGroupsAvailable/1 of 1")
	c.succeeds("ms/qwen3-8b created\n", "hermes for tools, qwen3 for reasoning",
		"kubectl port-forward service/llm-gangway 8080:80 -n "+w.namespace,
		"curl http://llm."+w.namespace+".internal/v1/chat/completions --retry 3 --retry-connrefused --connect-to ::localhost:8080",
	).lacks("API_KEY")
}

func TestWaitingEnds(t *testing.T) {
	w := newWorld(t)
	ctx, interrupt := context.WithCancel(t.Context())
	c := w.start(ctx, qwen)
	c.await("Waiting")
	version := w.model().ResourceVersion
	interrupt()
	c.endsWith(130, "remains in the cluster", "kubectl gangway status ms/qwen3-8b --watch -n "+w.namespace, "kubectl delete ms/qwen3-8b")
	w.must(gangwaytesting.Equal(version, w.model().ResourceVersion))

	w.serve(qwen, "--timeout=1ns").fails("Gangway has not processed the model yet")
	for _, conditions := range [][]string{
		{"Ready/CrashLooping/the cause"},
		{"Ready/WeightsFailed/the cause", "WeightsReady/ModelGated/the cause"},
		{"Ready/RouteNotReady/the cause", "RouteReady/HostConflict/the cause"},
	} {
		w.report(conditions...)
		w.serve(qwen).fails("is not Ready: the cause", "kubectl gangway why ms/qwen3-8b")
	}

	w.report("Ready/PodsNotReady/loads")
	c = w.start(t.Context(), qwen)
	c.await("Loading")
	w.must(server.Client.Delete(t.Context(), w.model()))
	c.fails("was deleted")
}

func TestWaitingEndsWhenAPodCannotDownload(t *testing.T) {
	w := newWorld(t)
	c := w.start(t.Context(), qwen)
	pod := &corev1.Pod{
		Namespace: w.namespace, Name: "server", Labels: map[string]string{podmeta.LabelModelServing: w.model().Name},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "vllm", Image: "vllm"}}, InitContainers: []corev1.Container{{Name: initcontainer.Container, Image: "vllm"}}},
	}
	w.must(server.Client.Create(t.Context(), pod))
	fail := func(code int32, message string) {
		pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{
			Name: initcontainer.Container, LastTerminationState: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: code}},
		}}
		w.must(server.Client.Status().Update(t.Context(), pod))
		w.report("Ready/WeightsFailed/" + message)
	}
	fail(1, "the hub is down")
	c.await("the hub is down\n")
	w.report("Ready/WeightsPending/it tries again")
	c.await("it tries again\n")
	fail(download.ExitNeedsUser, "the disk is full")
	c.fails("is not Ready: the disk is full", "kubectl gangway why ms/qwen3-8b")
}

func TestAModelThatHasFailedAndGivenWayIsNotReady(t *testing.T) {
	w := newWorld(t)
	w.serve(qwen, "--share-gpus", "--wait=false").succeeds()
	w.create(`{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: qwen3-8b}, spec: {}}`)
	asleep := []string{"Ready/ScaledToZero/the model sleeps", "Asleep/GaveWay/the model sleeps"}
	w.report(asleep...)
	w.serve(qwen, "--share-gpus").succeeds("the model is swapped out", "Try it")

	route, parent := &gatewayv1.HTTPRoute{}, gatewayv1.RouteParentStatus{ParentRef: gatewayv1.ParentReference{Name: "llm"}, ControllerName: names.GatewayController}
	w.must(server.Client.Get(t.Context(), client.ObjectKeyFromObject(w.model()), route))
	failure := swapstate.Failure{Cause: "the engine exits", Template: swapstate.HashOfTemplate(revision.PodSettings(w.model()))}
	meta.SetStatusCondition(&parent.Conditions, *swapstate.State{Phase: swapstate.Yielded, Failure: failure}.Condition())
	route.Status.Parents = append(route.Status.Parents, parent)
	w.must(server.Client.Status().Update(t.Context(), route))
	w.serve(qwen, "--share-gpus").fails("its last startup failed: the engine exits", "kubectl gangway why")

	mended := w.start(t.Context(), qwen, "--share-gpus", "--context-length=8192", "--overwrite")
	mended.await("has not processed the model yet")
	w.report(asleep...)
	mended.succeeds("Try it")
}

func TestSecondRun(t *testing.T) {
	w := newWorld(t)
	w.serve(qwen, "--wait=false").succeeds("created", "To watch it")
	patch := func(spec string) {
		w.must(server.Client.Patch(t.Context(), w.model(), client.RawPatch(types.MergePatchType, []byte(`{"spec": `+spec+`}`))))
	}
	patch(`{"replicas": 3}`)
	version := w.model().ResourceVersion
	w.serve(qwen, "--wait=false").succeeds("ms/qwen3-8b unchanged")
	w.serve(qwen, "--wait=false", "--context-length=8192").fails("differs in spec.template.roles[server]", "--overwrite")
	w.must(gangwaytesting.Equal(version, w.model().ResourceVersion))

	patch(`{"gatewayRef": {"aliases": ["chat"]}}`)
	w.serve(qwen, "--wait=false", "--context-length=8192", "--overwrite").succeeds("--max-model-len=8192", "spec.gatewayRef.aliases", "ms/qwen3-8b configured")
	ms := w.model()
	if ms.Spec.GatewayRef.Aliases != nil || *ms.Spec.Replicas != 3 || engineOf(ms).Args[0] != "--max-model-len=8192" {
		t.Errorf("want the new spec with 3 replicas, got %+v", ms.Spec)
	}
}

func TestSharedGPUs(t *testing.T) {
	w := newWorld(t)
	w.serve(qwen, "--wait=false").succeeds("created").lacks("shared")
	w.serve(qwen, "--wait=false", "--share-gpus").fails("spec.gatewayRef.scaleToZero", "--overwrite")
	w.serve(qwen, "--wait=false", "--share-gpus", "--overwrite").succeeds("GPUs:     shared", "configured")
	w.must(gangwaytesting.Equal(30, w.model().Spec.GatewayRef.ScaleToZero.YieldSeconds))

	g := &gatewayv1.Gateway{}
	w.must(server.Client.Get(t.Context(), client.ObjectKey{Namespace: w.namespace, Name: "llm"}, g))
	meta.SetStatusCondition(&g.Status.Conditions, metav1.Condition{Type: names.ConditionEnvoy, Status: metav1.ConditionTrue, Reason: "Envoy"})
	w.must(server.Client.Status().Update(t.Context(), g))
	w.serve(qwen, "--dry-run", "--share-gpus").fails("runs Envoy: set its proxy parameter to gangway")
}

func TestTokenIsStoredOnlyOnRequest(t *testing.T) {
	const llama = "meta-llama/Llama-3.1-8B-Instruct"
	w := newWorld(t)
	t.Setenv("HF_TOKEN", token)
	stored := func() string {
		var secrets corev1.SecretList
		w.must(server.Client.List(t.Context(), &secrets, client.InNamespace(w.namespace)))
		text := ""
		for _, s := range secrets.Items {
			text += fmt.Sprintf("%s %s", s.Name, s.Data)
		}
		return text
	}
	w.serve(llama, "--wait=false").fails("add --store-token, or run kubectl create secret generic hugging-face")
	w.serve(llama, "--store-token", "--dry-run").succeeds("secretName: hugging-face")
	w.must(gangwaytesting.Equal("", stored()))

	w.serve(llama, "--wait=false", "--store-token").succeeds("secret/hugging-face contains your token", "created")
	w.must(gangwaytesting.Equal(fmt.Sprintf("hugging-face map[HF_ENDPOINT:%s HF_TOKEN:%s]", w.hubURL, token), stored()))
	w.serve(llama, "--wait=false", "--store-token").succeeds("unchanged").lacks("contains your token")
	w.serve(llama, "--wait=false").succeeds("unchanged")

	t.Setenv("HF_TOKEN", "another-token")
	w.serve(llama, "--dry-run").fails("accept the model's terms")
	w.serve(qwen, "--wait=false", "--store-token").fails("contains different credentials")

	t.Setenv("HF_ENDPOINT", strings.Replace(w.hubURL, "//", "//user:secret-word@", 1))
	w.serve(qwen, "--dry-run").succeeds(`--from-literal=HF_ENDPOINT="${HF_ENDPOINT:?}"`, "secretName:").lacks("secret-word", "name: HF_ENDPOINT")
}

func TestTokenIsAddedToASecretWithoutCredentials(t *testing.T) {
	w := newWorld(t)
	t.Setenv("HF_TOKEN", token)
	w.create(object("Secret", "download", "stringData", "HTTPS_PROXY", "http://127.0.0.1:1"))
	w.serve(qwen, "--wait=false", "--store-token", "--secret=download").succeeds("secret/download contains your token")
	var secret corev1.Secret
	w.must(server.Client.Get(t.Context(), client.ObjectKey{Namespace: w.namespace, Name: "download"}, &secret))
	w.must(gangwaytesting.Equal([]string{token, "http://127.0.0.1:1"}, []string{string(secret.Data["HF_TOKEN"]), string(secret.Data["HTTPS_PROXY"])}))
}

func TestSuggestedCommandDoesNotStoreAnEmptyToken(t *testing.T) {
	w := newWorld(t)
	t.Setenv("HF_TOKEN", "")
	t.Setenv("HUGGING_FACE_HUB_TOKEN", token)
	w.serve("meta-llama/Llama-3.1-8B-Instruct", "--wait=false").fails(`--from-literal=HF_TOKEN="${HF_TOKEN:?}"`)
}

func TestPublicGatewayNeedsKeys(t *testing.T) {
	w := newWorld(t)
	w.create(`
apiVersion: v1
kind: Service
metadata: {name: public, labels: {gateway.networking.k8s.io/gateway-name: llm}}
spec: {type: LoadBalancer, ports: [{port: 80}]}`)
	w.serve(qwen).fails("its Service has the type LoadBalancer", "--allow-unauthenticated")
	w.serve(qwen, "--dry-run", "--allow-unauthenticated").succeeds("because you set --allow-unauthenticated")
	w.create(`
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {name: clients}
spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}], apiKeys: {secret: api-keys}}`)
	c := w.start(t.Context(), qwen)
	w.report("Ready/AllGroupsAvailable/1 of 1")
	c.succeeds("Secret "+w.namespace+"/api-keys", `-H "Authorization: Bearer $API_KEY"`)
}

func TestUserOfOneNamespace(t *testing.T) {
	w := newWorld(t)
	w.create(`
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: team}
rules: [{apiGroups: ["*"], resources: [modelservings, gateways, services], verbs: ["*"]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: team}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: team}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: jane}]`)
	gangwaytesting.Eventually(t, "the role is in effect", func(context.Context) error {
		return gangwaytesting.Equal(0, w.serve(qwen, "--as=jane", "--cpu", "--dry-run").code)
	})
	w.serve(qwen, "--as=jane").fails("you do not have permission to list nodes", "--gpu-memory=80Gi")
	w.serve(qwen, "--as=jane", "--gpu-memory=80GB", "--wait=false").succeeds("1 GPU with 80 GiB", "assumes that an autoscaler adds nodes with", "created")
}
