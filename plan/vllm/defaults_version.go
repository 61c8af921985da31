package vllm

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

// defaultsVersion selects a version of Gangway's defaults for the Pod template. A Deployment keeps its version until
// the user changes the template, so that an upgrade does not restart Pods.
//
// To add or change a default, add a pair of versions, like defaultsEngine and defaultsEngineOpenRequests. The second of
// the pair also delays SIGTERM while vLLM has open requests. Apply the new default only in that pair and in later
// versions. The template of a released version must never change.
type defaultsVersion int32

const (
	// defaultsInitial is the set of defaults in Gangway 0.1.0.
	defaultsInitial defaultsVersion = iota
	// defaultsDrain lets open requests finish when a Pod terminates, through vLLM's shutdown timeout or, if vLLM may
	// not support that, a longer sleep before SIGTERM.
	defaultsDrain
	// defaultsStart adds shared memory and writable directories, and avoids the deprecated --model flag.
	defaultsStart
	// defaultsExitLog puts the end of a failed container's log into the Pod's status.
	defaultsExitLog
	// defaultsOpenRequests delays SIGTERM while vLLM has open requests. Only some models get this delay; see
	// newestDefaults.
	defaultsOpenRequests
	// defaultsEngine builds on defaultsExitLog. It makes vLLM report cached tokens, and gives data-parallel ranks time
	// to start. With spec.weights, each node gets its own compile caches, and LoRA adapters can refer to the model by
	// its Hugging Face Hub name.
	defaultsEngine
	// defaultsEngineOpenRequests is defaultsEngine plus a delay of SIGTERM while vLLM has open requests.
	defaultsEngineOpenRequests
	// defaultsNoShell builds on defaultsEngine. Its init containers do not need a shell, and the download gets all of
	// the engine's settings for accessing the Hugging Face Hub.
	defaultsNoShell
	// defaultsNoShellOpenRequests is defaultsNoShell plus a delay of SIGTERM while vLLM has open requests.
	defaultsNoShellOpenRequests
	// defaultsNoSubPath builds on defaultsNoShell. It avoids subPath mounts of the weights' hostPath, which do not work
	// on Talos. It also starts faster: the startup probe runs every second, and the caches include bytecode and
	// FlashInfer's kernels.
	defaultsNoSubPath
	// defaultsNoSubPathOpenRequests is defaultsNoSubPath plus a delay of SIGTERM while vLLM has open requests.
	defaultsNoSubPathOpenRequests

	// latestDefaults is the latest version that suits every model, whichever Gateway it uses.
	latestDefaults = defaultsNoSubPath
)

func (v defaultsVersion) waitsForOpenRequests() bool {
	return v == defaultsOpenRequests || v == defaultsEngineOpenRequests || v == defaultsNoShellOpenRequests || v >= defaultsNoSubPathOpenRequests
}

// includes reports whether version v contains all the defaults of version other.
func (v defaultsVersion) includes(other defaultsVersion) bool {
	return v >= other && (v.waitsForOpenRequests() || !other.waitsForOpenRequests())
}

// annotationDefaults records the defaults version on the Deployment as well as in the status, because a status can be
// lost.
const annotationDefaults = "gangway.dev/pod-defaults"

// annotationPreviousDefaults records, as VERSION/HASH, the status.podDefaults from before an edit that moved the
// Deployment to newer defaults. If the user reverts that edit, the Deployment returns to exactly its previous template,
// so its old Pods stay.
const annotationPreviousDefaults = "gangway.dev/left-pod-defaults"

// recordPreviousDefaults sets annotationPreviousDefaults if the Deployment gets a later defaults version than the
// status has recorded.
func recordPreviousDefaults(d *appsv1.Deployment, recorded v1alpha1.PodDefaultsStatus, version defaultsVersion) {
	if recorded.TemplateHash != "" && version > defaultsVersion(recorded.Version) {
		metav1.SetMetaDataAnnotation(&d.ObjectMeta, annotationPreviousDefaults, itoa(recorded.Version)+"/"+recorded.TemplateHash)
	}
}

// returnsToPreviousDefaults reports whether the spec has been reverted to the template that annotationPreviousDefaults
// records, and returns that template's defaults version.
func returnsToPreviousDefaults(d *appsv1.Deployment, v *v1alpha1.VLLMService) (defaultsVersion, bool) {
	number, hash, _ := strings.Cut(d.Annotations[annotationPreviousDefaults], "/")
	version, err := strconv.ParseInt(number, 10, 32)
	return defaultsVersion(version), err == nil && hash == templateHash(v, defaultsVersion(version))
}

// newestDefaults returns the defaults version for a new template. The version in which a terminating Pod waits for its
// open requests is meant only for Gangway's own Gateway. Another Gateway may keep sending requests to a terminating
// Pod, and the wait would then never end. A model that leaves Gangway's Gateway keeps the wait, so that its Pods do not
// restart.
func newestDefaults(s Snapshot) defaultsVersion {
	isBehindOwnGateway := s.Route.ControllerName == names.GatewayController || podreport.Read(s.Route.HTTPRoute, s.VLLMService.UID) != nil
	waitsAlready := defaultsVersion(s.VLLMService.Status.PodDefaults.Version).waitsForOpenRequests() || annotatedDefaults(s.Deployment).waitsForOpenRequests()
	// The objects of one kubectl apply arrive in any order, so the Gateway may still appear. An unnecessary wait does
	// less harm than an interrupted stream.
	precedesGateway := s.Deployment == nil && s.Route.Installed && s.Route.Ref != nil && s.Route.Gateway == nil
	if isBehindOwnGateway || precedesGateway || waitsAlready {
		return defaultsNoSubPathOpenRequests
	}
	return latestDefaults
}

// annotatedDefaults returns the defaults version in a Deployment's annotation. It returns defaultsInitial if d is nil
// or has no valid annotation.
func annotatedDefaults(d *appsv1.Deployment) defaultsVersion {
	if d == nil {
		return defaultsInitial
	}
	version, err := strconv.ParseInt(d.Annotations[annotationDefaults], 10, 32)
	if err != nil {
		return defaultsInitial
	}
	return defaultsVersion(version)
}

// defaultsFor returns the defaults version to use for an existing Deployment. The Deployment keeps its version unless
// the user has edited the template.
func defaultsFor(s Snapshot) defaultsVersion {
	v, d, newest := s.VLLMService, s.Deployment, newestDefaults(s)
	recorded := v.Status.PodDefaults
	version := min(defaultsVersion(recorded.Version), newest)
	// Check the recorded version first. Later versions can produce the same template, and a Gangway upgrade alone
	// should not change the recorded version.
	if version > defaultsInitial && hasTemplate(d, v, version) {
		return version
	}
	for candidate := newest; candidate >= max(version, defaultsInitial); candidate-- {
		if newest.includes(candidate) && candidate.includes(version) && hasTemplate(d, v, candidate) {
			return candidate
		}
	}
	if template, reverted := revertedTemplate(s); template != nil {
		return reverted
	}
	if previous, returns := returnsToPreviousDefaults(d, v); returns {
		return previous
	}
	// The template differs because of the user, an admission policy or another client. Only an edit by the user changes
	// the hash.
	if recorded.TemplateHash != "" && recorded.TemplateHash != templateHash(v, version) {
		if reverted, isRevert := revertedDefaults(s); isRevert {
			return reverted
		}
		return newest
	}
	return min(max(version, annotatedDefaults(d)), newest)
}

func hasTemplate(d *appsv1.Deployment, v *v1alpha1.VLLMService, version defaultsVersion) bool {
	return equality.Semantic.DeepEqual(d.Spec.Template.Labels, podLabels(v)) &&
		equality.Semantic.DeepEqual(d.Spec.Template.Annotations, podAnnotations(d, v)) &&
		equalPods(d.Spec.Template.Spec, podSpec(v, version))
}

func templateHash(v *v1alpha1.VLLMService, version defaultsVersion) string {
	parts := []any{podLabels(v), initcontainer.WithoutScript(podSpec(v, version))}
	if len(v.Spec.PodAnnotations) > 0 {
		parts = append(parts, v.Spec.PodAnnotations)
	}
	data, err := json.Marshal(parts)
	if err != nil {
		panic(err) // Encoding cannot fail, because all values were decoded from JSON.
	}
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:8])
}

// podDefaultsStatus returns the new status.podDefaults, which defaultsFor needs in the next reconciliation.
func podDefaultsStatus(s Snapshot) v1alpha1.PodDefaultsStatus {
	if !s.ownsDeployment() {
		// Keep the record, because an old Deployment may still appear: from a backup, or when it gets its label or
		// owner back.
		return s.VLLMService.Status.PodDefaults
	}
	if s.awaitsWeights() {
		return s.VLLMService.Status.PodDefaults // The template still belongs to an earlier spec.
	}
	version := defaultsFor(s)
	status := v1alpha1.PodDefaultsStatus{Version: int32(version), TemplateHash: templateHashForQueue(s, version)}
	if version < newestDefaults(s) && status.TemplateHash == "" {
		status.TemplateHash = templateHash(s.VLLMService, version)
	}
	return status
}
