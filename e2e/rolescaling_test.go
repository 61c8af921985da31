package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// kubectl scales a role down to the number that its gang requires, and not further.
func TestRoleScalingAdapterKeepsTheGang(t *testing.T) {
	t.Parallel()
	ms := singleRole(t, 1, 1)
	ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](3)
	ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"server": 2}}
	adapter := &gangwayv1alpha1.RoleScalingAdapter{
		Name: "server", Namespace: ms.Namespace,
		Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: ms.Name, Role: "server"},
	}
	create(t, ms, adapter)
	waitForAdapter := func(reason string, desired, current int32, message string) {
		t.Helper()
		gangwaytesting.Eventually(t, "the adapter's status", func(ctx context.Context) error {
			if err := k8s.Get(ctx, client.ObjectKeyFromObject(adapter), adapter); err != nil {
				return err
			}
			ready := meta.FindStatusCondition(adapter.Status.Conditions, gangwayv1alpha1.ConditionReady)
			if ready == nil || ready.Reason != reason || !strings.Contains(ready.Message, message) ||
				ptr.Deref(adapter.Spec.Replicas, -1) != desired || adapter.Status.Replicas != current {
				return fmt.Errorf("want %s with %d desired and %d current replicas and the message %q, got %+v, %+v", reason, desired, current, message, adapter.Spec, adapter.Status)
			}
			return nil
		})
	}
	waitForAdapter(gangwayv1alpha1.ReasonScaled, 3, 3, "")
	kubectl(t, "-n", ms.Namespace, "scale", "rsa/server", "--replicas=1")
	waitForAdapter(gangwayv1alpha1.ReasonUpdateRejected, 1, 3, "minRoleReplicas[server]")
	kubectl(t, "-n", ms.Namespace, "scale", "rsa/server", "--replicas=2")
	waitForAdapter(gangwayv1alpha1.ReasonScaled, 2, 2, "")
	waitStable(t, ms)
}
