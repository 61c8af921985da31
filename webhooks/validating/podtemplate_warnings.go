package validating

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// These rules only warn, because Pods can run with these values, and Kthena's implementation of ModelServing accepts
// them too.
var (
	warnPodRestartPolicy = newRule(Rule{
		ID: "pod-restart-policy", Effect: Warns, Field: "*Template.spec[.containers[]].restartPolicy",
		Requirement: "unless the policy is Always, an exited container might stay down until all containers exit, and in-place updates are not possible",
		Example:     "restartPolicy: Never",
		Fix:         "remove it; spec.recoveryPolicy defines what happens after a failure",
	})
	warnPodReservedLabel = newRule(Rule{
		ID: "pod-reserved-label", Effect: Warns, Field: "*Template.metadata.labels[]",
		Requirement: "Gangway overwrites this label",
		Example:     "labels: {modelserving.volcano.sh/role: x}",
		Fix:         "remove it, or use another key",
	})
	warnPodReservedAnnotation = newRule(Rule{
		ID: "pod-reserved-annotation", Effect: Warns, Field: "*Template.metadata.annotations[]",
		Requirement: "Gangway overwrites this annotation to assign the Pod to its gang",
		Example:     "annotations: {scheduling.k8s.io/group-name: x}",
		Fix:         "remove it",
	})
	warnPodScheduler = newRule(Rule{
		ID: "pod-scheduler", Effect: Warns, Field: "*Template.spec.schedulerName",
		Requirement: "spec.schedulerName overrides this field in all Pods",
		Example:     "schedulerName: default-scheduler in a template",
		Fix:         "remove it from the template, or change spec.schedulerName",
	})
	warnPodHostname = newRule(Rule{
		ID: "pod-hostname", Effect: Warns, Field: "*Template.spec.{hostname,subdomain,hostnameOverride}",
		Requirement: "all Pods from this template share this name, unless the headless-service plugin overrides hostname and subdomain",
		Example:     "hostname: server",
		Fix:         "remove it; to give each Pod a DNS name, use that plugin and give the role a workerTemplate",
	})
	warnPodDNS = newRule(Rule{
		ID: "pod-dns-policy", Effect: Warns, Field: "*Template.spec.dnsPolicy",
		Requirement: "with hostNetwork and this DNS policy, ENTRY_ADDRESS does not resolve, so the workers wait forever",
		Example:     "hostNetwork: true with workerReplicas: 1 and no engine plugin",
		Fix:         "set it to ClusterFirstWithHostNet",
	})
	warnPodMountPath = newRule(Rule{
		ID: "pod-mount-path", Effect: Warns, Field: "*Template.spec.containers[].volumeMounts[].mountPath",
		Requirement: "some container runtimes do not support ':' in a path",
		Example:     "mountPath: /a:b",
		Fix:         "use another path",
	})
	warnPodTopologyKey = newRule(Rule{
		ID: "pod-topology-key", Effect: Warns, Field: "[*Template.]spec.topologySpreadConstraints[].topologyKey",
		Requirement: "this is not a valid node label key",
		Example:     "topologyKey: a zone",
		Fix:         "use a key such as topology.kubernetes.io/zone",
	})
)

func templateWarnings(ms *workloadv1alpha1.ModelServing, role *workloadv1alpha1.Role, t *workloadv1alpha1.PodTemplateSpec, path *field.Path) []Warning {
	var warnings []Warning
	warnIf := func(broken bool, rule *Rule, at *field.Path) {
		if broken && len(warnings) < maxErrors {
			warnings = append(warnings, rule.warn(at, "%s", rule.Fix))
		}
	}
	if m, at := t.Metadata, path.Child("metadata"); m != nil {
		for _, key := range names.ReservedLabels() {
			_, set := m.Labels[key]
			warnIf(set, warnPodReservedLabel, at.Child("labels").Key(key))
		}
		for _, key := range names.ReservedAnnotations() {
			_, set := m.Annotations[key]
			warnIf(set, warnPodReservedAnnotation, at.Child("annotations").Key(key))
		}
	}
	spec, at := &t.Spec, path.Child("spec")
	warnIf(spec.SchedulerName != "" && spec.SchedulerName != ms.Spec.SchedulerName, warnPodScheduler, at.Child("schedulerName"))
	warnIf(spec.Hostname != "", warnPodHostname, at.Child("hostname"))
	warnIf(spec.HostnameOverride != nil, warnPodHostname, at.Child("hostnameOverride"))
	if spec.Subdomain != "" {
		_, replaced := children.HeadlessServices(ms, revision.Template{Plugins: plugins.Effective(ms.Spec.Plugins)}, role.Name)
		warnIf(replaced, warnPodHostname, at.Child("subdomain"))
	}
	warnIf(spec.RestartPolicy != "" && spec.RestartPolicy != corev1.RestartPolicyAlways, warnPodRestartPolicy, at.Child("restartPolicy"))
	mayKnowTheCluster := !spec.HostNetwork || spec.DNSPolicy == corev1.DNSClusterFirstWithHostNet || spec.DNSPolicy == corev1.DNSNone
	warnIf(role.WorkerReplicas > 0 && !mayKnowTheCluster, warnPodDNS, at.Child("dnsPolicy"))
	checkMounts := func(c *corev1.Container, at *field.Path) {
		if i := slices.IndexFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return strings.Contains(m.MountPath, ":") }); i >= 0 {
			warnIf(true, warnPodMountPath, at.Child("volumeMounts").Index(i).Child("mountPath"))
		}
	}
	for i := range spec.InitContainers {
		checkMounts(&spec.InitContainers[i], at.Child("initContainers").Index(i))
	}
	for i := range spec.Containers {
		c, at := &spec.Containers[i], at.Child("containers").Index(i)
		checkMounts(c, at)
		warnIf(c.RestartPolicy != nil && *c.RestartPolicy != corev1.ContainerRestartPolicyAlways, warnPodRestartPolicy, at.Child("restartPolicy"))
	}
	return slices.Concat(warnings,
		topologyKeyWarnings(spec.TopologySpreadConstraints, at),
		containerCommandLineWarnings(spec.InitContainers, at.Child("initContainers")),
		containerCommandLineWarnings(spec.Containers, at.Child("containers")))
}

func topologyKeyWarnings(constraints []corev1.TopologySpreadConstraint, spec *field.Path) []Warning {
	var warnings []Warning
	for i, c := range constraints {
		isInvalid := c.TopologyKey != "" && len(validation.IsQualifiedName(c.TopologyKey)) > 0
		if isInvalid && len(warnings) < maxErrors {
			at := spec.Child("topologySpreadConstraints").Index(i).Child("topologyKey")
			warnings = append(warnings, warnPodTopologyKey.warn(at, "%s", warnPodTopologyKey.Fix))
		}
	}
	return warnings
}
