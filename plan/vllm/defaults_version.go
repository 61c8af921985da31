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

// defaultsVersion selects Gangway's defaults for the Pod template. A Deployment keeps its version until the user
// changes the template, so that an upgrade restarts no Pod.
//
// To add or change a default, add two versions, one of which waits for open requests, and apply the default only from
// the first on. The template of a released version never changes.
type defaultsVersion int32

const (
	// defaultsInitial are those of Gangway 0.1.0.
	defaultsInitial defaultsVersion = iota
	// defaultsDrain lets open requests finish when a Pod terminates.
	defaultsDrain
	// defaultsStart adds shared memory and writable directories, and avoids the deprecated --model.
	defaultsStart
	// defaultsExitLog puts the end of the log of a failed container into the status of its Pod.
	defaultsExitLog
	// defaultsOpenRequests delays SIGTERM while vLLM has open requests. Only some models get it; see newestDefaults.
	defaultsOpenRequests
	// defaultsEngine is defaultsExitLog with the report of cached tokens, and with time for data-parallel ranks to start.
	// With weights, each node has its own compile caches, and adapters can name the model as the hub does.
	defaultsEngine
	// defaultsEngineOpenRequests is defaultsEngine with the delay of defaultsOpenRequests.
	defaultsEngineOpenRequests
	// defaultsNoShell is defaultsEngine with init containers that need no shell, and with all of the engine's access to the
	// hub for the download.
	defaultsNoShell
	// defaultsNoShellOpenRequests is defaultsNoShell with the delay of defaultsOpenRequests.
	defaultsNoShellOpenRequests
	// defaultsNoSubPath is defaultsNoShell without subPath mounts of the weights' hostPath, which do not work on Talos.
	// It also starts faster: the startup probe runs every second, and the caches include bytecode and FlashInfer's kernels.
	defaultsNoSubPath
	// defaultsNoSubPathOpenRequests is defaultsNoSubPath with the delay of defaultsOpenRequests.
	defaultsNoSubPathOpenRequests

	// latestDefaults is the latest version that all models get.
	latestDefaults = defaultsNoSubPath
)

func (v defaultsVersion) waitsForOpenRequests() bool {
	return v == defaultsOpenRequests || v == defaultsEngineOpenRequests || v == defaultsNoShellOpenRequests || v >= defaultsNoSubPathOpenRequests
}

// includes reports whether a version has all defaults of another one.
func (v defaultsVersion) includes(other defaultsVersion) bool {
	return v >= other && (v.waitsForOpenRequests() || !other.waitsForOpenRequests())
}

// annotationDefaults repeats the version on the Deployment, because a status can be lost.
const annotationDefaults = "gangway.dev/pod-defaults"

// annotationLeftDefaults has the status.podDefaults that an edit has left behind, as VERSION/HASH. If the user takes that edit
// back, the Deployment returns to the very template that it had, and so its old Pods stay.
const annotationLeftDefaults = "gangway.dev/left-pod-defaults"

// recordLeftDefaults sets that annotation if the Deployment gets a later version than the recorded one.
func recordLeftDefaults(d *appsv1.Deployment, recorded v1alpha1.PodDefaultsStatus, version defaultsVersion) {
	if recorded.TemplateHash != "" && version > defaultsVersion(recorded.Version) {
		metav1.SetMetaDataAnnotation(&d.ObjectMeta, annotationLeftDefaults, itoa(recorded.Version)+"/"+recorded.TemplateHash)
	}
}

// returnsToLeftDefaults reports whether the spec is that of annotationLeftDefaults, and returns its version.
func returnsToLeftDefaults(d *appsv1.Deployment, v *v1alpha1.VLLMService) (defaultsVersion, bool) {
	number, hash, _ := strings.Cut(d.Annotations[annotationLeftDefaults], "/")
	version, err := strconv.ParseInt(number, 10, 32)
	return defaultsVersion(version), err == nil && hash == templateHash(v, defaultsVersion(version))
}

// newestDefaults returns the version for a new template. Another Gateway may send new requests to a terminating Pod, whose wait
// for them would then never end, so that wait is only for Gangway's own. A model that leaves that Gateway keeps
// the wait, so that no Pod restarts.
func newestDefaults(s Snapshot) defaultsVersion {
	isBehindOwnGateway := s.Route.ControllerName == names.GatewayController || podreport.Read(s.Route.HTTPRoute, s.VLLMService.UID) != nil
	waitsAlready := defaultsVersion(s.VLLMService.Status.PodDefaults.Version).waitsForOpenRequests() || annotatedDefaults(s.Deployment).waitsForOpenRequests()
	// The objects of one kubectl apply arrive in any order. A needless wait does less harm than a cut stream.
	precedesGateway := s.Deployment == nil && s.Route.Installed && s.Route.Ref != nil && s.Route.Gateway == nil
	if isBehindOwnGateway || precedesGateway || waitsAlready {
		return defaultsNoSubPathOpenRequests
	}
	return latestDefaults
}

// annotatedDefaults returns the version in the annotation of a Deployment, which can be nil.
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

// defaultsFor returns the version for an existing Deployment.
func defaultsFor(s Snapshot) defaultsVersion {
	v, d, newest := s.VLLMService, s.Deployment, newestDefaults(s)
	recorded := v.Status.PodDefaults
	version := min(defaultsVersion(recorded.Version), newest)
	// Later versions can have the same template, and an upgrade by itself should not change the record.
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
	if left, returns := returnsToLeftDefaults(d, v); returns {
		return left
	}
	// The template differs because of the user, an admission policy or another client. Only the user changes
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
		panic(err) // All values were decoded from JSON.
	}
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:8])
}

// podDefaultsStatus returns what defaultsFor needs in the next pass.
func podDefaultsStatus(s Snapshot) v1alpha1.PodDefaultsStatus {
	if !s.ownsDeployment() {
		// An old Deployment may still appear: from a backup, or when it gets its label or owner back.
		return s.VLLMService.Status.PodDefaults
	}
	if s.awaitsWeights() {
		return s.VLLMService.Status.PodDefaults // The template is still that of an earlier spec.
	}
	version := defaultsFor(s)
	status := v1alpha1.PodDefaultsStatus{Version: int32(version), TemplateHash: templateHashForQueue(s, version)}
	if version < newestDefaults(s) && status.TemplateHash == "" {
		status.TemplateHash = templateHash(s.VLLMService, version)
	}
	return status
}
