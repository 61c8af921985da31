package source

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	endpointv3 "github.com/envoyproxy/go-control-plane/envoy/config/endpoint/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// No manager runs, and the model has no gatewayRef: no Pod has the label that the Service of a route selects.
func TestOnlyWholeReplicasOfServingGroupsGetRequests(t *testing.T) {
	f, c, ctx := newFixture(t, server), server.Client, t.Context()
	ms := gangwaytesting.MakeModelServing("llm").Namespace(f.namespace).Replicas(2).
		Role(gangwaytesting.MakeRole("prefill").Replicas(2).Workers(1).Obj()).Role(gangwaytesting.MakeRole("decode").Replicas(1).Obj()).Obj()
	toModel := route("llm", "llm", "llm")
	ref := &toModel.Spec.Rules[0].BackendRefs[0]
	ref.Group, ref.Kind, ref.Port = ptr.To[gatewayv1.Group](workloadv1alpha1.GroupName), ptr.To[gatewayv1.Kind]("ModelServing"), nil
	server.InstallInferencePools(t)
	// With the pool, two watches have each Pod.
	f.create(class(), gateway("llm", http), ms, toModel, &inferencev1.InferencePool{Name: "pool", Spec: inferencev1.InferencePoolSpec{
		Selector:          inferencev1.LabelSelector{MatchLabels: map[inferencev1.LabelKey]inferencev1.LabelValue{names.LabelModelServing: "llm"}},
		TargetPorts:       []inferencev1.Port{{Number: 8000}},
		EndpointPickerRef: &inferencev1.EndpointPickerRef{Name: "picker", Port: &inferencev1.Port{Number: 9002}},
	}})
	pods := readyPods(t, f, ms)
	unready := func(name string) error {
		pods[name].Status.Conditions[0].Status = corev1.ConditionFalse
		return c.Status().Update(ctx, pods[name])
	}
	subscription := f.store.Subscribe(types.NamespacedName{Namespace: f.namespace, Name: "llm"})
	defer subscription.Close()
	// after waits for the entry Pods of these replicas, as GROUP.REPLICA.
	after := func(change string, err error, want ...string) {
		t.Helper()
		var got []string
		for err == nil && !slices.Equal(got, want) {
			t.Logf("%s: %v get requests, waiting for %v", change, got, want)
			assignment := &endpointv3.ClusterLoadAssignment{}
			for _, r := range update(t, subscription).Sets[resource.EndpointType].Resources {
				err = r.GetResource().UnmarshalTo(assignment)
			}
			got = nil
			for _, locality := range assignment.GetEndpoints() {
				for _, e := range locality.GetLbEndpoints() {
					got = append(got, e.GetEndpoint().GetAddress().GetSocketAddress().GetAddress()[len("10.0."):])
				}
			}
		}
		if err != nil {
			t.Fatalf("%s: %v", change, err)
		}
	}

	after("all Pods are Ready", nil, "0.0", "0.1", "1.0", "1.1")
	after("a worker is missing", c.Delete(ctx, pods["llm-0-prefill-1-1"]), "0.0", "1.0", "1.1")
	ms.Spec.Template.Roles[0].WorkerReplicas = 2
	ms.Spec.Template.Roles = append(ms.Spec.Template.Roles, gangwaytesting.MakeRole("encode").Replicas(1).Obj())
	after("a rollout adds a worker and a role, and a group loses a role", errors.Join(c.Update(ctx, ms), unready("llm-1-decode-0-0")), "0.0")
	after("no group serves", unready("llm-0-decode-0-0"), "0.0", "0.1", "1.0", "1.1")
	ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"decode": 0}}
	after("the role is optional", c.Update(ctx, ms), "0.0", "1.0", "1.1")
	ms.Status.Removals = []workloadv1alpha1.RemovalStatus{{Group: "llm-0", CreatedUntil: metav1.Now()}}
	after("a group drains", c.Status().Update(ctx, ms), "1.0", "1.1")
	ms.Status.InPlaceUpdates = []workloadv1alpha1.InPlaceUpdateStatus{{
		Group: "llm-1", RoleIDs: []string{"prefill-1"}, Revision: names.Revision(ms.Name, pods["llm-1-prefill-1-0"].Labels[names.LabelRevision]), Time: metav1.Now(),
	}}
	after("a role replica is updated in place", c.Status().Update(ctx, ms), "1.0")
	ms.Status.Removals = append(ms.Status.Removals, workloadv1alpha1.RemovalStatus{Group: "llm-1", CreatedUntil: metav1.Now()})
	after("all groups go", c.Status().Update(ctx, ms), "0.0", "0.1", "1.0", "1.1")
	metav1.SetMetaDataAnnotation(&pods["llm-1-prefill-0-0"].ObjectMeta, names.AnnotationServedUntil, "2026-01-01T00:00:00Z")
	after("the manager waits for the requests of a Pod", c.Update(ctx, pods["llm-1-prefill-0-0"]), "0.0", "0.1", "1.1")
}

// readyPods creates the revision and the Pods of a ModelServing. Entry Pods of the first role have the address 10.0.GROUP.REPLICA.
func readyPods(t *testing.T, f *fixture, ms *workloadv1alpha1.ModelServing) map[string]*corev1.Pod {
	t.Helper()
	stored, _, _, err := revision.Resolve(ms, nil)
	if err != nil {
		t.Fatal(err)
	}
	f.create(stored)
	pods := map[string]*corev1.Pod{}
	for group := range int(*ms.Spec.Replicas) {
		for i, role := range ms.Spec.Template.Roles {
			for replica := range int(*role.Replicas) {
				for index := range int(role.WorkerReplicas) + 1 {
					pod := children.Pod(ms, revision.TemplateOf(ms), stored.Labels[names.LabelRevision], children.PodID{Group: group, Role: role.Name, Replica: replica, Index: index})
					f.create(pod)
					if err := setReady(t, pod, fmt.Sprintf("10.%d.%d.%d", 10*i+index, group, replica)); err != nil {
						t.Fatal(err)
					}
					pods[pod.Name] = pod
				}
			}
		}
	}
	return pods
}

func TestAnnotationMarksAServiceOfModelServers(t *testing.T) {
	f := newFixture(t, server)
	vllm, _ := service("vllm")
	f.create(class(), gateway("llm", http), vllm, route("vllm", "llm", "vllm"))
	subscription := f.store.Subscribe(types.NamespacedName{Namespace: f.namespace, Name: "llm"})
	defer subscription.Close()
	f.idle()
	before := update(t, subscription)
	vllm.Annotations = map[string]string{modelbackends.AnnotationModelServer: "true"}
	if err := server.Client.Update(t.Context(), vllm); err != nil {
		t.Fatal(err)
	}
	checkChanged(t, before, update(t, subscription), fmt.Sprintf("%s Service/%s/vllm/%d", resource.ClusterType, f.namespace, vllm.Spec.Ports[0].Port))
}
