package life_test

import (
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// This file checks the last part of invariant 5: if a model waits for capacity, following the advice of kubectl gangway
// why ends the wait.

var adviceToLower = regexp.MustCompile(`lower (\S*[rR]eplicas)(?: of (\w+)/\S+)? to (\d+)`)

const adviceAgainstSurge = "set maxSurge to 0 and maxUnavailable to 1"

func (m *teamMember) waitsForCapacity() bool {
	return slices.ContainsFunc(m.pods(), isPending) || len(m.failedWrites) > 0 || m.deployment.createErr != nil
}

func (w *world) why() string {
	output, succeeded := w.kubectl.run(w, "why", w.argument())
	w.tell("kubectl gangway why %s\n# %s", w.argument(), strings.ReplaceAll(output, "\n", "\n# "))
	if !succeeded {
		w.violate("why fails: %s", output)
	}
	return strings.Join(strings.Fields(output), " ")
}

// expectReady checks that the model is Ready according to both its status and kubectl gangway why, which determines
// readiness independently.
func (w *world) expectReady() {
	if !meta.IsStatusConditionTrue(w.conditions(), workloadv1alpha1.ConditionReady) {
		w.violate("not Ready: %v", w.conditions())
	}
	explanation := w.why()
	if !strings.Contains(explanation, " is Ready: ") {
		w.violate("why contradicts the status: %s", explanation)
	}
}

func (m *teamMember) followAdvice() {
	isAtRest := m.team.rest()
	if !isAtRest || !m.waitsForCapacity() {
		return
	}
	explanation, lackedReplicas := m.why(), m.placedReplicas() < m.replicas()
	advice := adviceToLower.FindAllStringSubmatch(explanation, -1)
	switch {
	case len(advice) > 0:
		for _, a := range advice {
			m.lower(a[1], a[2], a[3])
		}
	case strings.Contains(explanation, adviceAgainstSurge):
		m.apply(func(model manifest) { model.setBudget(0, 1) })
	default:
		return
	}
	m.advised++
	m.noteChange()
	wasInWindow := m.isInWindow()
	m.team.rest()
	if scheduleBeginsLater.Applies(!wasInWindow && m.isInWindow()) {
		return
	}
	// A node drain adds a second wait, for a replacement replica, and lowering the replica count cannot end that wait.
	onlyReplacementWaits := replacementStillWaits.Applies(m.team.isCordoned() && lackedReplicas && m.placedReplicas() >= m.replicas())
	if m.waitsForCapacity() && !onlyReplacementWaits {
		m.violate("advice in vain: %s still waits: %s", m, m.why())
	}
}

// lower follows the advice to lower a replica count. The field belongs to the model or a schedule window if kind is
// empty, and otherwise to the ModelAutoscaler or RoleScalingAdapter that kind names.
func (m *teamMember) lower(field, kind, to string) {
	if index, isWindow := strings.CutPrefix(strings.TrimSuffix(field, "].minReplicas"), "schedules["); isWindow {
		m.windows[number(index)].replicas = number(to)
		m.editAutoscaler(func(spec *gangwayv1alpha1.ModelAutoscalerSpec) {
			(*spec.Schedules)[number(index)].MinReplicas = number(to)
		})
		return
	}
	switch strings.ToLower(kind) + "." + field {
	case ".replicas":
		m.scale(to)
		return
	case "modelautoscaler.maxReplicas":
		if slices.ContainsFunc(m.windows, func(w window) bool { return w.replicas > number(to) }) {
			m.violate("refused advice: a window of %s has more than %s replicas", m, to)
		}
		autoscaler := clone(m.autoscaler.object())
		autoscaler.Spec.MaxReplicas = number(to)
		m.put(autoscaler)
	case "rolescalingadapter.replicas":
		adapter := clone(named[*gangwayv1alpha1.RoleScalingAdapter](m.store, m.name))
		adapter.Spec.Replicas = new(number(to))
		m.put(adapter)
	default:
		m.violate("unknown advice: %s has no %s in a %q", m, field, kind)
	}
	m.tell("kubectl patch %s/%s --type=merge -p 'spec: {%s: %s}'", kind, m, field, to)
}
