//go:build kueue

package gateway

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// queuedGateway is a Gateway with one proxy Pod in a team's namespace.
type queuedGateway struct {
	*team
	gateway    *gatewayv1.Gateway
	parameters *corev1.ConfigMap
	deployment *appsv1.Deployment
}

// newQueuedGateway does not create the Gateway yet. It removes the labels from the team's flavor, because proxy Pods need a real node.
func newQueuedGateway(t *testing.T, q *team) *queuedGateway {
	t.Helper()
	kubectl(t, "patch", "resourceflavor", q.namespace, "--type=merge", `--patch={"spec": {"nodeLabels": null, "tolerations": null}}`)
	g := &queuedGateway{team: q, gateway: makeGateway(q.namespace, listener(nil))}
	g.parameters = &corev1.ConfigMap{
		Namespace: q.namespace, Name: "parameters", Data: map[string]string{"replicas": "1", "preStop": "1s"},
	}
	g.gateway.Spec.Infrastructure = &gatewayv1.GatewayInfrastructure{ParametersRef: &gatewayv1.LocalParametersReference{Kind: "ConfigMap", Name: g.parameters.Name}}
	g.deployment = &appsv1.Deployment{Namespace: q.namespace, Name: names.DataPlane(gatewayName, *implementation)}
	create(t, g.parameters)
	return g
}

func (g *queuedGateway) set(t *testing.T, key, value string) {
	t.Helper()
	edit(t, g.parameters, func(c *corev1.ConfigMap) { c.Data[key] = value })
}

func (g *queuedGateway) setQueue(t *testing.T, queue gatewayv1.LabelValue) {
	t.Helper()
	edit(t, g.gateway, func(gateway *gatewayv1.Gateway) {
		gateway.Spec.Infrastructure.Labels = nil
		if queue != "" {
			gateway.Spec.Infrastructure.Labels = map[gatewayv1.LabelKey]gatewayv1.LabelValue{queueLabel: queue}
		}
	})
}

func (g *queuedGateway) setCPUQuota(t *testing.T, cpus int) {
	t.Helper()
	kubectl(t, "patch", "clusterqueue", g.namespace, "--type=json",
		fmt.Sprintf(`--patch=[{"op": "replace", "path": "/spec/resourceGroups/0/flavors/0/resources/1/nominalQuota", "value": %d}]`, cpus))
}

// waitProxies waits until the proxy Pods are in the given states, such as "Ready in default". It fails if a Gateway that was serving
// has no Ready Pod meanwhile.
func (g *queuedGateway) waitProxies(t *testing.T, want ...string) {
	t.Helper()
	wasServing := false
	gangwaytesting.Eventually(t, "the proxy Pods", func(context.Context) error {
		var got []string
		pods := slices.DeleteFunc(listPods(t, client.InNamespace(g.namespace), client.HasLabels{names.LabelGatewayClass}),
			func(p corev1.Pod) bool { return p.DeletionTimestamp != nil })
		for _, p := range pods {
			state := "Starting"
			if isReady(p) {
				state = "Ready"
			} else if isGated(p) {
				state = "Gated"
			}
			if queue := p.Labels[queueLabel]; queue != "" {
				state += " in " + queue
			}
			got = append(got, state)
		}
		isServing := slices.ContainsFunc(pods, isReady)
		if wasServing && !isServing {
			t.Errorf("the Gateway has stopped serving: %q", got)
		}
		wasServing = isServing
		slices.Sort(got)
		return gangwaytesting.Equal(want, got)
	})
}

func (g *queuedGateway) programmed(ctx context.Context) (string, error) {
	err := k8s.Get(ctx, client.ObjectKeyFromObject(g.gateway), g.gateway)
	c := meta.FindStatusCondition(g.gateway.Status.Conditions, string(gatewayv1.GatewayConditionProgrammed))
	if c == nil {
		return "", err
	}
	return fmt.Sprintf("%s: %s", c.Status, c.Message), err
}

func (g *queuedGateway) waitProgrammed(t *testing.T, phrases ...string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the Gateway's status explains it", func(ctx context.Context) error {
		text, err := g.programmed(ctx)
		return errors.Join(err, lacksPhrase(text, phrases))
	})
}

func (g *queuedGateway) waitHealthy(t *testing.T) {
	t.Helper()
	gangwaytesting.Eventually(t, "the Gateway reports no problem", func(ctx context.Context) error {
		text, err := g.programmed(ctx)
		return errors.Join(err, gangwaytesting.Equal("True: The proxy Pods are configured", text))
	})
}

func TestKueueDefaultQueueAppearsBesideAGateway(t *testing.T) {
	g := newQueuedGateway(t, newParallelTeam(t, 0))
	create(t, g.gateway)
	g.waitProxies(t, "Ready")
	g.setCPUQuota(t, 0)
	g.createLocalQueue(t, "default")

	// The additional replicas must not run outside the full queue.
	g.set(t, "replicas", "3")
	g.waitProgrammed(t, "True: ", `waiting in Kueue's LocalQueue "default"`)
	g.waitProxies(t, "Gated in default", "Ready")
	g.setCPUQuota(t, 32)
	g.waitProxies(t, "Ready in default", "Ready in default", "Ready in default")
	g.waitHealthy(t)

	g.set(t, "replicas", "1")
	g.waitProxies(t, "Ready in default")
	remove(t, kueueObject("LocalQueue", g.namespace, "default"))
	g.set(t, "clientTimeout", "5m")
	g.waitProxies(t, "Ready")
	g.waitHealthy(t)
}

// Kueue's Pod webhook gates the new Pods of a Deployment that has not been updated since the default queue appeared.
func TestKueueDefaultQueueGatesASingleProxyPod(t *testing.T) {
	g := newQueuedGateway(t, newParallelTeam(t, 0))
	create(t, g.gateway)
	g.waitProxies(t, "Ready")
	g.setCPUQuota(t, 0)
	g.createLocalQueue(t, "default")
	kubectl(t, "scale", "deployment", g.deployment.Name, "--namespace="+g.namespace, "--replicas=2")
	g.waitProgrammed(t, "True: ", `waiting in Kueue's LocalQueue "default"`, "delete the Pod")

	remove(t, kueueObject("LocalQueue", g.namespace, "default"))
	gangwaytesting.Eventually(t, "a Pod that replaces the waiting one is Ready", func(ctx context.Context) error {
		pods := listPods(t, client.InNamespace(g.namespace), client.HasLabels{names.LabelGatewayClass})
		if i := slices.IndexFunc(pods, isGated); i >= 0 {
			return errors.Join(errors.New("a Pod is gated"), k8s.Delete(ctx, &pods[i]))
		}
		return wantReady(pods, 2)
	})
	g.waitHealthy(t)
}

func TestKueueGatewayIsCreatedBesideADefaultQueue(t *testing.T) {
	g := newQueuedGateway(t, newParallelTeam(t, 0))
	queue := kueueObject("LocalQueue", g.namespace, "default")
	queue.Object["spec"] = map[string]any{"clusterQueue": "missing"}
	create(t, queue)
	kubectl(t, "wait", "localqueue/default", "--namespace="+g.namespace, "--for=condition=Active=False", "--timeout="+timeout.String())
	create(t, g.gateway)
	g.waitProgrammed(t, "False: ", `waiting in Kueue's LocalQueue "default"`, "spec.infrastructure.labels")
	gangwaytesting.Consistently(t, 2*restPeriod, "Gangway and Kueue leave the Deployment alone", func(ctx context.Context) error {
		uid := g.deployment.UID
		err := k8s.Get(ctx, client.ObjectKeyFromObject(g.deployment), g.deployment)
		return errors.Join(err, gangwaytesting.Equal(int64(1), g.deployment.Generation), gangwaytesting.Equal(true, uid == "" || uid == g.deployment.UID))
	})

	g.setQueue(t, localQueue)
	g.waitProxies(t, "Ready in "+localQueue)
	g.waitHealthy(t)

	// A replica count from an autoscaler survives a change of the queue.
	kubectl(t, "scale", "deployment", g.deployment.Name, "--namespace="+g.namespace, "--replicas=2")
	g.waitProxies(t, "Ready in "+localQueue, "Ready in "+localQueue)
	g.setQueue(t, "")
	g.waitProxies(t, "Gated in default", "Ready in "+localQueue, "Ready in "+localQueue)
	remove(t, queue)
	g.waitProxies(t, "Ready", "Ready")
	g.waitHealthy(t)
}

func TestKueueManagesGatewaysWithoutQueueName(t *testing.T) {
	runKueue(t, usualKueue)
	setKueueFlag(t, true)
	labeled, excluded := newQueuedGateway(t, newTeam(t, 0)), newQueuedGateway(t, newTeam(t, 0))
	create(t, labeled.gateway)
	labeled.waitProxies(t, "Ready")
	runKueue(t, usualKueue+"\nmanageJobsWithoutQueueName: true")
	create(t, excluded.gateway)
	labeled.set(t, "clientTimeout", "5m")
	labeled.waitProgrammed(t, "True: ", "manageJobsWithoutQueueName", "spec.infrastructure.labels")
	excluded.waitProgrammed(t, "False: ", "manageJobsWithoutQueueName", "managedJobsNamespaceSelector")

	labeled.setQueue(t, localQueue)
	kubectl(t, "label", "namespace", excluded.namespace, unmanagedLabel+"=true")
	labeled.waitProxies(t, "Ready in "+localQueue)
	excluded.waitProxies(t, "Ready")
	labeled.waitHealthy(t)
	excluded.waitHealthy(t)
}
