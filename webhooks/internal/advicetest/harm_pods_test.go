package advicetest

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/distribution/reference"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/managermemory"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/names"
)

// doesNotRun follows a model from the planner to its engines, and returns the first obstacle. The CRDs come last, because
// their schemas repeat some rules.
func doesNotRun(w *world) error {
	for _, check := range []harm{managerRefuses, plannerRefuses, apiServerRefuses, nodesRefuse, downloadFails, enginesFail, schemaRefuses} {
		if err := check(w); err != nil {
			return err
		}
	}
	return nil
}

// managerRefuses asks what the controller asks before each plan.
func managerRefuses(w *world) error {
	ms := get[*workloadv1alpha1.ModelServing](w, "model")
	if ms == nil {
		return nil
	}
	noOthers := func() []workloadv1alpha1.ModelServing { return nil }
	return managermemory.Limit(w.settings().ManagerMiB<<20).CheckStored(ms, modelinfo.TotalPods(&ms.Spec, *ms.Spec.Replicas), 0, noOthers)
}

func plannerRefuses(w *world) error {
	d := w.deploy("model")
	if d.endless != nil {
		return d.endless
	}
	// Nothing starts the Pods of a Deployment here, so a VLLMService is never Ready.
	ready := meta.FindStatusCondition(d.conditions, workloadv1alpha1.ConditionReady)
	if len(d.pods) == 0 || d.workload == nil && ready.Status != "True" {
		return fmt.Errorf("%d Pods, and Ready is %s, %s: %s", len(d.pods), ready.Status, ready.Reason, ready.Message)
	}
	return nil
}

// apiServerRefuses sends what Gangway writes.
func apiServerRefuses(w *world) error {
	for _, obj := range w.deploy("model").objects() {
		if err := w.dryRun(obj).err; err != nil {
			return err
		}
	}
	return nil
}

// stuckPodsAreNotReplaced leaves all Pods terminating, as a broken node does, and sends the Services of their replacements.
func stuckPodsAreNotReplaced(w *world) error {
	d := w.deploy("model")
	s := d.forecast.End
	s.Pods, s.Nodes = nil, map[string]*corev1.Node{"broken": {}}
	for _, pod := range d.pods {
		stuck := pod.DeepCopy()
		stuck.Spec.NodeName = "broken"
		stuck.DeletionTimestamp, stuck.DeletionGracePeriodSeconds = &metav1.Time{Time: d.now}, new(int64(30))
		s.Pods = append(s.Pods, stuck)
	}
	for range 3 {
		s = carryOutWithoutKubelet(s, d.now.Add(day))
	}
	replacements := slices.DeleteFunc(s.Pods, func(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil })
	if len(replacements) != len(d.pods) {
		return fmt.Errorf("%d of %d Pods are replaced", len(replacements), len(d.pods))
	}
	for _, service := range s.Services {
		if err := w.dryRun(service).err; err != nil {
			return err
		}
	}
	return nil
}

// schemaRefuses sends what the user writes.
func schemaRefuses(w *world) error {
	for _, key := range []string{"model", "policy"} {
		if written, exists := w.document[key].(map[string]any); exists {
			if err := w.dryRun(&unstructured.Unstructured{Object: asStored(w.t, written, key).Object}).err; err != nil {
				return err
			}
		}
	}
	return nil
}

// inEachPod returns a harm that one of the Pods shows.
func inEachPod(check func(*world, *corev1.Pod) error) harm {
	return func(w *world) error {
		for _, pod := range w.deploy("model").pods {
			if err := check(w, pod); err != nil {
				return fmt.Errorf("in Pod %s: %w", pod.Name, err)
			}
		}
		return nil
	}
}

// nodesRefuse stands for the schedulers, the kubelet and its container runtime.
var nodesRefuse = inEachPod(func(w *world, pod *corev1.Pod) error {
	name := pod.Spec.SchedulerName
	if name != "" && name != corev1.DefaultSchedulerName && (name != names.SchedulerVolcano || w.settings().NoVolcano) {
		return fmt.Errorf("no scheduler %q runs", name)
	}
	for _, c := range pod.Spec.Containers {
		if _, hasVGPU := c.Resources.Limits["volcano.sh/vgpu-number"]; hasVGPU && name != names.SchedulerVolcano {
			return errors.New("the device plugin finds no vGPU that is assigned to the Pod")
		}
	}
	for _, spread := range pod.Spec.TopologySpreadConstraints {
		node := &corev1.Node{}
		node.Name, node.Labels = "node", map[string]string{spread.TopologyKey: "a"}
		if err := w.dryRun(node).err; err != nil {
			return fmt.Errorf("no node can have the label: %w", err)
		}
	}
	for _, volume := range pod.Spec.Volumes {
		if source := volume.PersistentVolumeClaim; source != nil {
			if err := w.cannotMount(pod, source); err != nil {
				return fmt.Errorf("claim %q: %w", source.ClaimName, err)
			}
		}
	}
	for _, c := range pod.Spec.Containers {
		if _, err := reference.ParseNormalizedNamed(c.Image); err != nil {
			return fmt.Errorf("InvalidImageName: %w", err)
		}
		for _, mount := range c.VolumeMounts {
			// Docker takes a mount as HOST:CONTAINER:MODE, and runc mounts nothing over the root.
			if strings.Contains(mount.MountPath, ":") || mount.MountPath == "/" {
				return fmt.Errorf("cannot mount at %q", mount.MountPath)
			}
		}
	}
	return nil
})

// cannotMount expects each Pod on a node of its own, unless it selects one.
func (w *world) cannotMount(pod *corev1.Pod, source *corev1.PersistentVolumeClaimVolumeSource) error {
	claim := w.claim(source.ClaimName)
	if claim == nil {
		return errors.New("not found")
	}
	mode, isAlone := claim.Spec.AccessModes[0], len(w.deploy("model").pods) == 1
	switch {
	case ptr.Deref(claim.Spec.VolumeMode, "") == corev1.PersistentVolumeBlock:
		return errors.New("it has no file system")
	case mode == corev1.ReadOnlyMany && !source.ReadOnly:
		return errors.New("it is read-only")
	case mode == corev1.ReadWriteOncePod && !isAlone, mode == corev1.ReadWriteOnce && !isAlone && pod.Spec.NodeSelector[corev1.LabelHostname] == "":
		return errors.New("it is attached elsewhere")
	}
	return nil
}

// lostFields returns the paths of the values in written that are not in actual. The lists of actual may have more entries.
func (w *world) lostFields(path string, written, actual any) []string {
	var a, b any
	w.decode(written, &a)
	w.decode(actual, &b)
	return lost(path, a, b)
}

func lost(path string, written, actual any) (paths []string) {
	switch written := written.(type) {
	case nil:
	case map[string]any:
		fields, _ := actual.(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(written)) {
			paths = append(paths, lost(path+"."+name, written[name], fields[name])...)
		}
	case []any:
		items, _ := actual.([]any)
		for i, item := range written {
			at := fmt.Sprintf("%s[%d]", path, i)
			switch {
			case slices.ContainsFunc(items, func(other any) bool { return len(lost(at, item, other)) == 0 }):
			case i < len(items):
				paths = append(paths, lost(at, item, items[i])...)
			default:
				paths = append(paths, at)
			}
		}
	default:
		if written != actual {
			return []string{path}
		}
	}
	return paths
}

// templateIsLost compares the entry template of the first role, or the labels of a VLLMService, with a stored Pod.
func templateIsLost(w *world) error {
	result := w.dryRun(unscheduled(w.deploy("model").pods[0]))
	if result.err != nil {
		return result.err
	}
	written := w.value("role.entryTemplate")
	if written == nil {
		written = map[string]any{"metadata": map[string]any{"labels": w.value("spec.labels")}}
	}
	if paths := w.lostFields("", written, result.stored); len(paths) > 0 {
		return fmt.Errorf("the Pod does not have %s as written", strings.Join(paths, ", "))
	}
	return nil
}

// lacksVariable returns the harm that the first container does not have a variable.
func lacksVariable(name, value string) harm {
	return inEachPod(func(w *world, pod *corev1.Pod) error {
		if w.environment(pod, &pod.Spec.Containers[0])[name] != value {
			return fmt.Errorf("%s is not %q", name, value)
		}
		return nil
	})
}
