package controllers_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// This test needs its own API server, because CRDs are cluster-scoped.
func TestOptionalAPIsInstalledLater(t *testing.T) {
	t.Parallel()
	server := startMinimalAPIServer(t)
	t.Run("Volcano", func(t *testing.T) { testVolcanoInstalledLater(t, server) })
	t.Run("a newer CRD", func(t *testing.T) { testDroppedFieldIsWrittenAfterAnUpgradeOfItsCRD(t, server) })
	t.Run("Gateway API", func(t *testing.T) { testGatewayAPIInstalledLater(t, server) })
	t.Run("Kueue", func(t *testing.T) { testKueueInstalledLater(t, server) })
	t.Run("Kueue is ignored by default", func(t *testing.T) { testKueueIsIgnoredByDefault(t, server) })
}

func testVolcanoInstalledLater(t *testing.T, server *kubetest.APIServer) {
	env := newTestEnvOn(t, server)
	installAdapters := env.withoutRoleScalingAdapters()
	env.start()
	ms := twoRoles(2).Obj()
	env.create(ms)
	env.waitForCondition(ms, workloadv1alpha1.ConditionGangSchedulingReady, metav1.ConditionFalse, workloadv1alpha1.ReasonVolcanoNotInstalled)
	env.waitForReplicas(ms, 2)
	env.expectNoWrites(ms)
	before := env.pods(ms)

	server.InstallCRDs(t, kubetest.Volcano)
	podGroup := func(name string) *schedulingv1beta1.PodGroup {
		pg := &schedulingv1beta1.PodGroup{Namespace: env.ns, Name: name}
		gangwaytesting.Eventually(env, "PodGroup "+name, func(context.Context) error {
			return env.client.Get(context.Background(), client.ObjectKeyFromObject(pg), pg)
		})
		return pg
	}
	podGroup("ms-0")
	podGroup("ms-1")
	env.waitForAvailable(ms, 2)
	env.expectSamePods(ms, before)
	env.expectNoWrites(ms)

	// The manager watches PodGroups now.
	pg := podGroup("ms-0")
	env.delete(pg)
	env.waitForReplacement(pg)
	if n := len(podGroup("ms-0").Spec.SubGroupPolicy); n != 2 {
		t.Errorf("%d entries of subGroupPolicy, want 2", n)
	}

	// Volcano 1.11 has no subgroups and no network topology. It is upgraded while the manager runs.
	crd := &apiextensionsv1.CustomResourceDefinition{Name: string(controllers.PodGroups)}
	subGroups := func(schema *apiextensionsv1.JSONSchemaProps) {
		env.get(crd)
		patch := client.MergeFrom(crd.DeepCopy())
		for i := range crd.Spec.Versions {
			spec := crd.Spec.Versions[i].Schema.OpenAPIV3Schema.Properties["spec"]
			if schema == nil {
				delete(spec.Properties, "subGroupPolicy")
				delete(spec.Properties, "networkTopology")
			} else {
				spec.Properties["subGroupPolicy"] = *schema
			}
		}
		if err := env.client.Patch(context.Background(), crd, patch); err != nil {
			t.Fatal(err)
		}
	}
	// For a moment the API server still serves watches with the previous schema of the CRD. The cache then lacks
	// fields of a PodGroup until that changes again.
	waitForRest := func() {
		gangwaytesting.Eventually(env, "passes that write nothing", func(context.Context) error {
			before := len(env.net.writes())
			env.pass(ms)
			if wrote := env.net.writes()[before:]; len(wrote) > 0 {
				touch := client.RawPatch("application/merge-patch+json", fmt.Appendf(nil, `{"metadata": {"annotations": {"writes": "%d"}}}`, before))
				for _, name := range []string{"ms-0", "ms-1"} {
					if err := env.client.Patch(t.Context(), podGroup(name), touch); err != nil {
						return err
					}
				}
				return fmt.Errorf("wrote %v", wrote)
			}
			return nil
		})
	}
	env.get(crd)
	schema := crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties["subGroupPolicy"]
	subGroups(nil)
	gangwaytesting.Eventually(env, "minTaskMember instead of subgroups", func(context.Context) error {
		now := podGroup("ms-0")
		if diff := cmp.Diff(map[string]int32{"prefill": 2, "decode": 1}, now.Spec.MinTaskMember); diff != "" {
			return fmt.Errorf("minTaskMember (-want +got):\n%s", diff)
		}
		return nil
	})
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Template.NetworkTopology = &workloadv1alpha1.NetworkTopology{GroupPolicy: &workloadv1alpha1.NetworkTopologySpec{Mode: "soft"}}
	})
	env.waitForCondition(ms, workloadv1alpha1.ConditionSchedulingSupported, metav1.ConditionFalse, workloadv1alpha1.ReasonFeatureIgnored, "upgrade it to 1.12")
	waitForRest()
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.NetworkTopology = nil })
	subGroups(&schema)
	gangwaytesting.Eventually(env, "subgroups again", func(context.Context) error {
		if now := podGroup("ms-0"); len(now.Spec.SubGroupPolicy) != 2 || len(now.Spec.MinTaskMember) != 0 {
			return fmt.Errorf("subGroupPolicy %v, minTaskMember %v", now.Spec.SubGroupPolicy, now.Spec.MinTaskMember)
		}
		return nil
	})
	env.expectSamePods(ms, before)
	waitForRest()

	installAdapters()
	env.scaleRole(ms, "decode", 4)
	env.waitForAvailable(ms, 2)
}

func testDroppedFieldIsWrittenAfterAnUpgradeOfItsCRD(t *testing.T, server *kubetest.APIServer) {
	env := newTestEnvOn(t, server)
	server.InstallCRDs(t, kubetest.Volcano)
	crd := &apiextensionsv1.CustomResourceDefinition{Name: string(controllers.PodGroups)}
	removeField := `[{"op": "remove",
  "path": "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/subGroupPolicy/items/properties/matchLabelKeys"}]`
	env.must(env.client.Patch(t.Context(), crd, client.RawPatch(types.JSONPatchType, []byte(removeField))))
	hasField := func(pg *schedulingv1beta1.PodGroup) bool { return len(pg.Spec.SubGroupPolicy[0].MatchLabelKeys) > 0 }
	gangwaytesting.Eventually(env, "the API server drops the field", func(ctx context.Context) error {
		pg := &schedulingv1beta1.PodGroup{Namespace: env.ns, Name: "trial"}
		pg.Spec.SubGroupPolicy = []schedulingv1beta1.SubGroupPolicySpec{{Name: "a", MatchLabelKeys: []string{"key"}}}
		env.must(env.client.Create(ctx, pg, client.DryRunAll))
		return gangwaytesting.Equal(false, hasField(pg))
	})

	env.start()
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	env.expectNoWrites(ms)

	server.InstallCRDs(t, kubetest.Volcano)
	gangwaytesting.Eventually(env, "the PodGroup has the field", func(context.Context) error {
		pg := &schedulingv1beta1.PodGroup{Namespace: env.ns, Name: "ms-0"}
		env.get(pg)
		return gangwaytesting.Equal(true, hasField(pg))
	})
}
