package advicetest

import (
	"fmt"
	"testing"
	"time"
)

const (
	byRoles      = `rollout.type: RoleRollingUpdate`
	surge        = `set maxSurge: 1 and maxUnavailable: 0`
	moreReplicas = `use 2 or more replicas with maxUnavailable: 1`
	// coordinated follows twoRoles.
	coordinated = byRoles + `, rollout.roleCoordination: {maxSkew: 100%, dependencies: [{role: prefill, dependsOn: [decode]}]}`
)

var rolloutEntries = []entry{
	{
		rule: "rollout-downtime", given: given(modelServing, `spec.replicas: 1`), harm: rolloutStopsAll, because: "no ServingGroup serves",
		advice: ways{`in rolloutStrategy.rollingUpdateConfiguration, ` + surge: `limits: {maxSurge: 1, maxUnavailable: 0}`, moreReplicas: `spec.replicas: 2, limits.maxUnavailable: 1`},
	},
	{
		rule: "rollout-downtime", given: given(modelServing, `spec.replicas: 1, limits: {maxSurge: 1, maxUnavailable: 100%}`), harm: rolloutStopsAll, because: "no ServingGroup serves",
		advice: ways{surge: `limits: {maxSurge: 1, maxUnavailable: 0}`, moreReplicas: `spec.replicas: 2, limits.maxUnavailable: 1`},
	},
	{
		rule: "rollout-downtime", given: given(modelServing, twoRoles, byRoles, `spec.replicas: 1, role.replicas: 1, role2.replicas: 1`), harm: rolloutStopsAll, because: "no ServingGroup serves",
		advice: ways{
			`in this role, ` + surge: `role.maxSurge: 1, role.maxUnavailable: 0, role2.maxSurge: 1, role2.maxUnavailable: 0`,
			moreReplicas:             `role.replicas: 2, role.maxUnavailable: 1, role2.replicas: 2, role2.maxUnavailable: 1`,
		},
	},
	{
		rule: "rollout-downtime", given: given(vllmService, `spec.replicas: 1, spec.strategy.rollingUpdate.maxSurge: 1`), harm: rolloutStopsAll, because: "no Pod serves",
		advice: ways{`in strategy.rollingUpdate, ` + surge: `spec.strategy.rollingUpdate.maxUnavailable: 0`, moreReplicas: `spec.replicas: 2, spec.strategy.rollingUpdate.maxUnavailable: 1`},
	},
	{
		rule: "rollout-type", given: given(modelServing, `rollout.type: Recreate`), harm: doesNotRun, because: "rolloutStrategy.type",
		advice: ways{`use one of them`: byRoles, `remove it`: `rollout.type: null`},
	},
	{
		rule: "int-or-percent", given: given(modelServing, `limits.maxSurge: "2"`), harm: doesNotRun, because: "maxSurge",
		advice: ways{`use 2 without quotes`: `limits.maxSurge: 2`, `or "2%"`: `limits.maxSurge: 2%`},
	},
	{
		rule: "percent-above-100", given: given(vllmService, `spec.strategy.rollingUpdate.maxUnavailable: 200%`), harm: doesNotRun, because: "100%",
		advice: ways{`use 100% or less`: `spec.strategy.rollingUpdate.maxUnavailable: 50%`},
	},
	{
		rule: "rollout-budget", given: given(modelServing, `limits: {maxUnavailable: 0, maxSurge: 0}`), harm: rolloutExceedsBudget, because: "1 ServingGroups are unavailable",
		advice: ways{`increase this field`: `limits.maxUnavailable: 1`, `or maxSurge to 1`: `limits.maxSurge: 1`},
	},
	{
		rule: "recovery-undoes-rollout", given: given(modelServing, twoRoles, byRoles, `spec.recoveryPolicy: ServingGroupRecreate`), harm: recoveryRecreatesKeptPods, because: "prefill",
		advice: ways{`use RoleRecreate`: `spec.recoveryPolicy: RoleRecreate`, `set spec.rolloutStrategy.type to ServingGroupRollingUpdate`: `rollout.type: ServingGroupRollingUpdate`},
	},
	{
		rule: "group-configuration", given: given(modelServing, byRoles, `role.replicas: 2, limits.partition: 1`), harm: partitionIsIgnored, because: "all Pods",
		advice: ways{`move it to the roles`: `limits.partition: null, role.partition: 1`, `use ServingGroupRollingUpdate`: `rollout.type: ServingGroupRollingUpdate`},
	},
	{
		rule: "group-configuration", given: given(modelServing, byRoles, `limits.maxUnavailable: 0`), harm: rolloutExceedsBudget, because: "1 ServingGroups are unavailable",
		advice: ways{`remove it, and set maxSurge: 1 and maxUnavailable: 0 on the roles`: `limits.maxUnavailable: null, role.maxSurge: 1, role.maxUnavailable: 0`},
	},
	{
		rule: "role-configuration", given: given(modelServing, `role.replicas: 2, role.partition: 1`), harm: partitionIsIgnored, because: "all Pods",
		advice: ways{`set spec.rolloutStrategy.type to RoleRollingUpdate`: byRoles, `move it to rollingUpdateConfiguration`: `role.partition: null, limits.partition: 1`},
	},
	{
		rule: "no-effect", given: given(modelServing, `rollout.progressDeadlineSeconds: 100`), harm: stallIsNotReported(5 * time.Minute), because: "RollingUpdate",
		advice: ways{
			`set updateMethod to InPlace`:                      `rollout.updateMethod: InPlace`,
			`move it to spec.template.progressDeadlineSeconds`: `rollout.progressDeadlineSeconds: null, spec.template.progressDeadlineSeconds: 100`,
		},
	},
	{
		rule: "coordination", given: given(modelServing, twoRoles, coordinated, `rollout.roleCoordination.maxSkew: 10`), harm: callsOtherVersion, because: "a new prefill",
		advice: ways{`use a percentage from 1% to 100%`: `rollout.roleCoordination.maxSkew: 100%`},
	},
	{
		rule: "role-configuration", given: given(modelServing, twoRoles, coordinated, `rollout.type: null`), harm: callsOtherVersion, because: "a new prefill",
		advice: ways{`set spec.rolloutStrategy.type to RoleRollingUpdate`: byRoles},
	},
	{
		rule: "coordination-role", given: given(modelServing, twoRoles, coordinated, `rollout.roleCoordination.dependencies.0.dependsOn: [decoder]`), harm: callsOtherVersion, because: "a new prefill",
		advice: ways{`did you mean "decode"?`: `rollout.roleCoordination.dependencies.0.dependsOn: [decode]`},
	},
	{
		rule: "coordination-one-replica", given: given(modelServing, twoRoles, coordinated, `role2.replicas: 1`), harm: callsOtherVersion, because: "an old prefill",
		advice: ways{`set the role's maxSurge to 1`: `role2.maxSurge: 1`, `use more replicas`: `role2.replicas: 2`},
	},
}

// The warning comes if, and only if, the forecast has a time without a server.
func TestDowntimeWarningAgreesWithTheForecast(t *testing.T) {
	var settings []string
	for _, replicas := range []int{1, 2} {
		for _, unavailable := range []string{"null", "0", "2", "50%", "100%"} {
			for _, surge := range []string{"null", "1", "10%"} {
				limits := func(at string) string {
					return fmt.Sprintf("%[1]s.maxUnavailable: %[2]s, %[1]s.maxSurge: %[3]s", at, unavailable, surge)
				}
				ofGroups := fmt.Sprintf("spec.replicas: %d, %s", replicas, limits("limits"))
				ofRole := fmt.Sprintf("%s, role.replicas: %d, %s", byRoles, replicas, limits("role"))
				settings = append(settings, ofGroups, ofGroups+", limits.partition: 1", ofGroups+", rollout.updateMethod: InPlace",
					ofRole+", spec.replicas: 1", ofRole+", spec.replicas: 1, role.partition: 50%", ofRole+", spec.replicas: 1, rollout.updateMethod: InPlace",
					ofRole+", spec.replicas: 2", ofRole+", spec.replicas: 2, limits.maxUnavailable: 100%")
			}
		}
	}
	for _, edit := range settings {
		w := newWorld(t, modelServing, edit)
		said := w.admit()
		if harm, warning := rolloutStopsAll(w), said.messageOf("rollout-downtime"); (harm != nil) != (warning != "") && said.messageOf("rollout-budget") == "" {
			t.Errorf("with %s, the forecast says %v, and admission %q", edit, harm, warning)
		}
	}
}
