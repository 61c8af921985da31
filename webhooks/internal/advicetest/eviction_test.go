package advicetest

import (
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/evictionstrategy"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/state"
)

const threeByThree = `spec.replicas: 3, role.replicas: 3`

var evictionEntries = []entry{
	{
		rule: "eviction-object", given: given(modelServing, threeByThree, `role.name: decode, eviction: Role`), harm: drainTakesAll, because: "all Pods",
		advice: ways{
			`{minAvailable: 2}`: `eviction: {minAvailable: 2}`,
			`{protectionLevel: Role, roleMinAvailable: {decode: 2}}`: `eviction: {protectionLevel: Role, roleMinAvailable: {decode: 2}}`,
		},
	},
	{
		rule: "eviction-field", given: given(modelServing, `eviction: {minavailable: 1}`), harm: drainTakesAll, because: "all Pods",
		advice: ways{`did you mean "minAvailable"?`: `eviction: {minAvailable: 1}`},
	},
	{
		rule: "eviction-level", given: given(modelServing, `eviction: {protectionLevel: Pod, minAvailable: 1}`), harm: drainTakesAll, because: "all Pods",
		advice: ways{`use one of them`: `eviction.protectionLevel: ServingGroup`, `remove it`: `eviction.protectionLevel: null`},
	},
	{
		rule: "eviction-role", given: given(modelServing, threeByThree, `eviction: {protectionLevel: Role, roleMinAvailable: {servers: 1}}`), harm: drainTakesAll, because: "all Pods",
		advice: ways{`did you mean "server"?`: `eviction.roleMinAvailable: {server: 1}`},
	},
	{
		rule: "eviction-minimum", given: given(modelServing, threeByThree, `eviction.minAvailable: "2"`), harm: drainTakesAll, because: "all Pods",
		advice: ways{`2 without quotes`: `eviction.minAvailable: 2`, `or "50%"`: `eviction.minAvailable: 50%`},
	},
	{
		rule: "eviction-required", given: given(modelServing, threeByThree, `eviction: {roleMinAvailable: {server: 1}}`), harm: drainTakesAll, because: "all Pods",
		advice: ways{`add it`: `eviction.minAvailable: 1`, `change protectionLevel`: `eviction.protectionLevel: Role`, `remove evictionStrategy`: `eviction: null`},
	},
	{
		rule: "eviction-unused", given: given(modelServing, threeByThree, `eviction: {minAvailable: 1, roleMinAvailable: {server: 1}}`), harm: drainTakesAGroup, because: "all Pods of a ServingGroup",
		advice: ways{`remove it`: `eviction.roleMinAvailable: null`, `change protectionLevel and remove the other minimum`: `eviction.protectionLevel: Role, eviction.minAvailable: null`},
	},
	{
		rule: "eviction-never", given: given(modelServing, `spec.replicas: 3, eviction.minAvailable: 80%`), harm: drainNeverEnds, because: "refused",
		advice: ways{`lower it to 2`: `eviction.minAvailable: 2`, `use 5 replicas`: `spec.replicas: 5`, `set rollingUpdateConfiguration.maxSurge to 1`: `limits.maxSurge: 1`},
	},
	{
		rule: "eviction-never", given: given(modelServing, `eviction.minAvailable: 100%`), harm: drainNeverEnds, because: "refused",
		advice: ways{`lower it to 1, or set rollingUpdateConfiguration.maxSurge to 1`: `limits.maxSurge: 1`},
	},
	{
		rule: "eviction-never", given: given(modelServing, `eviction.minAvailable: 4`), harm: drainNeverEnds, because: "refused",
		advice: ways{"lower it to 1, or use 5 replicas\n": `spec.replicas: 5`},
	},
	{
		rule: "eviction-never", given: given(modelServing, byRoles, `eviction: {protectionLevel: Role, roleMinAvailable: {server: 1}}`), harm: drainNeverEnds, because: "refused",
		advice: ways{`lower it to 0`: `eviction.roleMinAvailable.server: 0`, `use 2 replicas`: `role.replicas: 2`, `set maxSurge of the role to 1`: `role.maxSurge: 1`},
	},
	{
		rule: "eviction-never", given: given(modelServing, twoRoles, byRoles, `role.replicas: 1, role2.replicas: 1, eviction.minAvailable: 2`), harm: drainNeverEnds, because: "refused",
		advice: ways{`set maxSurge of each role to 1`: `role.maxSurge: 1, role2.maxSurge: 1`},
	},
	{
		rule: "eviction-never", given: given(modelServing, threeByThree, `spec.recoveryPolicy: ServingGroupRecreate, eviction: {protectionLevel: Role, roleMinAvailable: {server: 1}}`),
		harm: drainNeverEnds, because: "refused",
		advice: ways{`use protectionLevel ServingGroup with minAvailable`: `eviction: {protectionLevel: ServingGroup, minAvailable: 1}`, `recoveryPolicy RoleRecreate`: `spec.recoveryPolicy: RoleRecreate`},
	},
}

// evict asks what the webhook for evictions asks.
func (w *world) evict(s state.Snapshot, pod string) plan.EvictionVerdict {
	ms := s.ModelServing
	strategy, _ := evictionstrategy.Parse(ms)
	minimum := plan.EvictionMinimum{Groups: strategy.Groups.Of(*ms.Spec.Replicas), Roles: map[string]int{}}
	for _, role := range ms.Spec.Template.Roles {
		minimum.Roles[role.Name] = strategy.Roles[role.Name].Of(*role.Replicas)
	}
	return plan.CheckEviction(s, pod, minimum, w.deploy("model").now)
}

// evictsAll reports whether Pods can be evicted one after the other, while none comes back.
func (w *world) evictsAll(pods []*corev1.Pod) bool {
	s := w.deploy("model").forecast.End
	for _, pod := range pods {
		if !w.evict(s, pod.Name).Allowed {
			return false
		}
		s.Pods = written(s.Pods, action.Delete, pod)
	}
	return true
}

// drainTakesAll is the harm that an evictionStrategy protects nothing.
func drainTakesAll(w *world) error {
	if w.value("eviction") != nil && w.evictsAll(w.deploy("model").pods) {
		return errors.New("all Pods are evicted")
	}
	return nil
}

// drainTakesAGroup is the harm that roleMinAvailable protects nothing, in groups of three Pods.
func drainTakesAGroup(w *world) error {
	if w.value("eviction.roleMinAvailable") != nil && w.evictsAll(w.deploy("model").pods[:3]) {
		return errors.New("all Pods of a ServingGroup are evicted")
	}
	return nil
}

// drainNeverEnds drains the node of the first Pod. After a refusal, the planner has its turn, and the drain asks again.
func drainNeverEnds(w *world) error {
	d := w.deploy("model")
	s, pod := d.forecast.End, d.pods[0].DeepCopy()
	if w.evict(s, pod.Name).Allowed {
		return nil
	}
	pod.Spec.NodeName = "drained"
	s.Pods, s.ModelServing = written(s.Pods, action.Update, pod), s.ModelServing.DeepCopy()
	s.Nodes = map[string]*corev1.Node{"drained": {ObjectMeta: metav1.ObjectMeta{Name: "drained"}, Spec: corev1.NodeSpec{Unschedulable: true}}}
	s.ModelServing.Status.Drains = []workloadv1alpha1.DrainStatus{{Node: "drained", Pods: []string{pod.Name}, Refused: []string{pod.Name}, Time: metav1.NewTime(d.now)}}
	s = carryOutWithoutKubelet(s, d.now)
	s = carryOutWithoutKubelet(s, d.now)
	for i, p := range s.Pods {
		if p.Status.Phase == "" {
			s.Pods[i] = gangwaytesting.WrapPod(p, d.now).Ready(d.now).Obj()
		}
	}
	if verdict := w.evict(s, pod.Name); !verdict.Allowed {
		return fmt.Errorf("the eviction is refused: %s", verdict.Reason)
	}
	return nil
}
