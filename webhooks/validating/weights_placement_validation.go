package validating

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

var (
	ruleWeightsPlace = newRule(Rule{
		ID: "weights-place", Effect: Rejects, Field: "spec.weights.hostPath",
		Requirement: "the files can be stored on a claim or on the nodes, but not both",
		Example:     "claimName: models with hostPath: /mnt/models",
		Fix:         "remove claimName or hostPath",
	})
	ruleWeightsHostPath = newRule(Rule{
		ID: "weights-host-path", Effect: Rejects, Field: "spec.weights.hostPath",
		Requirement: `must be the absolute path of a dedicated model directory, without ".." or ":"`,
		Example:     "hostPath: /mnt/../etc, or /var",
		Fix:         "use a path such as /var/lib/models or /var/lib/gangway",
	})
	warnWeightsPodSecurity = newRule(Rule{
		ID: "weights-pod-security", Effect: Warns, Field: "spec.weights.hostPath",
		Requirement: "the namespace's Pod Security Standard forbids hostPath volumes, so Pods with these weights cannot be created",
		Example:     "hostPath in a namespace that enforces baseline or restricted",
		Fix:         "remove hostPath, use claimName instead, or label the namespace with pod-security.kubernetes.io/enforce=privileged",
	})
)

var (
	// systemParents are directories that contain system directories, and so cannot be a weights.hostPath. A Pod mounts
	// the subdirectory that is named after its namespace, and a namespace can be named "etc" or "kubelet".
	systemParents = []string{"/", "/dev", "/home", "/opt", "/root", "/run", "/usr", "/usr/local", "/var", "/var/lib", "/var/lib/kubelet", "/var/log", "/var/run"}
	systemTrees   = []string{"/bin", "/boot", "/etc", "/lib", "/proc", "/sbin", "/sys", "/usr/bin", "/usr/lib", "/usr/sbin", "/var/lib/kubelet/pods"}

	notInHostPath = regexp.MustCompile(`[\p{C}:\\]|/\.\.(/|$)|^[^/]|\s$`)
)

// validateWeightsLocation validates claimName and hostPath, which determine where the weights are stored.
func validateWeightsLocation(w *workloadv1alpha1.WeightsSpec) (errs field.ErrorList) {
	if w.ClaimName != "" && !isObjectName(w.ClaimName) {
		errs = append(errs, ruleClaimName.invalid(weightsPath.Child("claimName"), withoutCredentials(w.ClaimName), "%s", ruleClaimName.Fix))
	}
	at, shown := weightsPath.Child("hostPath"), withoutCredentials(w.HostPath)
	switch {
	case w.HostPath == "":
	case w.ClaimName != "":
		errs = append(errs, ruleWeightsPlace.invalid(at, shown, "%s", ruleWeightsPlace.Fix))
	case notInHostPath.MatchString(w.HostPath) || isSystemFolder(w.HostPath):
		errs = append(errs, ruleWeightsHostPath.invalid(at, shown, "%s", ruleWeightsHostPath.Fix))
	}
	return errs
}

func isSystemFolder(folder string) bool {
	hasFolder := func(tree string) bool { return isBelow(tree, folder) }
	return slices.Contains(systemParents, path.Clean(folder)) || slices.ContainsFunc(systemTrees, hasFolder)
}

// podSecurityWarnings points to weights.hostPath if Pod Security rejects a Pod, because the API server's message only
// mentions a volume that the user never wrote. It relies on the dry run rather than the namespace's label, because a
// cluster can have a default level and exemptions.
func podSecurityWarnings(w *workloadv1alpha1.WeightsSpec, results []PodTemplateResult) []Warning {
	forbidsVolume := func(r PodTemplateResult) bool {
		return strings.Contains(r.Rejection, "violates PodSecurity") && strings.Contains(r.Rejection, strconv.Quote(weightsmount.ClaimVolume)) &&
			strings.Contains(r.Rejection, "hostPath")
	}
	if w.HostPath == "" || !slices.ContainsFunc(results, forbidsVolume) {
		return nil
	}
	return []Warning{warnWeightsPodSecurity.warn(weightsPath.Child("hostPath"), "%s", warnWeightsPodSecurity.Fix)}
}
