package main

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestAllKindsShareTheLimitOfRequests(t *testing.T) {
	c, err := client.New(limitRequests(server.Config, 0.0001, 1), client.Options{})
	must(t, err)
	// A request that would wait past its deadline fails at once.
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	must(t, c.List(ctx, &corev1.PodList{}))
	if err := c.List(ctx, &corev1.ServiceList{}); !strings.Contains(fmt.Sprint(err), "--kube-api-qps") {
		t.Errorf("a request for another kind returned %v", err)
	}
	must(t, c.List(ctx, &coordinationv1.LeaseList{}))
	must(t, c.List(context.WithValue(ctx, http.ServerContextKey, &http.Server{}), &corev1.ServiceList{}))
}

func TestOversizedModelDoesNotStopOthers(t *testing.T) {
	t.Setenv("GOMEMLIMIT", "128MiB")
	in := startInjector(t)
	awaitReady(t, in.createSized(t, "huge", 150_000, 0), "resources.limits.memory")
	in.createModel(t, "small", "volcano", corev1.PodSpec{})
}

func TestModelWaitsForTheMemoryOfOthers(t *testing.T) {
	t.Setenv("GOMEMLIMIT", "128MiB")
	in := startInjector(t)
	// The manager holds 41 Pods of this size.
	first := in.createSized(t, "first", 25, 256<<10)
	awaitReady(t, first, "ServingGroup")
	second := in.createSized(t, "second", 25, 256<<10)
	awaitReady(t, second, "handle only 16 in addition to those of the other models")
	must(t, server.Client.Delete(t.Context(), first))
	awaitReady(t, second, "ServingGroup")
}

func TestReplicasBeyondAQuotaLeaveTheMemoryToOthers(t *testing.T) {
	t.Setenv("GOMEMLIMIT", "128MiB")
	in := startInjector(t)
	quota := &corev1.ResourceQuota{Namespace: in.ns, Name: "no-pods"}
	quota.Spec.Hard = corev1.ResourceList{corev1.ResourcePods: resource.MustParse("0")}
	must(t, server.Client.Create(t.Context(), quota))
	quota.Status = corev1.ResourceQuotaStatus{Hard: quota.Spec.Hard, Used: quota.Spec.Hard}
	must(t, server.Client.Status().Update(t.Context(), quota))
	// The manager holds 41 Pods of this size, so the second model reaches the quota only if the first takes no memory.
	awaitReady(t, in.createSized(t, "first", 25, 256<<10), "exceeded quota")
	awaitReady(t, in.createSized(t, "second", 25, 256<<10), "exceeded quota")
}

// createSized creates a model with groups of one Pod, whose template has an argument of so many bytes.
func (in *injector) createSized(t *testing.T, name string, groups int32, bytes int) client.Object {
	t.Helper()
	ms := gangwaytesting.MakeModelServing(name).Replicas(groups).Role(gangwaytesting.MakeRole("main").Obj()).Obj()
	ms.Namespace, ms.UID = in.ns, ""
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Args = []string{strings.Repeat("a", bytes)}
	must(t, server.Client.Create(t.Context(), ms))
	return ms
}

// awaitReady waits until the message of the condition Ready contains a text.
func awaitReady(t *testing.T, model client.Object, text string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the message "+text, func(ctx context.Context) error {
		ms := &workloadv1alpha1.ModelServing{}
		if err := server.Client.Get(ctx, client.ObjectKeyFromObject(model), ms); err != nil {
			return err
		}
		if c := meta.FindStatusCondition(ms.Status.Conditions, "Ready"); c == nil || !strings.Contains(c.Message, text) {
			return fmt.Errorf("the condition is %+v", c)
		}
		return nil
	})
}
