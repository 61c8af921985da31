//go:build !kind

package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	topologyv1alpha1 "volcano.sh/apis/pkg/apis/topology/v1alpha1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// racks maps the Nodes of the test cluster to HyperNodes of tier 1. A rack has 16 GPUs.
var racks = map[string]string{
	cluster.NodeName(0): "rack-a", cluster.NodeName(2): "rack-a",
	cluster.NodeName(1): "rack-b", cluster.NodeName(3): "rack-b",
}

// createHyperNodes creates the racks, and a HyperNode of tier 2 that contains them.
func createHyperNodes(t *testing.T) {
	t.Helper()
	member := func(kind topologyv1alpha1.MemberType, name string) topologyv1alpha1.MemberSpec {
		return topologyv1alpha1.MemberSpec{Type: kind, Selector: topologyv1alpha1.MemberSelector{
			ExactMatch: &topologyv1alpha1.ExactMatch{Name: name},
		}}
	}
	members := map[string][]topologyv1alpha1.MemberSpec{}
	for node, rack := range racks {
		members[rack] = append(members[rack], member(topologyv1alpha1.MemberTypeNode, node))
	}
	specs := map[string]topologyv1alpha1.HyperNodeSpec{}
	all := topologyv1alpha1.HyperNodeSpec{Tier: 2, TierName: "cluster"}
	for rack := range members {
		specs[rack] = topologyv1alpha1.HyperNodeSpec{Tier: 1, TierName: "rack", Members: members[rack]}
		all.Members = append(all.Members, member(topologyv1alpha1.MemberTypeHyperNode, rack))
	}
	specs["all"] = all
	for name, spec := range specs {
		h := &topologyv1alpha1.HyperNode{Name: name, Spec: spec}
		create(t, h)
		t.Cleanup(func() {
			if err := k8s.Delete(context.Background(), h); err != nil {
				t.Errorf("delete HyperNode %q: %v", h.Name, err)
			}
		})
	}
}

// checkRacks fails the test if the Pods of a unit are not all in one rack. A label identifies the unit of a Pod.
func checkRacks(t *testing.T, ms *workloadv1alpha1.ModelServing, label string) {
	t.Helper()
	found := map[string]string{}
	for _, p := range mustPods(t, ms, nil) {
		unit, rack := p.Labels[label], racks[p.Spec.NodeName]
		if other, ok := found[unit]; ok && other != rack {
			t.Errorf("%s has Pods in %s and %s, want one rack", unit, other, rack)
		}
		found[unit] = rack
	}
}

// groupPolicies are hard constraints to a rack and to the cluster, each with the tier and with its name.
var groupPolicies = map[string]struct {
	rack, cluster workloadv1alpha1.NetworkTopologySpec
}{
	"highestTierAllowed": {
		workloadv1alpha1.NetworkTopologySpec{HighestTierAllowed: new(1)},
		workloadv1alpha1.NetworkTopologySpec{HighestTierAllowed: new(2)},
	},
	"highestTierName": {
		workloadv1alpha1.NetworkTopologySpec{HighestTierName: "rack"},
		workloadv1alpha1.NetworkTopologySpec{HighestTierName: "cluster"},
	},
}

func TestGroupPolicyPlacesEachGroupInOneHyperNode(t *testing.T) {
	createHyperNodes(t)
	for name, policy := range groupPolicies {
		t.Run(name, func(t *testing.T) {
			// A group has 8 Pods with 2 GPUs, and needs a complete rack.
			ms := singleRole(t, 2, 1)
			ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](4)
			ms.Spec.Template.NetworkTopology = &workloadv1alpha1.NetworkTopology{GroupPolicy: &policy.rack}
			requestGPUs(ms, "2")
			create(t, ms)
			waitStable(t, ms)
			checkRacks(t, ms, names.LabelGroup)
		})
	}
}

func TestGroupThatFitsInNoHyperNodeStaysPending(t *testing.T) {
	gangwaytesting.Variant(t)
	createHyperNodes(t)
	for name, policy := range groupPolicies {
		t.Run(name, func(t *testing.T) {
			// 6 Pods with 4 GPUs fit in the cluster, but not in a rack.
			ms := singleRole(t, 1, 1)
			ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](3)
			ms.Spec.Template.NetworkTopology = &workloadv1alpha1.NetworkTopology{GroupPolicy: &policy.rack}
			requestGPUs(ms, "4")
			create(t, ms)
			waitCondition(t, ms, workloadv1alpha1.ConditionGangSchedulingReady, metav1.ConditionFalse, workloadv1alpha1.ReasonGangPending)
			checkUnscheduled(t, ms)
			message := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady).Message
			for _, want := range []string{"0 of the 6 Pods that its gang requires", "groupPolicy requires one HyperNode"} {
				if !strings.Contains(message, want) {
					t.Errorf("message %q does not contain %q", message, want)
				}
			}

			edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
				ms.Spec.Template.NetworkTopology.GroupPolicy = &policy.cluster
			})
			waitReady(t, ms)
		})
	}
}

func TestRolePolicyPlacesEachRoleReplicaInOneHyperNode(t *testing.T) {
	createHyperNodes(t)
	for name, minRoleReplicas := range map[string]map[string]int32{
		"all replicas are required": nil,
		"one replica is required":   {"server": 1},
		"no replica is required":    {"server": 0},
	} {
		t.Run(name, func(t *testing.T) {
			// Each of the 4 Pods needs a Node. A Node of each rack is in use, so that a role replica of 2 Pods would fit in
			// the cluster, but fits in no rack.
			ms := singleRole(t, 1, 1)
			ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](2)
			ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: minRoleReplicas}
			ms.Spec.Template.NetworkTopology = &workloadv1alpha1.NetworkTopology{
				RolePolicy: &workloadv1alpha1.NetworkTopologySpec{HighestTierAllowed: new(1)},
			}
			requestGPUs(ms, "8")
			var others []*corev1.Pod
			for _, node := range []string{cluster.NodeName(0), cluster.NodeName(1)} {
				p := &corev1.Pod{
					Namespace: ms.Namespace, Name: "other-" + node,
					Spec: corev1.PodSpec{NodeName: node, Containers: ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers},
				}
				create(t, p)
				others = append(others, p)
			}
			create(t, ms)
			waitPod(t, ms, "is unschedulable", func(p *corev1.Pod) bool {
				return len(p.Status.Conditions) > 0 && p.Status.Conditions[0].Reason == corev1.PodReasonUnschedulable
			})
			checkUnscheduled(t, ms)

			for _, p := range others {
				remove(t, p)
			}
			waitReady(t, ms)
			checkRacks(t, ms, names.LabelRoleID)
		})
	}
}

// Volcano ignores a soft policy of the gang for Pods in a subgroup, unless the subgroup also has it.
func TestSoftGroupPolicyPlacesEachRoleReplicaInOneHyperNode(t *testing.T) {
	gangwaytesting.Variant(t)
	createHyperNodes(t)
	for range 3 { // Without a policy, the Pods are in one rack in a third of all cases.
		ms := singleRole(t, 1, 1)
		ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](2)
		ms.Spec.Template.NetworkTopology = &workloadv1alpha1.NetworkTopology{
			GroupPolicy: &workloadv1alpha1.NetworkTopologySpec{Mode: "soft"},
		}
		requestGPUs(ms, "8")
		create(t, ms)
		waitReady(t, ms)
		checkRacks(t, ms, names.LabelRoleID)
		remove(t, ms)
		waitNoneLeft(t, ms.Namespace, &corev1.PodList{})
	}
}

// With RoleRecreate, the group is recreated after the progress deadline, because it cannot serve: one role does not fit
// in the rack of the other any more.
func TestRecreatedGroupMovesToAnotherHyperNode(t *testing.T) {
	gangwaytesting.Variant(t)
	createHyperNodes(t)
	for _, policy := range []workloadv1alpha1.RecoveryPolicy{workloadv1alpha1.RecoverServingGroup, workloadv1alpha1.RecoverRole} {
		t.Run(string(policy), func(t *testing.T) {
			// 4 Pods with 4 GPUs need a complete rack.
			ms := singleRole(t, 1, 1)
			ms.Spec.RecoveryPolicy = policy
			ms.Spec.Template.ProgressDeadlineSeconds = ptr.To[int32](5)
			second := *ms.Spec.Template.Roles[0].DeepCopy()
			second.Name = "second"
			ms.Spec.Template.Roles = append(ms.Spec.Template.Roles, second)
			ms.Spec.Template.NetworkTopology = &workloadv1alpha1.NetworkTopology{
				GroupPolicy: &workloadv1alpha1.NetworkTopologySpec{HighestTierAllowed: new(1)},
			}
			requestGPUs(ms, "4")
			create(t, ms)
			waitReady(t, ms)
			before := mustPods(t, ms, nil)

			node := &corev1.Node{Name: before[0].Spec.NodeName}
			setUnschedulable(t, node, true)
			t.Cleanup(func() { setUnschedulable(t, node, false) })
			remove(t, &before[0])
			waitReplaced(t, ms, uids(before), inGroup("single-0"))
			checkRacks(t, ms, names.LabelGroup)
			if rack := racks[mustPods(t, ms, nil)[0].Spec.NodeName]; rack == racks[node.Name] {
				t.Errorf("the group is in %s, where Node %q is unschedulable", rack, node.Name)
			}
		})
	}
}

func setUnschedulable(t *testing.T, node *corev1.Node, unschedulable bool) {
	t.Helper()
	patch := fmt.Appendf(nil, `{"spec":{"unschedulable":%v}}`, unschedulable)
	if err := k8s.Patch(context.Background(), node, client.RawPatch(types.MergePatchType, patch)); err != nil {
		t.Errorf("patch Node %q: %v", node.Name, err)
	}
}
