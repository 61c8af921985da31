package weights

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/names"
)

// form is one variant of the download Job's Pod. If the cluster rejects a variant, the next variant is tried. The zero
// value requests the least from the cluster. Each other variant satisfies a kind of cluster policy that the engine's
// Pods also pass.
type form struct {
	size    size
	devices devices
	// offGPUs is true if the Pod neither tolerates nor selects GPU nodes. GKE Autopilot lets a Pod tolerate or select
	// those nodes only if it requests GPUs.
	offGPUs bool
	// asEngine is true if the Pod gets the engine's labels and annotations, which admission policies can require and
	// NetworkPolicies can select.
	asEngine bool
}

type size int

const (
	modest size = iota
	// The size named even sets the limits equal to the requests, to satisfy a LimitRange's maxLimitRequestRatio.
	even
	// ofEngine copies the engine's resources, except for devices. That satisfies any LimitRange, but reserves as much
	// of a node as the engine does.
	ofEngine
)

// devices says which limits the download Job's container declares for the GPU resources that the engine uses.
type devices int

const (
	unstated devices = iota
	// zero sets the GPU limits to 0. Otherwise, a LimitRange with a maximum would assign that maximum to each container
	// that declares no limit, which can exceed a quota.
	zero
	// allOfEngine copies the engine's GPU limits, to satisfy a LimitRange with a minimum or a ratio.
	allOfEngine
)

func (d devices) setLimits(limits corev1.ResourceList, server *corev1.Container) {
	for _, device := range engine.Devices(server) {
		switch d {
		case unstated:
		case zero:
			limits[device] = resource.MustParse("0")
		case allOfEngine:
			limits[device] = server.Resources.Limits[device]
		}
	}
}

// gateNeverReady is a readiness gate that is never met. It keeps a download Pod that has the engine's labels out of the
// Services that select those labels.
const gateNeverReady = "gangway.dev/is-a-server"

// jobTemplates returns the distinct variants of the download Job's Pod template, in the order in which to try them.
func jobTemplates(in *Input, startsAsEngine bool) (templates []corev1.PodTemplateSpec) {
	for _, f := range allForms(startsAsEngine) {
		template := jobTemplate(in, f)
		isKnown := func(known corev1.PodTemplateSpec) bool { return equality.Semantic.DeepEqual(known, template) }
		if !slices.ContainsFunc(templates, isKnown) {
			templates = append(templates, template)
		}
	}
	return templates
}

func allForms(startsAsEngine bool) (forms []form) {
	for _, devices := range []devices{unstated, zero, allOfEngine} {
		for _, size := range []size{modest, even, ofEngine} {
			for _, asEngine := range []bool{startsAsEngine, !startsAsEngine} {
				forms = append(forms, form{size: size, devices: devices, asEngine: asEngine})
				if devices == unstated {
					forms = append(forms, form{size: size, asEngine: asEngine, offGPUs: true})
				}
			}
		}
	}
	return forms
}

// mayNeedLabelsForHub reports whether the next Job should have the engine's labels, because a NetworkPolicy may allow
// only Pods with those labels to reach the Hugging Face Hub. While the Hub is unreachable, every second attempt uses
// them, unless the engine's anti-affinity would then keep the Job off the engine's nodes.
func mayNeedLabelsForHub(in *Input, failures int32) bool {
	reason, affinity := lastCondition(in).Reason, in.Pod.Spec.Affinity
	repels := affinity != nil && affinity.PodAntiAffinity != nil && len(affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution) > 0
	return (reason == "HubUnavailable" || reason == "Stalled") && failures%2 == 1 && !repels
}

// resources returns the download container's requests and limits for this size. No value exceeds the engine's limit,
// because a LimitRange is known to allow that limit. The size named modest has a CPU limit only if the engine has one,
// because a ResourceQuota may then require it.
func (s size) resources(server *corev1.Container) corev1.ResourceRequirements {
	r := corev1.ResourceRequirements{Requests: corev1.ResourceList{}, Limits: corev1.ResourceList{}}
	set := func(name corev1.ResourceName, request, limit string) {
		r.Requests[name], r.Limits[name] = resource.MustParse(request), resource.MustParse(limit)
		if most, isLimited := server.Resources.Limits[name]; isLimited {
			r.Requests[name], r.Limits[name] = smaller(r.Requests[name], most), smaller(r.Limits[name], most)
		}
	}
	switch s {
	case modest:
		set(corev1.ResourceCPU, "250m", "4")
		set(corev1.ResourceMemory, "512Mi", "8Gi")
		if _, isLimited := server.Resources.Limits[corev1.ResourceCPU]; !isLimited {
			delete(r.Limits, corev1.ResourceCPU)
		}
	case even:
		set(corev1.ResourceCPU, "1", "1")
		set(corev1.ResourceMemory, "4Gi", "4Gi")
	case ofEngine:
		maps.Copy(r.Requests, server.Resources.Requests)
		maps.Copy(r.Limits, server.Resources.Limits)
		for _, device := range engine.Devices(server) {
			delete(r.Requests, device)
			delete(r.Limits, device)
		}
	}
	return r
}

func smaller(a, b resource.Quantity) resource.Quantity {
	if a.Cmp(b) < 0 {
		return a
	}
	return b
}

// deviceTolerations returns tolerations for the taints of the engine's GPU resources. Many clusters add them
// automatically, but only to Pods that request a GPU.
func deviceTolerations(server *corev1.Container) (tolerations []corev1.Toleration) {
	for _, device := range engine.Devices(server) {
		tolerations = append(tolerations, corev1.Toleration{Key: string(device), Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoSchedule})
	}
	return tolerations
}

func leaveGPUNodes(pod *corev1.PodSpec, server *corev1.Container) {
	pod.Tolerations = slices.DeleteFunc(pod.Tolerations, func(t corev1.Toleration) bool {
		name := corev1.ResourceName(t.Key)
		return slices.Contains(engine.Devices(server), name) || len(server.Resources.Claims) > 0 && capacity.IsGPU(name)
	})
	maps.DeleteFunc(pod.NodeSelector, func(key, _ string) bool {
		isOfGKE := strings.HasPrefix(key, "cloud.google.com/")
		return isOfGKE && (strings.Contains(key, "accelerator") || strings.Contains(key, "gpu") || strings.HasSuffix(key, "/compute-class"))
	})
}

// copyEngineMetadata copies the engine's labels and annotations to the Job's Pod template. It omits the keys that
// Gangway and the gang scheduler select by, and annotations about the engine's containers and devices.
func copyEngineMetadata(job, from *corev1.PodTemplateSpec) {
	for key, value := range from.Labels {
		if _, isSet := job.Labels[key]; !isSet && key != names.LabelVLLMService && !isForKueue(key) && !slices.Contains(names.ReservedLabels(), key) {
			job.Labels[key] = value
			job.Spec.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: gateNeverReady}}
		}
	}
	for key, value := range from.Annotations {
		isOfEngine := strings.HasPrefix(key, "container.apparmor.") || strings.HasPrefix(key, "k8s.v1.cni.cncf.io/")
		if _, isSet := job.Annotations[key]; !isSet && !isOfEngine && !isForKueue(key) && !slices.Contains(names.ReservedAnnotations(), key) {
			job.Annotations[key] = value
		}
	}
}
