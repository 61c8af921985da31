package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/config"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks"
)

// injector is a manager for one namespace. It has the user name of Gangway's ServiceAccount, and the API server calls
// its Pod webhook.
type injector struct {
	*program
	ns            string
	configuration *mutatingConfiguration
}

func startInjector(t testing.TB, args ...string) *injector {
	t.Helper()
	user, err := server.Environment.AddUser(envtest.User{Name: "system:serviceaccount:" + namespace + ":gangway", Groups: []string{"system:masters"}}, nil)
	must(t, err)
	credentials, err := user.KubeConfig()
	must(t, err)
	file := filepath.Join(t.TempDir(), "kubeconfig")
	must(t, os.WriteFile(file, credentials, 0o600))
	in := &injector{ns: server.Namespace(t, nil)}
	in.program = start(t, append(args, "--kubeconfig="+file, "--watch-namespaces="+in.ns, "--webhook-host=127.0.0.1", "--leader-elect=false")...)

	objects, err := config.WebhookConfigurations(namespace)
	must(t, err)
	in.configuration = objects[1].(*mutatingConfiguration)
	in.configuration.Webhooks = in.configuration.Webhooks[:1]
	in.configuration.Webhooks[0].TimeoutSeconds = ptr.To[int32](30) // A busy machine must not look like a webhook that hangs.
	target := &in.configuration.Webhooks[0].ClientConfig
	target.Service, target.URL = nil, new("https://"+in.webhook+webhooks.PathPod)
	must(t, server.Client.Create(t.Context(), in.configuration))
	t.Cleanup(func() {
		must(t, client.IgnoreNotFound(server.Client.Delete(context.Background(), in.configuration)))
		must(t, server.Client.DeleteAllOf(context.Background(), &workloadv1alpha1.ModelServing{}, client.InNamespace(in.ns)))
	})
	awaitPodResponse(t, server.Client, in.ns, "must be controlled by its ModelServing")
	return in
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// accepted is the response for a Pod that no webhook rejects.
const accepted = "<nil>"

// awaitPodResponse waits until the API server uses a changed configuration, which shows in its response to a Pod without an owner.
func awaitPodResponse(t testing.TB, c client.Client, ns, want string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the response "+want, func(ctx context.Context) error {
		got := fmt.Sprint(c.Create(ctx, &corev1.Pod{
			Namespace: ns, Name: "probe", Labels: map[string]string{names.LabelModelServing: "a", names.LabelGroup: "a-0"},
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "a", Image: "a"}}},
		}, client.DryRunAll))
		if !strings.Contains(got, want) {
			return fmt.Errorf("got %s", got)
		}
		return nil
	})
}

func (in *injector) redirect(t *testing.T, target, response string) {
	t.Helper()
	patch := fmt.Appendf(nil, `[{"op": "replace", "path": "/webhooks/0/clientConfig/url", "value": "https://%s"}]`, target)
	must(t, server.Client.Patch(t.Context(), in.configuration, client.RawPatch("application/json-patch+json", patch)))
	awaitPodResponse(t, server.Client, in.ns, response)
}

// createModel creates a ModelServing of two Pods, and checks that the first version that is stored of each is complete.
func (in *injector) createModel(t *testing.T, name, scheduler string, template corev1.PodSpec) {
	t.Helper()
	ms := gangwaytesting.MakeModelServing(name).Role(gangwaytesting.MakeRole("main").Replicas(2).Obj()).Obj()
	ms.Spec.SchedulerName = scheduler
	spec := &ms.Spec.Template.Roles[0].EntryTemplate.Spec
	spec.NodeName, spec.SchedulingGates = template.NodeName, template.SchedulingGates
	var annotations map[string]string
	if scheduler == "volcano" {
		annotations = map[string]string{"scheduling.k8s.io/group-name": name + "-0", "volcano.sh/task-spec": "main"}
	}
	for _, pod := range in.createdPods(t, ms, 2) {
		want := []any{scheduler, annotations, template.NodeName, template.SchedulingGates}
		if diff := cmp.Diff(want, []any{pod.Spec.SchedulerName, pod.Annotations, pod.Spec.NodeName, pod.Spec.SchedulingGates}); diff != "" {
			t.Errorf("Pod %s (-want +got):\n%s", pod.Name, diff)
		}
	}
}

// createdPods creates ms and returns the Pods of the first n watch events.
func (in *injector) createdPods(t testing.TB, ms *workloadv1alpha1.ModelServing, n int) (pods []*corev1.Pod) {
	t.Helper()
	core, err := corev1client.NewForConfig(server.Config)
	must(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), 3*timeout)
	defer cancel()
	ofModel := toolscache.NewFilteredListWatchFromClient(core.RESTClient(), "pods", in.ns, func(o *metav1.ListOptions) {
		o.LabelSelector = names.LabelModelServing + "=" + ms.Name
	})
	// Unlike a watch, an informer continues if the API server drops it for being slow.
	_, informer, events, _ := watchtools.NewIndexerInformerWatcher(ofModel, &corev1.Pod{})
	context.AfterFunc(ctx, events.Stop)
	toolscache.WaitForCacheSync(ctx.Done(), informer.HasSynced)
	ms.Namespace, ms.UID = in.ns, ""
	must(t, server.Client.Create(ctx, ms))
	for len(pods) < n {
		pod, ok := (<-events.ResultChan()).Object.(*corev1.Pod)
		if !ok {
			t.Fatalf("the watch has ended after %d of %d Pods of %s", len(pods), n, ms.Name)
		}
		pods = append(pods, pod)
	}
	return pods
}

func (in *injector) expectCount(t testing.TB, result string, n int) {
	t.Helper()
	gangwaytesting.Eventually(t, "the metric", in.measures(fmt.Sprintf("gangway_pod_injections_total{result=%q} %d\n", result, n)))
}

// expectSkipped creates a model whose Pods the controller must complete, and checks the reason in its Event.
func (in *injector) expectSkipped(t *testing.T, name, reason string) {
	t.Helper()
	in.createModel(t, name, "volcano", corev1.PodSpec{})
	gangwaytesting.Eventually(t, "an Event with "+reason, func(ctx context.Context) error {
		var list corev1.EventList
		err := server.Client.List(ctx, &list, client.InNamespace(in.ns),
			client.MatchingFields{"involvedObject.name": name, "reason": workloadv1alpha1.EventPodWebhookSkipped})
		if err == nil && (len(list.Items) != 1 || !strings.Contains(list.Items[0].Message, reason)) {
			return fmt.Errorf("got %v", list.Items)
		}
		return err
	})
}

func TestPodsAreCompleteWithAndWithoutTheWebhook(t *testing.T) {
	in := startInjector(t)
	in.createModel(t, "gang", "volcano", corev1.PodSpec{})
	in.createModel(t, "no-gang", "other-scheduler", corev1.PodSpec{})
	in.createModel(t, "node-name", "volcano", corev1.PodSpec{NodeName: "a"})
	in.createModel(t, "own-gate", "volcano", corev1.PodSpec{SchedulingGates: []corev1.PodSchedulingGate{{Name: "example.com/quota"}}})
	in.expectCount(t, "Injected", 8)

	// This handler accepts a gated Pod without a change, as the Pod webhook of Gangway 0.1.0 does.
	in.redirect(t, in.webhook+"/mutate-role-replicas", accepted)
	in.expectSkipped(t, "older-replica", "an older version")
	in.expectCount(t, "NotCalled", 2)

	in.redirect(t, gangwaytesting.FreeAddress(t), "connection refused")
	in.expectSkipped(t, "down", "connection refused")
	in.expectCount(t, "Failed", 2)
}

func TestOnlyOneModelWaitsForAWebhookThatHangs(t *testing.T) {
	in := startInjector(t)
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer silent.Close()
	address := silent.Addr().String()
	impatient := []byte(`[{"op": "replace", "path": "/webhooks/0/timeoutSeconds", "value": 2}]`)
	must(t, server.Client.Patch(t.Context(), in.configuration, client.RawPatch("application/json-patch+json", impatient)))
	in.redirect(t, address, address)
	in.expectSkipped(t, "first", address)

	// Another attempt would now report another reason.
	must(t, server.Client.Delete(t.Context(), in.configuration))
	awaitPodResponse(t, server.Client, in.ns, accepted)
	in.expectSkipped(t, "second", address)
}

func TestCompletePodsSkipTheWebhook(t *testing.T) {
	in := startInjector(t, "--complete-pods")
	in.redirect(t, gangwaytesting.FreeAddress(t), "connection refused")
	in.createModel(t, "gang", "volcano", corev1.PodSpec{})
	gangwaytesting.Eventually(t, "the Pods are counted", in.measures(`gangway_writes_total{kind="Pod"`))
	if in.measures("gangway_pod_injections_total")(t.Context()) == nil {
		t.Error("the manager has tried the webhook")
	}
}
