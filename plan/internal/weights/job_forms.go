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

// form is one way to write the Job's Pod. The zero value asks least of the cluster. Each other one gives way to a kind of
// rule that the engine's Pods pass.
type form struct {
	size    size
	devices devices
	// offGPUs neither tolerates nor selects nodes with GPUs, which GKE Autopilot allows only to Pods that request some.
	offGPUs bool
	// asEngine has the engine's labels and annotations, for policies that require some, and for NetworkPolicies.
	asEngine bool
}

type size int

const (
	modest size = iota
	// even has limits that equal its requests, for a maxLimitRequestRatio.
	even
	// ofEngine passes any LimitRange, but takes as much of a node as a server.
	ofEngine
)

// devices says how the Job's container states the engine's GPUs.
type devices int

const (
	unstated devices = iota
	// zero is for a LimitRange with a maximum, which it gives to each container that states none. A quota may not have that many.
	zero
	// allOfEngine is for a LimitRange with a minimum or a ratio.
	allOfEngine
)

func (d devices) state(limits corev1.ResourceList, server *corev1.Container) {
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

// gateNeverReady keeps a Pod with the engine's labels out of the Services that select those.
const gateNeverReady = "gangway.dev/is-a-server"

// jobTemplates returns the different forms of the Job's Pod, best first.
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

// mayNeedLabelsForHub reports whether the next Job should try the engine's labels, by which a NetworkPolicy may open the way
// to the hub. Every other attempt does, unless the engine's Pods would then keep the Job from their nodes.
func mayNeedLabelsForHub(in *Input, failures int32) bool {
	reason, affinity := lastCondition(in).Reason, in.Pod.Spec.Affinity
	repels := affinity != nil && affinity.PodAntiAffinity != nil && len(affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution) > 0
	return (reason == "HubUnavailable" || reason == "Stalled") && failures%2 == 1 && !repels
}

// resources has no value above the engine's limit, which a LimitRange is known to allow. The CPU has a limit only if the
// engine's has one, because a ResourceQuota may then require it.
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

// deviceTolerations returns those that many clusters add only to Pods that request a GPU.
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

// takeMetadata leaves out what Gangway and the gang scheduler select by, and annotations about the engine's containers and devices.
func takeMetadata(job, from *corev1.PodTemplateSpec) {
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
