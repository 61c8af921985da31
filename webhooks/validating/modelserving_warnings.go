package validating

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/plan/names"
)

var (
	warnVolcano = newRule(Rule{
		ID: "volcano-not-installed", Effect: Warns, Field: "spec.schedulerName",
		Requirement: "Volcano is not installed, so the Pods stay Pending",
		Example:     "schedulerName: volcano on a cluster without Volcano",
		Fix:         "install Volcano, or specify another scheduler",
	})
	warnSchedulerEmpty = newRule(Rule{
		ID: "scheduler-empty", Effect: Warns, Field: "spec.schedulerName",
		Requirement: "the default Kubernetes scheduler places Pods individually, without gang scheduling",
		Example:     `schedulerName: ""`,
		Fix:         "remove the field to schedule each ServingGroup as a gang with Volcano",
	})
	warnGangOmits = newRule(Rule{
		ID: "gang-omits-role", Effect: Warns, Field: "spec.template.gangPolicy.minRoleReplicas",
		Requirement: "the gang does not require roles that minRoleReplicas omits",
		Example:     "minRoleReplicas: {prefill: 2} with a decode role",
		Fix:         "add each role that a group requires to serve",
	})
	warnGangEmpty = newRule(Rule{
		ID: "gang-empty", Effect: Warns, Field: "spec.template.gangPolicy.minRoleReplicas",
		Requirement: "the gang does not require any Pods, so they are scheduled individually",
		Example:     "minRoleReplicas: {prefill: 0, decode: 0}",
		Fix:         "require at least one replica, or remove minRoleReplicas to require all",
	})
	warnReservedEnv = newRule(Rule{
		ID: "reserved-env", Effect: Warns, Field: "spec.template.roles[].*Template.spec.containers[].env[].name",
		Requirement: "Gangway sets this variable in every container and overwrites its value",
		Example:     "env: [{name: GROUP_SIZE, value: \"4\"}]",
		Fix:         "remove it",
	})
)

func modelServingWarnings(written *workloadv1alpha1.ModelServing, s ClusterState) []Warning {
	ms := engineplugin.Expand(written)
	spec := field.NewPath("spec")
	var warnings []Warning
	if ms.Spec.SchedulerName == names.SchedulerVolcano && s.Volcano == Absent {
		warnings = append(warnings, warnVolcano.warn(spec.Child("schedulerName"),
			"install Volcano, or specify another scheduler"))
	}
	if ms.Spec.SchedulerName == "" && !usesKueue(ms, s) {
		warnings = append(warnings, warnSchedulerEmpty.warn(spec.Child("schedulerName"),
			"remove the field to schedule each ServingGroup as a gang with Volcano"))
	}
	warnings = append(warnings, schedulerNameWarnings(ms.Spec.SchedulerName, spec)...)
	warnings = append(warnings, modelServingSchedulerWarnings(s)...)
	if !usesKueue(ms, s) { // Kueue admits one replica of each role with the group, unless the role is explicitly optional.
		warnings = append(warnings, gangWarnings(ms, spec.Child("template", "gangPolicy", "minRoleReplicas"))...)
	}
	warnings = append(warnings, modelServingWeightsWarnings(ms, s)...)
	warnings = append(warnings, serviceLinkWarnings(ms)...)
	warnings = append(warnings, downtimeWarnings(ms, spec)...)
	warnings = append(warnings, evictionWarnings(ms)...)
	warnings = append(warnings, pluginWarnings(written, spec.Child("plugins"))...)
	warnings = append(warnings, engineWarnings(written)...)
	warnings = append(warnings, idleRoleWarnings(ms, written, s)...)
	servers := modelServingServers(written)
	warnings = slices.Concat(warnings, serverWarnings(servers...), layoutWarnings(s, servers...), claimUseWarnings(s, servers...))
	warnings = append(warnings, vgpuWarnings(ms, s, servers...)...)
	warnings = append(warnings, rolloutWarnings(ms, spec)...)
	for i := range ms.Spec.Template.Roles {
		role, at := &ms.Spec.Template.Roles[i], spec.Child("template", "roles").Index(i)
		warnings = append(warnings, templateWarnings(ms, role, &role.EntryTemplate, at.Child("entryTemplate"))...)
		if role.WorkerReplicas > 0 && role.WorkerTemplate != nil {
			warnings = append(warnings, templateWarnings(ms, role, role.WorkerTemplate, at.Child("workerTemplate"))...)
		}
		warnings = append(warnings, reservedEnvWarnings(&role.EntryTemplate, at.Child("entryTemplate"))...)
		warnings = append(warnings, reservedEnvWarnings(role.WorkerTemplate, at.Child("workerTemplate"))...)
		warnings = append(warnings, restartWarnings(&role.EntryTemplate, at.Child("entryTemplate"))...)
		warnings = append(warnings, restartWarnings(role.WorkerTemplate, at.Child("workerTemplate"))...)
	}
	return warnings
}

func gangWarnings(ms *workloadv1alpha1.ModelServing, path *field.Path) []Warning {
	gang := ms.Spec.Template.GangPolicy
	if gang == nil || len(gang.MinRoleReplicas) == 0 {
		return nil
	}
	allZero := !slices.ContainsFunc(slices.Collect(maps.Values(gang.MinRoleReplicas)), func(n int32) bool { return n != 0 })
	if allZero {
		return []Warning{warnGangEmpty.warn(path, "require at least one replica, or remove minRoleReplicas to require all")}
	}
	var omitted []string
	for _, role := range roleNames(ms) {
		if _, named := gang.MinRoleReplicas[role]; !named {
			omitted = append(omitted, role)
		}
	}
	if len(omitted) == 0 {
		return nil
	}
	return []Warning{warnGangOmits.warn(path, "add %s if a group needs it to serve requests", quotedList(omitted))}
}

func reservedEnvWarnings(template *workloadv1alpha1.PodTemplateSpec, path *field.Path) []Warning {
	if template == nil {
		return nil
	}
	var warnings []Warning
	for _, list := range []struct {
		field      string
		containers []corev1.Container
	}{
		{"initContainers", template.Spec.InitContainers}, {"containers", template.Spec.Containers},
	} {
		for i := range list.containers {
			for j, env := range list.containers[i].Env {
				if len(warnings) >= maxErrors {
					return warnings
				}
				if slices.Contains(names.ReservedEnv(), env.Name) {
					at := path.Child("spec", list.field).Index(i).Child("env").Index(j).Child("name")
					warnings = append(warnings, warnReservedEnv.warn(at, "remove %s", env.Name))
				}
			}
		}
	}
	return warnings
}
