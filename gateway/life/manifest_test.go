package life_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/plan/rollout"
)

// manifest points to the fields that users edit in a ModelServing or a VLLMService, so that features and steps can
// handle both kinds with the same code.
type manifest struct {
	client.Object
	// Exactly one of ms and v is set.
	ms       *workloadv1alpha1.ModelServing
	v        *aiinfrav1alpha1.VLLMService
	replicas **int32
	weights  **workloadv1alpha1.WeightsSpec
	// models, aliases, weight, fallback and holdRolloutOn are nil if the model has no gatewayRef.
	models, aliases         **[]string
	weight                  **int32
	fallback, holdRolloutOn *string
	containers              []container
}

// container points to the editable fields of the engine container in one Pod template.
type container struct {
	role  string
	image *string
	args  *[]string
	env   *[]corev1.EnvVar
}

func editable(o client.Object) manifest {
	m := manifest{Object: o}
	switch o := o.(type) {
	case *workloadv1alpha1.ModelServing:
		m.ms, m.replicas, m.weights = o, &o.Spec.Replicas, &o.Spec.Weights
		if ref := o.Spec.GatewayRef; ref != nil {
			m.models, m.aliases, m.weight, m.fallback, m.holdRolloutOn = &ref.Models, &ref.Aliases, &ref.Weight, &ref.Fallback, &ref.HoldRolloutOn
		}
		for role, c := range m.engines() {
			m.containers = append(m.containers, container{role.Name, &c.Image, &c.Args, &c.Env})
		}
	case *aiinfrav1alpha1.VLLMService:
		m.v, m.replicas, m.weights = o, &o.Spec.Replicas, &o.Spec.Weights
		if ref := o.Spec.GatewayRef; ref != nil {
			m.models, m.aliases, m.weight, m.fallback, m.holdRolloutOn = &ref.Models, &ref.Aliases, &ref.Weight, &ref.Fallback, &ref.HoldRolloutOn
		}
		m.containers = []container{{"", &o.Spec.Image, &o.Spec.ExtraArgs, &o.Spec.Env}}
	}
	return m
}

// pods iterates over the entry and worker Pod templates of a ModelServing, each with its role.
func (m manifest) pods() func(func(*workloadv1alpha1.Role, *corev1.PodSpec) bool) {
	return func(yield func(*workloadv1alpha1.Role, *corev1.PodSpec) bool) {
		for i := range m.ms.Spec.Template.Roles {
			role := &m.ms.Spec.Template.Roles[i]
			for _, template := range []*workloadv1alpha1.PodTemplateSpec{&role.EntryTemplate, role.WorkerTemplate} {
				if template != nil && !yield(role, &template.Spec) {
					return
				}
			}
		}
	}
}

// engines iterates over the engine containers of a ModelServing. The engine is the first container of each Pod
// template.
func (m manifest) engines() func(func(*workloadv1alpha1.Role, *corev1.Container) bool) {
	return func(yield func(*workloadv1alpha1.Role, *corev1.Container) bool) {
		for role, pod := range m.pods() {
			if !yield(role, &pod.Containers[0]) {
				return
			}
		}
	}
}

// mount adds a volume to every Pod template of a ModelServing, and mounts it in the engine container at /mnt/NAME.
func (m manifest) mount(name string, source corev1.VolumeSource) {
	for _, pod := range m.pods() {
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: name, VolumeSource: *source.DeepCopy()})
		pod.Containers[0].VolumeMounts = append(pod.Containers[0].VolumeMounts, corev1.VolumeMount{Name: name, MountPath: "/mnt/" + name})
	}
}

func list(field **[]string) []string {
	if field == nil {
		return nil
	}
	return ptr.Deref(*field, nil)
}

func without(field **[]string, name string) []string {
	return slices.DeleteFunc(slices.Clone(list(field)), func(other string) bool { return other == name })
}

func setList(field **[]string, names []string) {
	*field = nil
	if len(names) > 0 {
		*field = &names
	}
}

// names returns the model names in the gatewayRef, followed by the aliases.
func (m manifest) names() []string { return slices.Concat(list(m.models), list(m.aliases)) }

func (m manifest) isVLLM() bool { return strings.HasPrefix(*m.containers[0].image, "vllm/") }

func (m manifest) loadsAdapters() bool {
	return engineOf(&corev1.PodSpec{Containers: []corev1.Container{{Env: *m.containers[0].env}}}).loadsAdapters
}

func (m manifest) neverStarts() bool {
	isBroken := func(c container) bool { return failingTags.MatchString(*c.image) }
	return slices.ContainsFunc(m.containers, isBroken) || m.lacksWeights()
}

func (m manifest) lacksWeights() bool {
	return *m.weights != nil && (*m.weights).Model == missingWeights || m.lacksDraft()
}

func (m manifest) hasFlag(flag string) bool { return m.containers[0].indexOf(flag) >= 0 }

func (c container) indexOf(flag string) int {
	return slices.IndexFunc(*c.args, func(arg string) bool { return arg == flag || strings.HasPrefix(arg, flag+"=") })
}

func (c container) setFlag(flag string, value any) {
	if i := c.indexOf(flag); i >= 0 {
		(*c.args)[i] = fmt.Sprint(flag, "=", value)
	} else {
		*c.args = append(*c.args, fmt.Sprint(flag, "=", value))
	}
}

func (m manifest) setFlag(flag string, value any) {
	for _, c := range m.containers {
		c.setFlag(flag, value)
	}
}

func (m manifest) addArgument(arg string) {
	for _, c := range m.containers {
		if !slices.Contains(*c.args, arg) {
			*c.args = append(*c.args, arg)
		}
	}
}

func (c container) setTag(tag string) {
	repository, _, _ := strings.Cut(*c.image, ":")
	if strings.HasSuffix(repository, "/sglang") {
		tag = strings.Replace(tag, "v0.", "v1.", 1) // Scripts use vLLM's version numbers, which would be a downgrade for SGLang.
	}
	*c.image = repository + ":" + tag
}

// adapter returns the name and folder of the LoRA adapter in the --lora-modules flag, or empty strings if the flag is
// not set.
func (m manifest) adapter() (name, folder string) {
	for _, arg := range *m.containers[0].args {
		if module, isModule := strings.CutPrefix(arg, "--lora-modules="); isModule {
			name, folder, _ = strings.Cut(module, "=")
		}
	}
	return name, folder
}

// rename changes the model's first name everywhere in the manifest. If keepsAlias is true, the old name becomes an
// alias.
func (m manifest) rename(name string, keepsAlias bool) {
	if m.models == nil {
		return
	}
	models, aliases := list(m.models), without(m.aliases, name)
	if len(models) > 0 && keepsAlias && models[0] != name {
		aliases = append(aliases, models[0])
	}
	others := slices.DeleteFunc(slices.Clone(models[min(1, len(models)):]), func(other string) bool { return other == name })
	setList(m.models, append([]string{name}, others...))
	setList(m.aliases, aliases)
	switch adapter, folder := m.adapter(); {
	case m.v != nil:
		m.v.Spec.ModelName = name
	case len(models) > 0 && models[0] == adapter:
		m.setFlag("--lora-modules", name+"="+folder)
	case m.hasFlag("--served-model-name"):
		m.setFlag("--served-model-name", name)
	}
}

func (m manifest) setWeights(model string) {
	switch {
	case *m.weights != nil:
		(*m.weights).Model, (*m.weights).Revision = model, ""
	case model == missingWeights: // Only a download would notice that the weights are missing.
	case m.v != nil:
		m.v.Spec.ModelPath = model
	default:
		for _, c := range m.containers {
			if len(*c.args) > 0 && strings.Contains((*c.args)[0], "/") && !strings.HasPrefix((*c.args)[0], "-") {
				(*c.args)[0] = model
			}
		}
	}
}

func (m manifest) setPort(port int32) {
	if m.v != nil {
		m.v.Spec.Port = port
		return
	}
	ref := m.ms.Spec.GatewayRef
	if ref != nil && ref.Port != nil {
		ref.Port = &port
	}
	hasPlugin := engineplugin.SourceOf(m.ms) != nil
	for role, c := range m.engines() {
		if len(c.Ports) > 0 {
			c.Ports[0].ContainerPort = port
		} else if !hasPlugin && c == &role.EntryTemplate.Spec.Containers[0] {
			c.Ports = []corev1.ContainerPort{{ContainerPort: port}}
		}
	}
	if m.hasFlag("--port") || hasPlugin && (ref == nil || ref.Port == nil) {
		m.setFlag("--port", port)
	}
}

// strategy returns a ModelServing's rollout strategy, after adding the strategy and its rollingUpdateConfiguration if
// they are missing.
func (m manifest) strategy() *workloadv1alpha1.RolloutStrategy {
	spec := &m.ms.Spec
	if spec.RolloutStrategy == nil {
		spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.ServingGroupRollingUpdate}
	}
	if spec.RolloutStrategy.RollingUpdateConfiguration == nil {
		spec.RolloutStrategy.RollingUpdateConfiguration = &workloadv1alpha1.RollingUpdateConfiguration{}
	}
	return spec.RolloutStrategy
}

func (m manifest) rollsRoles() bool {
	return m.ms != nil && m.ms.Spec.RolloutStrategy != nil && m.ms.Spec.RolloutStrategy.Type == workloadv1alpha1.RoleRollingUpdate
}

func (m manifest) setPartition(value string) {
	switch partition := intstr.Parse(value); {
	case m.rollsRoles():
		for role := range m.engines() {
			role.Partition = &partition
		}
	case m.ms != nil:
		m.strategy().RollingUpdateConfiguration.Partition = &partition
	}
}

// partitionOf returns the partition that applies to the Pods of a role, or nil.
func (m manifest) partitionOf(roleName string) *intstr.IntOrString {
	for _, role := range m.ms.Spec.Template.Roles {
		if m.rollsRoles() && role.Name == roleName {
			return role.Partition
		}
	}
	return m.strategy().RollingUpdateConfiguration.Partition
}

// maxUnavailable returns the rollout budget for the ServingGroups of a ModelServing, or for the Pods of a VLLMService.
// It returns nil if the manifest does not set one.
func (m manifest) maxUnavailable() *intstr.IntOrString {
	switch {
	case m.ms != nil:
		return editable(clone(m.ms)).strategy().RollingUpdateConfiguration.MaxUnavailable
	case m.v.Spec.Strategy == nil:
		return nil
	case m.v.Spec.Strategy.RollingUpdate == nil:
		return new(intstr.FromString("100%")) // The strategy type is Recreate.
	}
	return m.v.Spec.Strategy.RollingUpdate.MaxUnavailable
}

// allowsDowntime reports whether a rollout may stop a server before its successor is Ready.
func (m manifest) allowsDowntime() bool {
	maxUnavailable := m.maxUnavailable()
	if m.rollsRoles() {
		maxUnavailable = m.ms.Spec.Template.Roles[0].MaxUnavailable
	}
	return maxUnavailable == nil || *maxUnavailable != intstr.FromInt32(0)
}

func (m manifest) turnsDrainsOff() bool {
	if m.ms == nil || m.ms.Spec.GatewayRef == nil {
		return false
	}
	ref := m.ms.Spec.GatewayRef
	return ptr.Equal(cmp.Or(ref.MaxDrainSeconds, ref.DrainSeconds), new(int32(0)))
}

// holdsAllReplicas reports whether the partition covers all replicas, so that none gets the newest revision.
func (m manifest) holdsAllReplicas() bool {
	if m.ms == nil {
		return false
	}
	replicas := int(**m.replicas)
	limits := must(rollout.GroupLimits(&m.ms.Spec, replicas))
	if roles := m.ms.Spec.Template.Roles; m.rollsRoles() {
		last := &roles[len(roles)-1]
		replicas = int(*last.Replicas)
		limits = must(rollout.RoleLimits(last, replicas))
	}
	return limits.Partition >= replicas
}
