package controllers_test

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func roleAdapter(name, role string) *gangwayv1alpha1.RoleScalingAdapter {
	return &gangwayv1alpha1.RoleScalingAdapter{
		Name: name,
		Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: "ms", Role: role},
	}
}

// waitForAdapter waits until the controller has processed an adapter with this result.
func (env *testEnv) waitForAdapter(a *gangwayv1alpha1.RoleScalingAdapter, reason string, replicas int32, words ...string) {
	env.Helper()
	gangwaytesting.Eventually(env, fmt.Sprintf("%s of RoleScalingAdapter %s", reason, a.Name), func(context.Context) error {
		env.get(a)
		ready := meta.FindStatusCondition(a.Status.Conditions, gangwayv1alpha1.ConditionReady)
		if ready == nil || a.Status.ObservedGeneration != a.Generation {
			return fmt.Errorf("not processed: %+v", a.Status)
		}
		if ready.Reason != reason || a.Status.Replicas != replicas {
			return fmt.Errorf("%d replicas, want %d; %s: %s", a.Status.Replicas, replicas, ready.Reason, ready.Message)
		}
		for _, word := range words {
			if !strings.Contains(ready.Message, word) {
				return fmt.Errorf("the message %q does not contain %q", ready.Message, word)
			}
		}
		return nil
	})
}

// setScale writes the scale subresource, as an autoscaler does.
func (env *testEnv) setScale(a *gangwayv1alpha1.RoleScalingAdapter, replicas int32) {
	env.Helper()
	scale := &autoscalingv1.Scale{}
	if err := env.client.SubResource("scale").Get(context.Background(), a, scale); err != nil {
		env.Fatal(err)
	}
	scale.Spec.Replicas, scale.ResourceVersion = replicas, "" // The status may still change.
	if err := env.client.SubResource("scale").Update(context.Background(), a, client.WithSubResourceBody(scale)); err != nil {
		env.Fatal(err)
	}
}

// scaleRole scales a role with a new adapter.
func (env *testEnv) scaleRole(ms *workloadv1alpha1.ModelServing, role string, replicas int32) *gangwayv1alpha1.RoleScalingAdapter {
	env.Helper()
	env.get(ms)
	now := int32(0)
	for _, r := range ms.Status.Roles {
		if r.Name == role {
			now = r.Replicas
		}
	}
	a := roleAdapter(role, role)
	env.create(a)
	env.waitForAdapter(a, gangwayv1alpha1.ReasonScaled, now)
	if got := ptr.Deref(a.Spec.Replicas, -1); got != now {
		env.Errorf("spec.replicas is %d, want %d", got, now)
	}
	env.setScale(a, replicas)
	env.waitForAdapter(a, gangwayv1alpha1.ReasonScaled, replicas)
	return a
}

// withoutRoleScalingAdapters deletes the CRD, as in a cluster with the CRDs of an earlier version.
func (env *testEnv) withoutRoleScalingAdapters() (install func()) {
	env.Helper()
	env.server.DeleteCRD(env, string(controllers.RoleScalingAdapters))
	return func() {
		env.Helper()
		root, err := gangwaytesting.Root()
		if err != nil {
			env.Fatal(err)
		}
		env.server.InstallCRDFiles(env, filepath.Join(root, "config", "crd", "bases", "gangway.dev_rolescalingadapters.yaml"))
	}
}

func TestRoleScalingAdapterScalesOneRole(t *testing.T) {
	t.Parallel()
	env := newTestEnvOn(t, shared)
	env.config = installedPermissions(t, shared, env.net)
	env.start()
	ms := twoRoles(2).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	before := ms.DeepCopy()

	adapter := roleAdapter("decode", "decode")
	env.create(adapter)
	env.waitForAdapter(adapter, gangwayv1alpha1.ReasonScaled, 2)
	if got := ptr.Deref(adapter.Spec.Replicas, -1); got != 2 {
		t.Errorf("spec.replicas is %d, want 2", got)
	}
	if env.get(ms); ms.Generation != before.Generation {
		t.Error("a new adapter has changed the ModelServing")
	}

	env.setScale(adapter, 5)
	env.waitForAdapter(adapter, gangwayv1alpha1.ReasonScaled, 6, `each ServingGroup: 3`)
	env.waitForAvailable(ms, 2)
	before.Spec.Template.Roles[1].Replicas = ptr.To[int32](3)
	if diff := cmp.Diff(before.Spec, ms.Spec); diff != "" {
		t.Errorf("spec of the ModelServing (-want +got):\n%s", diff)
	}
	env.waitForEvent(ms, workloadv1alpha1.EventRoleScaled)

	// An autoscaler reads the metrics of one Pod of each role replica.
	selector, err := labels.Parse(adapter.Status.Selector)
	if err != nil {
		t.Fatal(err)
	}
	var selected []string
	for name, pod := range env.pods(ms) {
		if selector.Matches(labels.Set(pod.Labels)) {
			selected = append(selected, name)
		}
	}
	slices.Sort(selected)
	want := []string{"ms-0-decode-0-0", "ms-0-decode-1-0", "ms-0-decode-2-0", "ms-1-decode-0-0", "ms-1-decode-1-0", "ms-1-decode-2-0"}
	if diff := cmp.Diff(want, selected); diff != "" {
		t.Errorf("Pods that match the selector (-want +got):\n%s", diff)
	}
	env.expectNoWrites(ms)

	// This API server has no webhook that keeps the number.
	running := uids(env.pods(ms))
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[1].Replicas = ptr.To[int32](1) })
	gangwaytesting.Eventually(env, "the number of the adapter", func(context.Context) error {
		if env.get(ms); *ms.Spec.Template.Roles[1].Replicas != 3 {
			return fmt.Errorf("%d replicas", *ms.Spec.Template.Roles[1].Replicas)
		}
		return nil
	})
	env.waitForAvailable(ms, 2)
	if diff := cmp.Diff(running, uids(env.pods(ms))); diff != "" {
		t.Errorf("Pods after the number was reset (-want +got):\n%s", diff)
	}
	env.delete(adapter)
	env.catchUp(adapter)
	// A manifest without the number keeps it, if it is applied on the server.
	manifest := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": workloadv1alpha1.GroupVersion.String(), "kind": workloadv1alpha1.ModelServingKind,
		"metadata": map[string]any{"namespace": env.ns, "name": ms.Name},
		"spec": map[string]any{"template": map[string]any{"roles": []any{map[string]any{
			"name": "decode",
			"entryTemplate": map[string]any{"spec": map[string]any{"containers": []any{
				map[string]any{"name": ms.Spec.Template.Roles[1].EntryTemplate.Spec.Containers[0].Name, "image": gangwaytesting.DefaultImage},
			}}},
		}}}},
	}}
	if err := env.client.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(manifest), client.FieldOwner("user"), client.ForceOwnership); err != nil {
		t.Fatal(err)
	}
	env.pass(ms)
	env.waitForAvailable(ms, 2)
	if got := *ms.Spec.Template.Roles[1].Replicas; got != 3 {
		t.Errorf("%d replicas without the adapter, want 3", got)
	}
}

func TestRoleScalingAdapterReportsProblems(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	first, second, unknown := roleAdapter("first", "decode"), roleAdapter("second", "decode"), roleAdapter("unknown", "decoder")
	first.Spec.Replicas, second.Spec.Replicas = ptr.To[int32](1), ptr.To[int32](2)
	env.create(first)
	env.waitForAdapter(first, gangwayv1alpha1.ReasonModelServingNotFound, 0)
	env.create(second, unknown)
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAdapter(first, gangwayv1alpha1.ReasonScaled, 1)
	env.waitForAdapter(second, gangwayv1alpha1.ReasonOtherAdapter, 0, `"first"`)
	env.waitForAdapter(unknown, gangwayv1alpha1.ReasonRoleNotFound, 0, "prefill, decode")
	env.delete(first)
	env.waitForAdapter(second, gangwayv1alpha1.ReasonScaled, 2)

	allow := env.server.RejectUpdates(env, env.ns, "modelservings", "object.spec.template.roles.all(r, r.replicas <= 2)", "the test permits 2 replicas")
	gangwaytesting.Eventually(env, "rejection of updates", func(context.Context) error {
		env.get(ms)
		ms.Spec.Template.Roles[1].Replicas = ptr.To[int32](3)
		if err := env.client.Update(context.Background(), ms, client.DryRunAll); !apierrors.IsInvalid(err) {
			return fmt.Errorf("the result of the update is: %w", err)
		}
		return nil
	})
	env.setScale(second, 3)
	env.waitForAdapter(second, gangwayv1alpha1.ReasonUpdateRejected, 2, "instead of 3", "the test permits 2 replicas")
	allow()
	env.waitForAdapter(second, gangwayv1alpha1.ReasonScaled, 3)

	patch := client.MergeFrom(second.DeepCopy())
	second.Spec.Role = "prefill"
	if err := env.client.Patch(context.Background(), second, patch); !apierrors.IsInvalid(err) || !strings.Contains(err.Error(), "cannot be changed: create another") {
		t.Errorf("the role of an adapter can be changed: %v", err)
	}
}
