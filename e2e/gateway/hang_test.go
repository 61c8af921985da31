package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// freezeUntilSilent freezes the engine of a Pod, and waits until the check of a data plane has noticed.
func freezeUntilSilent(t *testing.T, victim *corev1.Pod) {
	t.Helper()
	if _, err := modelserver.Request(t.Context(), clientFor(victim.Status.PodIP), http.MethodPost, podURL(victim)+"/engine/freeze", ""); err != nil {
		t.Fatal(err)
	}

	gangwaytesting.Eventually(t, "top names the silent server", func(context.Context) error {
		out := command(t, "bin/kubectl-gangway", "top", "--window=100ms", "--namespace="+victim.Namespace)
		if !regexp.MustCompile(`server ` + victim.Status.PodIP + `:\d+ of \S+ is not producing tokens`).MatchString(out) {
			return errors.New(out)
		}
		return nil
	})
}

func TestAnEngineThatHangsIsReplacedWithItsWorker(t *testing.T) {
	t.Parallel()
	m := newModel(t, withWorker(time.Second))
	m.Name, m.Spec.Replicas = "chat", new(int32(2))
	kubectl(t, "apply", "--namespace="+m.Namespace, "--filename=config/samples/policies/backendlbpolicy-hang.yaml")
	setHealthCheck(t, m.Namespace, `{"interval": "500ms", "timeout": "1s", "replaceAfter": null}`)
	m.deploy(t)
	before := m.pods(t)
	victim := before[0]
	freezeUntilSilent(t, &victim)

	setHealthCheck(t, m.Namespace, `{"replaceAfter": "5s"}`)
	waitReplaced(t, &victim, "Recreating")
	m.waitServed(t)
	for i, p := range m.pods(t) {
		if isNew, hung := p.UID != before[i].UID, p.Labels[names.LabelGroup] == victim.Labels[names.LabelGroup]; isNew != hung {
			t.Errorf("Pod %s is new: %t, want %t", p.Name, isNew, hung)
		}
	}
}

// The policy comes after the Pod has left the endpoints, so the data planes have never seen its engine work.
func TestTheOnlyEngineIsReplacedAlthoughItFailsItsProbe(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	e := withWorker(time.Second)
	e.role.EntryTemplate.Spec.Containers[0].ReadinessProbe.HTTPGet.Path = "/health_generate"
	m := newModel(t, e)
	m.Name, m.Spec.Replicas = "chat", new(int32(1))
	m.deploy(t)
	victim := m.pods(t)[0]
	if _, err := modelserver.Request(t.Context(), clientFor(victim.Status.PodIP), http.MethodPost, podURL(&victim)+"/engine/freeze", ""); err != nil {
		t.Fatal(err)
	}
	kubectl(t, "wait", "--namespace="+m.Namespace, "pod/"+victim.Name, "--for=condition=Ready=false", "--timeout=2m")

	kubectl(t, "apply", "--namespace="+m.Namespace, "--filename=config/samples/policies/backendlbpolicy-hang.yaml")
	setHealthCheck(t, m.Namespace, `{"interval": "500ms", "timeout": "1s", "replaceAfter": "5s"}`)
	waitReplaced(t, &victim, "Recreating")
	m.waitServed(t)
}

// setHealthCheck changes fields of the sample.
func setHealthCheck(t *testing.T, namespace, fields string) {
	t.Helper()
	kubectl(t, "patch", "--namespace="+namespace, "backendlbpolicy/chat", "--type=merge", `--patch={"spec": {"healthCheck": `+fields+`}}`)
}

func podURL(pod *corev1.Pod) string {
	return urlOf("http", pod.Status.PodIP, pod.Spec.Containers[0].Ports[0].ContainerPort)
}

// waitReplaced waits until a Pod is gone, and an Event with a reason that ends so blames its engine.
func waitReplaced(t *testing.T, pod *corev1.Pod, reason string) {
	t.Helper()
	waitReplacedFor(t, pod, reason, fmt.Sprintf("the engine of Pod %q", pod.Name))
}

// waitReplacedFor waits until a Pod is gone, and an Event with a reason that ends so names a cause.
func waitReplacedFor(t *testing.T, pod *corev1.Pod, reason, cause string) {
	t.Helper()
	gangwaytesting.Eventually(t, pod.Name+" is replaced", func(ctx context.Context) error {
		now, events := &corev1.Pod{}, &corev1.EventList{}
		if err := errors.Join(client.IgnoreNotFound(k8s.Get(ctx, client.ObjectKeyFromObject(pod), now)), k8s.List(ctx, events, client.InNamespace(pod.Namespace))); err != nil {
			return err
		}
		blames := func(e corev1.Event) bool {
			return strings.HasSuffix(e.Reason, reason) && strings.Contains(e.Message, cause)
		}
		if hasEvent := slices.ContainsFunc(events.Items, blames); now.UID == pod.UID || !hasEvent {
			return fmt.Errorf("it exists: %t, and has the Event: %t", now.UID == pod.UID, hasEvent)
		}
		return nil
	})
}
