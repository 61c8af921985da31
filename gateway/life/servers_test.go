package life_test

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/deletioncost"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file checks invariant 7: a model with open requests loses no more servers than its rollout budget allows,
// whether to the manager or to the autoscaler. No Pod is stopped before its requests have finished.
//
// These are the exceptions, which docs/routing.md and docs/rollouts.md document as limits:
//
//   - A recovery does not wait, because the requests may depend on the Pod that has failed.
//   - The user can turn draining off.
//   - A model that has lost all of its names has no route, and only a route carries the report of open requests.
//   - Prefill and decode servers are paired only if they have the same weights, so a scale-down of one role can leave
//     servers of the other role unused.

// responseTime is how long a request stays open. It exceeds drainSeconds, so a drain has to wait for the Gateway's
// report.
const responseTime = 2 * roundTime

// servers returns the model's Pods to which the data plane sends new requests, including prefill Pods.
func (w *world) servers() (pods []*corev1.Pod) {
	addresses := sets.New[string]()
	for i := range w.dataPlane.snapshot.Backends {
		for _, s := range w.dataPlane.serversOf(&w.dataPlane.snapshot.Backends[i]) {
			if !s.Draining {
				addresses.Insert(s.Address)
			}
		}
	}
	for _, address := range sets.List(addresses) {
		if pod, _ := w.engineAt(address); pod != nil {
			pods = append(pods, pod)
		}
	}
	return pods
}

// isRouted reports whether requests can reach the model. It is false if the model has no gatewayRef, or if the peer has
// taken all of its names.
func (w *world) isRouted() bool {
	forwards := func(rule gatewayv1.HTTPRouteRule) bool { return len(rule.BackendRefs) > 0 }
	return w.route() != nil && slices.ContainsFunc(w.route().Spec.Rules, forwards)
}

// replicaOf returns the ServingGroup of a Pod. For a VLLMService, it returns the Pod's name.
func replicaOf(p *corev1.Pod) string { return cmp.Or(p.Labels[names.LabelGroup], p.Name) }

func replicasOf(pods []*corev1.Pod) sets.Set[string] {
	replicas := sets.New[string]()
	for _, p := range pods {
		replicas.Insert(replicaOf(p))
	}
	return replicas
}

// checkServers checks that the model has lost no more servers since the last check than its rollout budget allows. This
// applies even without open requests, because a model that is not idle can get a request at any time.
func (w *world) checkServers() {
	m := editable(w.model())
	before := slices.DeleteFunc(w.served, func(p *corev1.Pod) bool {
		// Raising the replica count does not cancel a removal that has begun.
		wanted, isLeaving := w.wantedAtRemoval[p.UID]
		// The prefill servers of a replaced ServingGroup stop getting requests in a later manager pass than its decode
		// servers.
		wasLeaving := isLeaving && (wanted < **m.replicas || w.removalReason(p) == "StandIn")
		return serverMayLeave.Applies(w.affectedByFailure.Has(p.UID) || w.isExtra(p) || slices.Contains(w.extraServers, p) || wasLeaving)
	})
	before = slices.DeleteFunc(before, func(p *corev1.Pod) bool { return lastResortEnds.Applies(slices.Contains(w.lastResorts, p)) })
	w.served = w.servers()
	w.extraServers, w.lastResorts = only(w.served, w.isExtra), only(w.served, w.isLastResort)
	w.noteRemovals()
	if len(before) == 0 || modelMayScaleToZero.Applies(w.mayScaleToZero() || !w.isRouted()) {
		return
	}
	replicas := replicasOf(w.served)
	w.checkBudget("replicas", replicasOf(before).Len(), replicas.Len(), **m.replicas, m.maxUnavailable())
	if m.ms == nil {
		return
	}
	for _, group := range sets.List(replicas) {
		for _, role := range m.ms.Spec.Template.Roles {
			if partnerLeaves.Applies(w.scalesPartnersDown(group, role.Name) || w.replacesOnlyPartner(group, role.Name)) {
				continue
			}
			isOther := func(p *corev1.Pod) bool { return replicaOf(p) != group || p.Labels[names.LabelRole] != role.Name }
			count := func(pods []*corev1.Pod) int { return len(slices.DeleteFunc(slices.Clone(pods), isOther)) }
			w.checkBudget("replicas of "+role.Name+" in "+group, count(before), count(w.served), *role.Replicas, role.MaxUnavailable)
		}
	}
}

// isLastResort reports whether a failure has left a server's ServingGroup without a Ready Pod of some role. Such a
// server gets requests only until another group serves, as docs/routing.md says.
func (w *world) isLastResort(server *corev1.Pod) bool {
	ms := w.modelServing()
	if ms == nil || !w.failedGroups.Has(replicaOf(server)) {
		return false
	}
	ready := only(w.pods(), func(p *corev1.Pod) bool { return replicaOf(p) == replicaOf(server) && isReady(p) })
	return slices.ContainsFunc(ms.Spec.Template.Roles, func(role workloadv1alpha1.Role) bool {
		return *role.Replicas > 0 && !slices.ContainsFunc(ready, func(p *corev1.Pod) bool { return p.Labels[names.LabelRole] == role.Name })
	})
}

// mayScaleToZero reports whether the model is idle, or was idle within the last round. The manager can scale a model to
// zero just before it learns of a request that activates the model, and a Deployment then stops its Pods later in that
// round.
func (w *world) mayScaleToZero() bool { return w.isIdle || w.Since(w.idleAt) <= roundTime }

func (w *world) noteRemovals() {
	ms := w.modelServing()
	if ms == nil {
		return
	}
	leaving := map[types.UID]int32{}
	for _, p := range only(w.served, func(p *corev1.Pod) bool { return w.isBeingRemoved(p) || w.isUpdatedInPlace(p) }) {
		leaving[p.UID] = cmp.Or(w.wantedAtRemoval[p.UID], *ms.Spec.Replicas)
	}
	w.wantedAtRemoval = leaving
}

// scalesPartnersDown reports whether a role other than the given role is being scaled down in a ServingGroup during a
// rollout.
func (w *world) scalesPartnersDown(group, role string) bool {
	return w.hasOutdatedPods() && slices.ContainsFunc(w.modelServing().Status.Removals, func(r workloadv1alpha1.RemovalStatus) bool {
		return r.Group == group && r.Reason == "ScaleDown" && !strings.HasPrefix(r.RoleID, role+"-")
	})
}

// replacesOnlyPartner reports whether a rollout stops a ServingGroup from serving, because it replaces the only replica
// of a role other than the given role. The group's servers can then leave in two passes, and count against the budget
// for ServingGroups.
func (w *world) replacesOnlyPartner(group, role string) bool {
	return slices.ContainsFunc(w.modelServing().Status.Removals, func(r workloadv1alpha1.RemovalStatus) bool {
		partner, _, _ := strings.Cut(r.RoleID, "-")
		isSibling := func(p *corev1.Pod) bool {
			return replicaOf(p) == group && p.Labels[names.LabelRole] == partner && p.Labels[names.LabelRoleID] != r.RoleID
		}
		return r.Group == group && r.Reason == "Rollout" && partner != "" && partner != role && !slices.ContainsFunc(w.pods(), isSibling)
	})
}

// checkBudget checks that the number of serving replicas has not dropped below the minimum, given how many served
// before and how many serve now. The minimum is wanted, less maxUnavailable during a rollout. units names the replicas
// in the violation message.
func (w *world) checkBudget(units string, before, now int, wanted int32, maxUnavailable *intstr.IntOrString) {
	least := int(wanted)
	if w.isRolling || w.hasOutdatedPods() {
		least -= must(intstr.GetScaledValueFromIntOrPercent(cmp.Or(maxUnavailable, new(intstr.FromInt32(1))), int(wanted), true))
	}
	if now < min(before, least) {
		w.violate("servers lost: %d %s got requests and now %d do, although the budget keeps %d", before, units, now, least)
	}
}

func (w *world) hasOutdatedPods() bool {
	if ms := w.modelServing(); ms != nil {
		return meta.IsStatusConditionTrue(ms.Status.Conditions, workloadv1alpha1.ConditionUpdateInProgress) || ms.Status.UpdatedReplicas < ms.Status.Replicas
	}
	return slices.ContainsFunc(w.pods(), func(p *corev1.Pod) bool {
		return w.deployment.newest == nil || p.Labels[appsv1.DefaultDeploymentUniqueLabelKey] != w.deployment.newest.hash
	})
}

// runClients opens a request on every Pod that can get the model's load, and ends the requests whose response time has
// passed.
func (w *world) runClients() {
	for name := range w.load {
		pods := w.ask(name).pods
		w.checkShutdowns(pods)
		for _, p := range pods {
			w.openUntil[p.UID] = w.now.Add(responseTime)
		}
	}
	for pod, end := range w.openUntil {
		if w.now.After(end) {
			delete(w.openUntil, pod)
			w.translated = 0
		}
	}
}

func (w *world) hasOpenRequest(p *corev1.Pod) bool { return !w.openUntil[p.UID].IsZero() }

// checkOpenRequests checks that a manager action does not stop a Pod while a request is open on its role replica,
// because a request needs all of the replica's Pods. stored is the object before the action.
func (w *world) checkOpenRequests(a action.Action, stored client.Object) {
	pod, isPod := stored.(*corev1.Pod)
	if !isPod || requestMayBeCut.Applies(w.affectedByFailure.Has(pod.UID) || !w.isRouted() || editable(w.model()).turnsDrainsOff()) {
		return
	}
	changesImage := a.Reason != deletioncost.Reason && a.Object.(*corev1.Pod).Spec.Containers[0].Image != pod.Spec.Containers[0].Image
	if a.Verb == action.Update && !changesImage {
		return
	}
	for _, p := range w.pods() {
		if replicaOf(p) == replicaOf(pod) && p.Labels[names.LabelRoleID] == pod.Labels[names.LabelRoleID] && w.hasOpenRequest(p) {
			w.violate("request cut: %s, while a request is open on %s", describeAction(a), p.Name)
		}
	}
}

// checkScaleDown checks that a change by the autoscaler leaves enough replicas for the open requests.
func (w *world) checkScaleDown(from, to int32) {
	open := w.autoscaler.total().Requests[demand.Main].Open
	if to < min(from, w.autoscaler.object().Spec.MaxReplicas) && int(to)*targetRequests < open {
		w.violate("scaled away: the autoscaler goes from %d to %d replicas while %d requests are open", from, to, open)
	}
}
