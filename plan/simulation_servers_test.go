package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// This file checks that everything that counts as serving can really respond to a request. Here, revisions differ in
// their weights, model name and port. The checks read these from the Pods, as an engine would, and do not rely on the
// planner. The prefill and decode roles always get new weights together, so a decode server can use a KV cache exactly
// if a prefill server with the same weights computed it.

// weightsOf returns the model or the path of the weights that a Pod loads, or "" if the Pod does not specify any.
func weightsOf(p *corev1.Pod) string {
	if command := p.Spec.Containers[0].Command; len(command) > 2 && command[2] != "$(MODEL_PATH)" {
		return command[2]
	}
	return modelPath(p)
}

// flagOf returns the value of an engine flag in a Pod's arguments, or "" if the flag is not set.
func flagOf(p *corev1.Pod, flag string) string {
	for _, arg := range p.Spec.Containers[0].Args {
		if value, found := strings.CutPrefix(arg, flag+"="); found {
			return value
		}
	}
	return ""
}

func sharesCache(a, b *corev1.Pod) bool {
	return weightsOf(a) == weightsOf(b) || weightsOf(a) == "" || weightsOf(b) == ""
}

// lacksPartner reports whether a prefill or decode entry Pod needs a server of the other role, and its group has such
// servers, but only with other weights. complete contains the entry Pods of the complete role replicas.
func (sim *simulation) lacksPartner(ms *workloadv1alpha1.ModelServing, p *corev1.Pod, complete []*corev1.Pod) bool {
	roles := prefilldecode.Of(ms)
	other := map[string]string{roles.PrefillRole: roles.DecodeRole, roles.DecodeRole: roles.PrefillRole}[originalLabel(p, names.LabelRole)]
	if other == "" || !sim.isNeeded(ms, other) {
		return false
	}
	isCandidate := func(q *corev1.Pod) bool {
		return groupOf(q) == groupOf(p) && originalLabel(q, names.LabelRole) == other
	}
	isPartner := func(q *corev1.Pod) bool { return isCandidate(q) && sharesCache(p, q) }
	return slices.ContainsFunc(complete, isCandidate) && !slices.ContainsFunc(complete, isPartner)
}

// hasTwoWeights reports whether the Pods in a group of a prefill/decode model load different weights from each other or
// from the spec.
func hasTwoWeights(ms *workloadv1alpha1.ModelServing, all []*corev1.Pod, group int) bool {
	if prefilldecode.Of(ms).Protocol == "" {
		return false
	}
	return slices.ContainsFunc(all, func(p *corev1.Pod) bool {
		differs := func(q *corev1.Pod) bool { return groupOf(q) == group && !sharesCache(p, q) }
		return groupOf(p) == group && weightsOf(p) != "" && (!hasWantedWeights(ms, p) || slices.ContainsFunc(all, differs))
	})
}

func hasWantedWeights(ms *workloadv1alpha1.ModelServing, p *corev1.Pod) bool {
	wanted := weightsOf(&corev1.Pod{Spec: ms.Spec.Template.Roles[0].EntryTemplate.Spec})
	if w := ms.Spec.Weights; w != nil {
		wanted = "/" + strings.ReplaceAll(w.Model, "/", "--") + "/"
	}
	return strings.Contains(weightsOf(p), wanted)
}

// isStranded reports whether a Pod's prefill or decode replica is useless because of its weights. That is the case if
// the group has two sets of weights, and no server of the other role that remains after the plan has the replica's
// weights.
func (sim *simulation) isStranded(s *state.Snapshot, planned *workloadv1alpha1.ModelServingStatus, pod *corev1.Pod) bool {
	return sim.isStrandedWithout(s, pod, func(p *corev1.Pod) bool { return isStopping(planned, p) })
}

// lacksWorkingPartner reports whether a Pod's prefill or decode replica has no remaining partner with its weights, like
// isStranded, but does not count unresponsive partners.
func (sim *simulation) lacksWorkingPartner(p *pass, pod *corev1.Pod) bool {
	return sim.isStrandedWithout(&p.snapshot, pod, func(other *corev1.Pod) bool { return isStopping(&p.plan.Status, other) || p.isUnresponsive(other) })
}

func (sim *simulation) isStrandedWithout(s *state.Snapshot, pod *corev1.Pod, gone func(*corev1.Pod) bool) bool {
	roles := prefilldecode.Of(s.ModelServing)
	other := map[string]string{roles.PrefillRole: roles.DecodeRole, roles.DecodeRole: roles.PrefillRole}[originalLabel(pod, names.LabelRole)]
	if other == "" || !hasTwoWeights(s.ModelServing, s.Pods, groupOf(pod)) {
		return false
	}
	entry := slices.IndexFunc(s.Pods, func(p *corev1.Pod) bool { return isEntry(p) && replicaKeyOf(p) == replicaKeyOf(pod) })
	staying := sim.capacityOf(s.ModelServing, s.Pods, gone).entries
	return entry >= 0 && !slices.ContainsFunc(staying, func(p *corev1.Pod) bool {
		return groupOf(p) == groupOf(pod) && originalLabel(p, names.LabelRole) == other && sharesCache(p, s.Pods[entry])
	})
}

func hasSplitGroup(ms *workloadv1alpha1.ModelServing, all []*corev1.Pod) bool {
	return prefilldecode.Of(ms).Protocol != "" && slices.ContainsFunc(all, func(p *corev1.Pod) bool { return isEntry(p) && hasTwoWeights(ms, all, groupOf(p)) })
}

// checkPrefillDecodePairs checks a plan for a prefill/decode model with two sets of weights, against the Pods that the
// pass could see. The status must not count a group that cannot respond. In a group that keeps serving, the rollout
// must not stop more working servers than their role's budget allows.
func (sim *simulation) checkPrefillDecodePairs(p *pass) {
	ms, planned := p.withoutCanceledSteps(), &p.plan.Status
	if prefilldecode.Of(ms).Protocol == "" || planned.ObservedGeneration != ms.Generation {
		return
	}
	after := sim.capacityOf(ms, p.snapshot.Pods, func(pod *corev1.Pod) bool { return isStopping(planned, pod) })
	for g := range after.complete {
		if !hasTwoWeights(ms, p.snapshot.Pods, g) {
			continue
		}
		if int(planned.ServingReplicas) > len(sim.capacityOf(ms, p.snapshot.Pods, noPod).serving) {
			sim.violate("no pair: status.servingReplicas is %d, and fewer groups can answer", planned.ServingReplicas)
		}
		if after.serving[g] != "" {
			sim.checkPairedBudget(p, g, after)
		}
	}
}

// countWeights returns the number of different weights in the spec and in a group's Pods. With three sets of weights, a
// role may have no replica to spare for the newest, so the budget for groups applies instead.
func countWeights(ms *workloadv1alpha1.ModelServing, all []*corev1.Pod, group int) int {
	older := map[string]bool{}
	for _, p := range all {
		if groupOf(p) == group && isEntry(p) && !hasWantedWeights(ms, p) {
			older[weightsOf(p)] = true
		}
	}
	return 1 + len(older)
}

func (sim *simulation) checkPairedBudget(p *pass, g int, after capacity) {
	ms := p.withoutCanceledSteps()
	before := func(gone func(*corev1.Pod) bool) capacity {
		return sim.capacityOf(ms, p.snapshot.Pods, func(pod *corev1.Pod) bool {
			reason := removalOf(&p.plan.Status, pod).Reason
			return isStopping(&ms.Status, pod) || reason != "" && reason != "Rollout" || gone(pod)
		})
	}
	for _, pool := range sim.poolsOf(p) {
		working := func(c capacity) (n int) {
			for _, pod := range c.entries {
				if groupOf(pod) == g && originalLabel(pod, names.LabelRole) == pool.role && !sim.lacksPartner(ms, pod, c.entries) {
					n++
				}
			}
			return n
		}
		left := working(after)
		loses := func(gone func(*corev1.Pod) bool) bool { return left < working(before(gone)) }
		if !loses(noPod) || isExempt(loses, sim.budgetExceptions(p)...) || exceptThreeWeights.Applies(countWeights(ms, p.snapshot.Pods, g) > 2) {
			continue
		}
		if exceptFreshPair.Applies(sim.isChargedToGroups(p, g)) || exceptOptionalRole.Applies(!sim.isNeeded(ms, pool.role)) {
			continue
		}
		if exceptOnlyPartner.Applies(!loses(p.onlyPartnerIn(g, pool.role))) || exceptDependency.Applies(sim.onlyAwaitsDependency(p, g, pool.role)) {
			continue
		}
		if wanted := sim.replicasThatFit(p, g, pool.role, pool.wanted); left < wanted-pool.unavailable {
			sim.violate("partners lost: role %s of group %d keeps %d of %d working replicas, with maxUnavailable %d", pool.role, g, left, wanted, pool.unavailable)
		}
	}
}

// onlyPartnerIn returns a predicate that matches a group's only server with the spec's weights outside the given role,
// if the pass stops that server. When the rollout has to replace that server too, waiting would not give the role
// another partner.
func (p *pass) onlyPartnerIn(g int, role string) func(*corev1.Pod) bool {
	isPartner := func(pod *corev1.Pod) bool {
		return groupOf(pod) == g && isEntry(pod) && originalLabel(pod, names.LabelRole) != role && hasWantedWeights(p.snapshot.ModelServing, pod)
	}
	partners := slices.DeleteFunc(slices.Clone(p.snapshot.Pods), func(pod *corev1.Pod) bool { return !isPartner(pod) || isUnschedulable(pod) })
	return func(pod *corev1.Pod) bool {
		return len(partners) == 1 && pod == partners[0] && isStopping(&p.plan.Status, pod)
	}
}

// hasOnlyNewPartners reports whether the rollout is held after all prefill or decode partners of a role in a group got
// the new weights. A replica with the old weights could not serve in that group.
func (p *pass) hasOnlyNewPartners(g int, role string) bool {
	ms := p.snapshot.ModelServing
	isPartner := func(pod *corev1.Pod) bool { return groupOf(pod) == g && originalLabel(pod, names.LabelRole) != role }
	isOld := func(pod *corev1.Pod) bool { return !hasWantedWeights(ms, pod) }
	isOldPartner := func(pod *corev1.Pod) bool { return isPartner(pod) && isOld(pod) && !isStopping(&p.plan.Status, pod) }
	isHeld := meta.IsStatusConditionTrue(p.plan.Status.Conditions, workloadv1alpha1.ConditionRolloutStalled)
	return isHeld && prefilldecode.Of(ms).Protocol != "" && slices.ContainsFunc(p.snapshot.Pods, isPartner) &&
		slices.ContainsFunc(p.snapshot.Pods, isOld) && !slices.ContainsFunc(p.snapshot.Pods, isOldPartner)
}

// onlyAwaitsDependency reports whether all replicas of a role in a group are Ready, and roleCoordination keeps the role from starting
// until the other role has an updated replica.
func (sim *simulation) onlyAwaitsDependency(p *pass, g int, role string) bool {
	ms := p.snapshot.ModelServing
	coordination := ms.Spec.RolloutStrategy.RoleCoordination
	if coordination == nil || !strings.Contains(string(coordination.Raw), fmt.Sprintf(`"role":%q`, role)) {
		return false
	}
	return !slices.ContainsFunc(p.snapshot.Pods, func(pod *corev1.Pod) bool {
		if groupOf(pod) != g || isStopping(&ms.Status, pod) {
			return false
		}
		own := originalLabel(pod, names.LabelRole)
		isUpdated := originalLabel(pod, names.LabelRoleTemplateHash) == sim.roleHashes(ms)[own]
		return own == role && !isReady(pod) && !isUnschedulable(pod) || own != role && isReady(pod) && isUpdated
	})
}

// isChargedToGroups reports whether the rollout budget for groups covers the loss of group g. That is the case if,
// after the pass, g serves only with replicas that are being evicted or have not been Ready for minReadySeconds, and
// enough other groups are stable to stay within maxUnavailable without it.
func (sim *simulation) isChargedToGroups(p *pass, g int) bool {
	stable := sim.stableUnits(p, unitPool{}, time.Second, func(pod *corev1.Pod) bool {
		return isStopping(&p.plan.Status, pod) || sim.isEvicted(p.snapshot.ModelServing, pod)
	})
	replicas, _, maxUnavailable := budget(&p.snapshot.ModelServing.Spec)
	return !stable[unitID{0, g}] && len(stable) >= replicas-maxUnavailable
}

var servedNames = []string{"first", "second", "third"}

// serversHeader returns a random script header, and queues the opening steps, for a run whose edits change the weights,
// the model name and the port. In most runs, role b is the prefill role for role a.
func (g *generator) serversHeader() string {
	header := fmt.Sprintf("cluster type=%s replicas=%d roles=a:%s,b:%s route=30 method=%s recovery=%s minReady=%s", g.Pick("role", "role", "role", "group"),
		1+g.IntN(3), g.Pick("1:0", "2:0", "4:0", "1:1"), g.Pick("1:0", "1:0", "2:0", "3:0", "2:1"),
		g.Pick("Recreate", "InPlace"), g.Pick("RoleRecreate", "RoleRecreate", "None", "ServingGroupRecreate"), g.Pick("0", "0", "20"))
	controller := names.GatewayController
	if g.IntN(4) > 0 {
		header += " prefill=b"
	} else if g.IntN(2) == 0 {
		controller = "example.com/other"
	}
	g.downloads = g.IntN(3) == 0
	g.opening = []string{"listen " + controller, g.newWeights(), "set name first", "set port 8000", "run-now", "download", "run"}
	for _, role := range []string{"a", "b"} {
		if g.IntN(3) == 0 {
			g.opening = append(g.opening, "set roleMaxSurge "+role+" 1", "set roleMaxUnavailable "+role+g.Pick(" 0", " 0", " 1"))
		}
	}
	if g.IntN(4) == 0 {
		g.opening = append(g.opening, "set coordination "+g.Pick("10%", "50%")+g.Pick("", " a b", " b a"))
	}
	return header
}

func (g *generator) newWeights() string {
	if g.downloads {
		return "set weights " + g.Pick("x", "y", "z")
	}
	return "set model " + g.Pick("x", "y", "z")
}

func (g *generator) serversStep(sim *simulation) string {
	switch n := g.IntN(100); {
	case len(g.opening) > 0 || n >= 45:
		return g.busyStep(sim)
	case n < 7:
		return g.newWeights()
	case n < 10:
		return "set name " + g.Pick(servedNames...)
	case n < 13:
		return "set port " + g.Pick("8000", "8001", "8002")
	case n < 15:
		return "set rolePartition " + g.Pick("a ", "b ") + g.Pick("0", "1", "2")
	case n < 16 && sim.gpus == 0:
		return fmt.Sprint("gpus ", len(sim.ownedPods())+g.IntN(3))
	case n < 22 && g.downloads:
		return "download"
	default:
		return "rounds 2"
	}
}

// TestSimulationWithOtherServers runs random clusters in which a user changes the model's weights, name and port.
func TestSimulationWithOtherServers(t *testing.T) { runGenerator(t) }

func runWithOtherServers(g *generator) ([]string, error) {
	return runSteps(g.serversHeader(), g.serversStep, 80)
}
