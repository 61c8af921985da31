package gateway

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// slowModel is a model of either kind whose servers write ten words a second, and would cut them a second after a deletion.
type slowModel struct {
	*service
	client   *http.Client
	address  string
	replicas **int32
	selector client.MatchingLabels
}

func deploySlowModel(t *testing.T, kind string) *slowModel {
	g := makeGateway(namespace(t, nil), listener(nil))
	create(t, g)
	waitForDataPlanes(t, g)
	m := &slowModel{service: kinds[kind](t, g.Namespace, "chat", refTo(hostOf(g.Namespace, "chat"))), client: httpClient(g, nil)}
	slow := []corev1.EnvVar{{Name: modelserver.EnvTokenInterval, Value: "100ms"}}
	switch o := m.Object.(type) {
	case *workloadv1alpha1.ModelServing:
		o.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Env, o.Spec.GatewayRef.DrainSeconds = slow, new(int32(1))
		m.replicas, m.selector = &o.Spec.Replicas, client.MatchingLabels{names.LabelServing: names.EntryValue}
	case *aiinfrav1alpha1.VLLMService:
		o.Spec.Resources = corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("10m")}}
		o.Spec.Env, o.Spec.GatewayRef.DrainSeconds = slow, new(int32(1))
		m.replicas, m.selector = &o.Spec.Replicas, client.MatchingLabels{names.LabelVLLMService: o.Name}
	}
	*m.replicas, m.client.Timeout = new(int32(1)), 0
	create(t, m.Object)
	m.address = m.waitReady(t)
	return m
}

// waitServers waits until the model has n servers, and returns their names.
func (m *slowModel) waitServers(t *testing.T, n int) (all []string) {
	t.Helper()
	var pods corev1.PodList
	gangwaytesting.Eventually(t, "the number of servers", func(ctx context.Context) error {
		err := k8s.List(ctx, &pods, client.InNamespace(m.GetNamespace()), m.selector)
		return errors.Join(err, gangwaytesting.Equal(n, len(pods.Items)))
	})
	for _, p := range pods.Items {
		all = append(all, p.Name)
	}
	return all
}

// streamOn begins an answer of some words on one server.
func (m *slowModel) streamOn(t *testing.T, server string, words int) (answer io.Reader) {
	t.Helper()
	body := modelserver.ChatBody(m.GetName(), strings.Repeat("a ", words), true)
	gangwaytesting.Eventually(t, "a stream on "+server, func(context.Context) error {
		// Prompts that begin alike would all go to one server.
		r, err := m.client.Post(m.address+chatPath, "application/json", strings.NewReader(strings.Replace(body, "a a", rand.Text(), 1)))
		if err != nil {
			return err
		}
		if err := gangwaytesting.Equal(server, r.Header.Get(modelserver.ServedByHeader)); err != nil {
			return errors.Join(err, r.Body.Close())
		}
		answer = r.Body
		t.Cleanup(func() { _ = r.Body.Close() })
		return nil
	})
	return answer
}

// freeze makes the engine of a server hang, and waits until the health check has found that.
func (m *slowModel) freeze(t *testing.T, server string) {
	t.Helper()
	pod := &corev1.Pod{}
	kind, err := k8s.GroupVersionKindFor(m.Object)
	if err := errors.Join(err, k8s.Get(t.Context(), client.ObjectKey{Namespace: m.GetNamespace(), Name: server}, pod)); err != nil {
		t.Fatal(err)
	}
	const sample = "--filename=config/samples/policies/backendlbpolicy-hang.yaml"
	kubectl(t, "apply", "--namespace="+pod.Namespace, sample)
	kubectl(t, "patch", "--namespace="+pod.Namespace, sample, "--type=merge",
		fmt.Sprintf(`--patch={"spec": {"targetRefs": [{"group": %q, "kind": %q, "name": %q}]}}`, kind.Group, kind.Kind, m.GetName()))
	setHealthCheck(t, pod.Namespace, `{"interval": "500ms", "timeout": "3s", "replaceAfter": null}`)
	freezeUntilSilent(t, pod)
}

func TestScaleDownUsesWhatTheGatewayKnows(t *testing.T) {
	requiresGangway(t)
	t.Parallel()
	for kind := range kinds {
		// Without the Gateway's knowledge, both kinds would remove the newer server.
		for name, prepare := range map[string]func(t *testing.T, m *slowModel, older, newer string){
			"busy":   func(t *testing.T, m *slowModel, _, newer string) { m.streamOn(t, newer, 6000) },
			"frozen": func(t *testing.T, m *slowModel, older, _ string) { m.freeze(t, older) },
		} {
			t.Run(kind+"/"+name, func(t *testing.T) {
				t.Parallel()
				m := deploySlowModel(t, kind)
				older := m.waitServers(t, 1)[0]
				edit(t, m.Object, func(client.Object) { *m.replicas = new(int32(2)) })
				m.waitReady(t)
				newer := slices.DeleteFunc(m.waitServers(t, 2), func(name string) bool { return name == older })[0]
				prepare(t, m, older, newer)
				edit(t, m.Object, func(client.Object) { *m.replicas = new(int32(1)) })
				if kept := m.waitServers(t, 1)[0]; kept != newer {
					t.Errorf("%s was kept, want %s", kept, newer)
				}
			})
		}
	}
}

func TestVLLMServiceFinishesALongStreamInARollout(t *testing.T) {
	requiresGangway(t)
	t.Parallel()
	m := deploySlowModel(t, "VLLMService")
	old := m.waitServers(t, 1)[0]
	answer := m.streamOn(t, old, 150)
	edit(t, m.Object, func(o client.Object) { o.(*aiinfrav1alpha1.VLLMService).Spec.Image += "-2" })
	if text, err := io.ReadAll(answer); err != nil || !strings.Contains(string(text), `"finish_reason":"stop"`) {
		t.Errorf("the stream was cut after %d bytes: %v", len(text), err)
	}
	if m.waitServers(t, 1)[0] == old {
		t.Error("the rollout has not begun during the stream, so the test shows nothing")
	}
}
