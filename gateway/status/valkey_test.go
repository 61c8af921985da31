package status_test

import (
	"context"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
)

// storeBed has a Gateway with a rateLimitStore, one data plane, and a TokenPolicy with a limit.
type storeBed struct {
	*bed
	policy *gangwayv1alpha1.TokenPolicy
}

func newStoreBed(t *testing.T) storeBed {
	b := storeBed{newBed(t), &gangwayv1alpha1.TokenPolicy{}}
	b.gateway()
	b.dataPlane()
	const spec = `{targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}], requestsPerMinute: 60}`
	if err := yaml.UnmarshalStrict([]byte(spec), &b.policy.Spec); err != nil {
		t.Fatal(err)
	}
	b.policy.Namespace, b.policy.Name = b.ns, "limits"
	b.create(b.policy)
	b.publishWithStore("redis://valkey")
	b.expectNoFailure(conditions.SharedLimitsNote)
	return b
}

func (b storeBed) publishWithStore(url string) {
	r := b.read()
	r.Policies = []metav1.Object{b.policy.DeepCopy()}
	r.Secrets = []*corev1.Secret{{Namespace: b.ns, Name: "keys", Data: map[string][]byte{"a": []byte("sk-a")}}}
	r.Parameters = map[types.NamespacedName]map[string]string{{Namespace: b.ns, Name: "llm"}: {"rateLimitStore": url}}
	b.translate(r)
}

func (b storeBed) report(version string, failure valkeyerror.Reason) {
	load := demand.Stored{CanReport: true, ByModel: demand.Report{}, StoreFailure: failure}
	b.nodes.Report(discovery.Report{Node: b.ns + "/llm/pod-0", Version: version, Load: load})
}

func (b storeBed) conditions() []metav1.Condition {
	if len(b.policy.Status.Ancestors) == 0 {
		return nil
	}
	return b.policy.Status.Ancestors[0].Conditions
}

func (b storeBed) expectFailure(want string) {
	b.Helper()
	b.expect(b.policy, b.conditions, conditions.StoreUnavailable, want)
	b.expect(b.policy, b.conditions, "Accepted", "True Accepted: The TokenPolicy is accepted. Limits apply to each proxy Pod separately, because")
}

func (b storeBed) expectNoFailure(note string) {
	b.Helper()
	b.expect(b.policy, b.conditions, "Accepted", note)
	if c := meta.FindStatusCondition(b.conditions(), conditions.StoreUnavailable); c != nil {
		b.Errorf("the policy still has %+v", c)
	}
}

func (b storeBed) reportUsage(state valkeyerror.Usage) {
	load := demand.Stored{CanReport: true, ByModel: demand.Report{}, UsageStore: state}
	b.nodes.Report(discovery.Report{Node: b.ns + "/llm/pod-0", Version: "1", Load: load})
}

func TestPolicyShowsAStoreThatRefusesOrCanLoseUsage(t *testing.T) {
	t.Parallel()
	b := newStoreBed(t)
	b.reportUsage(valkeyerror.Usage{Failure: valkeyerror.AccessDenied})
	b.get(b.policy)
	b.policy.Spec.Budget = &gangwayv1alpha1.TokenPolicyBudget{Tokens: 1000}
	if err := b.client.Update(t.Context(), b.policy); err != nil {
		t.Fatal(err)
	}
	b.publishWithStore("")
	b.expect(b.policy, b.conditions, conditions.UsageAtRisk, "True NoStore: The Gateway has no rateLimitStore, so each proxy Pod grants each client the full budget")

	b.publishWithStore("redis://valkey")
	b.expect(b.policy, b.conditions, conditions.StoreUnavailable, "add "+valkeyerror.UsageAccess+" to the user's ACL")
	b.expect(b.policy, b.conditions, "Accepted", "Usage is buffered in memory")
	b.expect(b.policy, b.conditions, "Accepted", conditions.SharedLimitsNote)

	b.reportUsage(valkeyerror.Usage{Volatile: true})
	b.expect(b.policy, b.conditions, conditions.UsageAtRisk, "True StoreNotPersistent: The rateLimitStore has no append-only file")
	b.expect(b.policy, b.conditions, conditions.UsageAtRisk, "add a replica with automatic failover")
	b.reportUsage(valkeyerror.Usage{Evicts: true})
	b.expect(b.policy, b.conditions, conditions.UsageAtRisk, "True StoreEvicts")
	b.expectNoFailure(conditions.StoredUsageNote)
	b.reportUsage(valkeyerror.Usage{})
	gangwaytesting.Eventually(t, "the warning is gone", func(context.Context) error {
		b.get(b.policy)
		return gangwaytesting.Equal(false, meta.IsStatusConditionTrue(b.conditions(), conditions.UsageAtRisk))
	})
}

func TestPolicyShowsAStoreThatFailsUntilItIsBack(t *testing.T) {
	t.Parallel()
	b := newStoreBed(t)
	b.report("1", valkeyerror.AccessDenied)
	b.expectFailure("True AccessDenied: Proxy Pod pod-0 cannot use the Gateway's rateLimitStore: the server denies access; check username")

	written := b.policy.ResourceVersion
	b.report("2", valkeyerror.AccessDenied)
	b.publishWithStore("redis://valkey")
	gangwaytesting.Consistently(t, time.Second, "the status is at rest", func(context.Context) error {
		b.get(b.policy)
		return gangwaytesting.Equal(written, b.policy.ResourceVersion)
	})

	b.report("2", "a reason of a later release")
	b.expectFailure("True StoreError")
	b.report("2", "")
	b.expectNoFailure(conditions.SharedLimitsNote)
}

func TestStoreFailureEndsWithTheStoreOrWithTheDataPlane(t *testing.T) {
	t.Parallel()
	b := newStoreBed(t)
	b.report("1", valkeyerror.Unreachable)
	b.expectFailure("True Unreachable")
	b.publishWithStore("")
	b.expectNoFailure("set the Gateway's parameter rateLimitStore")
	b.publishWithStore("redis://valkey")
	b.expectFailure("True Unreachable")

	// The data plane has been disconnected for almost the five minutes in which its report counts.
	b.disconnect(298 * time.Second)
	b.expectNoFailure(conditions.SharedLimitsNote)
}

// disconnect marks the proxy Pod as having been disconnected for the given duration.
func (b storeBed) disconnect(ago time.Duration) {
	b.Helper()
	lease := &coordinationv1.Lease{Namespace: b.ns, Name: "pod-0"}
	patch := client.MergeFrom(lease.DeepCopy())
	lease.Spec.HolderIdentity, lease.Spec.RenewTime = new(""), &metav1.MicroTime{Time: time.Now().Add(-ago)}
	if err := b.client.Patch(b.Context(), lease, patch); err != nil {
		b.Fatal(err)
	}
}
