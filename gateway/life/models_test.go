package life_test

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// The kinds of model that a script can begin with, as its first word.
const (
	modelServing = "ModelServing"
	vllmService  = "VLLMService"
	// stored begins a life with a model that an earlier release has recorded. The second word names that model.
	stored = "stored"
)

const (
	gatewayRef        = `gatewayRef: {name: llm, sectionName: http, host: llm.test, paths: [/v1], models: [first], drainSeconds: 5}`
	plainModelServing = `{metadata: {name: m, namespace: default}, spec: {replicas: 2, plugins: [{name: vllm}], ` + gatewayRef + `,
		template: {roles: [{name: server, entryTemplate: {spec: {containers: [{name: vllm, image: "vllm/vllm-openai:v0.36.0", args: [Org/a]}]}}}]}}}`
	plainVLLMService = `{metadata: {name: m, namespace: default}, spec: {replicas: 2, ` + gatewayRef + `,
		image: "vllm/vllm-openai:v0.36.0", modelPath: Org/a, modelName: first, resources: {limits: {nvidia.com/gpu: 1}}}}`
)

// feature is an optional setting of a new model. A script lists the names of its features after the model's kind, and
// add applies the setting to the manifest.
type feature struct {
	name string
	// kind limits the feature to ModelServings or VLLMServices. It is empty if the feature applies to both.
	kind string
	// percent is the percentage of generated models that have the feature.
	percent int
	add     func(manifest)
}

// features lists the general model features. The generator applies them in this order, so a feature can build on
// earlier ones.
var features = []feature{
	{"pair", modelServing, 30, func(m manifest) {
		roles := &m.ms.Spec.Template.Roles
		*roles = append(*roles, *(*roles)[0].DeepCopy())
		(*roles)[0].Name, (*roles)[1].Name = "prefill", "decode"
		m.ms.Spec.GatewayRef.PrefillDecode = &workloadv1alpha1.PrefillDecode{Protocol: workloadv1alpha1.ProtocolVLLM}
	}},
	{"sglang", modelServing, 12, func(m manifest) {
		m.ms.Spec.Plugins[0].Name = "sglang"
		for _, c := range m.engines() {
			c.Name, c.Image = "sglang", "lmsysorg/sglang:v1.0.1"
		}
		if pair := m.ms.Spec.GatewayRef.PrefillDecode; pair != nil {
			pair.Protocol = workloadv1alpha1.ProtocolSGLang
		}
	}},
	// kubectl gangway serve generates the next two configurations for a user's own weights.
	{"own-bucket", modelServing, 8, func(m manifest) {
		m.setWeights("s3://models/a")
		for _, c := range m.engines() {
			c.EnvFrom = []corev1.EnvFromSource{{SecretRef: &corev1.SecretEnvSource{Name: "s3"}}}
		}
	}},
	{"own-claim", modelServing, 8, func(m manifest) {
		m.setWeights("/mnt/weights/a")
		m.mount("weights", corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "tuned", ReadOnly: true}})
	}},
	// Gangway cannot see which variables a Secret in envFrom sets.
	{"env-from", "", 35, func(m manifest) {
		secret := corev1.EnvFromSource{SecretRef: &corev1.SecretEnvSource{Name: "hub"}}
		if m.v != nil {
			m.v.Spec.EnvFrom = append(m.v.Spec.EnvFrom, secret)
			return
		}
		for _, c := range m.engines() {
			c.EnvFrom = append(c.EnvFrom, secret)
		}
	}},
	{"weights-in-pods", "", 10, withWeights(workloadv1alpha1.WeightsSpec{})},
	{"weights-on-nodes", "", 10, withWeights(workloadv1alpha1.WeightsSpec{HostPath: "/var/lib/models"})},
	{"weights-on-a-claim", "", 12, withWeights(workloadv1alpha1.WeightsSpec{ClaimName: "models"})},
	{"draft", "", 30, func(m manifest) { m.setDraft("Org/draft") }},
	{"written-name", modelServing, 20, func(m manifest) { m.setFlag("--served-model-name", "first") }},
	{"no-plugin", modelServing, 25, func(m manifest) {
		m.ms.Spec.Plugins = nil
		for _, c := range m.engines() {
			c.Command, c.Ports = []string{c.Name, "serve"}, []corev1.ContainerPort{{ContainerPort: 8000}}
			if *m.weights != nil {
				c.Args = append([]string{"$(MODEL_PATH)"}, c.Args...)
			}
		}
		m.setFlag("--served-model-name", "first")
		m.setFlag("--port", 8000)
	}},
	{"port-in-gatewayRef", modelServing, 20, func(m manifest) { m.ms.Spec.GatewayRef.Port = new(int32(8000)) }},
	{"workers", modelServing, 12, func(m manifest) {
		role := &m.ms.Spec.Template.Roles[0]
		role.WorkerReplicas = 1
		if m.ms.Spec.Plugins == nil {
			role.WorkerTemplate = role.EntryTemplate.DeepCopy()
		} else {
			m.containers[0].setFlag("--tensor-parallel-size", 2)
		}
	}},
	{"ranks", "", 12, func(m manifest) { m.setFlag("--data-parallel-size", 2) }},
	{"loads-adapters", "", 20, func(m manifest) {
		m.addArgument("--enable-lora")
		for _, c := range m.containers {
			*c.env = append(*c.env, corev1.EnvVar{Name: "VLLM_ALLOW_RUNTIME_LORA_UPDATING", Value: "true"})
		}
	}},
	// kubectl gangway serve generates this configuration for a LoRA repository. Clients cannot request the base model.
	{"only-an-adapter", modelServing, 12, func(m manifest) {
		if !m.isVLLM() {
			return
		}
		if m.hasFlag("--served-model-name") {
			m.setFlag("--served-model-name", "base")
		}
		setList(m.models, adapters[:1])
		m.addArgument("--enable-lora")
		m.setFlag("--lora-modules", adapters[0]+"=/mnt/adapter")
		m.mount("adapter", corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}})
		for _, pod := range m.pods() {
			server := pod.Containers[0].DeepCopy()
			pod.InitContainers = []corev1.Container{{Name: "adapter", Image: server.Image, Command: []string{"python3", "-c", "pass"}, VolumeMounts: server.VolumeMounts}}
		}
	}},
	// The settings required in a namespace with Pod Security and a LimitRange also affect Gangway's init containers.
	{"for-a-strict-namespace", modelServing, 15, func(m manifest) {
		for _, pod := range m.pods() {
			pod.SecurityContext = &corev1.PodSecurityContext{RunAsNonRoot: new(true), RunAsUser: new(int64(1000))}
			pod.Containers[0].SecurityContext = &corev1.SecurityContext{AllowPrivilegeEscalation: new(false)}
			pod.Containers[0].Resources.Limits = corev1.ResourceList{
				corev1.ResourceMemory: resource.MustParse("32Gi"), corev1.ResourceEphemeralStorage: resource.MustParse("20Gi"),
			}
		}
	}},
	{"recovers-in-place", modelServing, 25, func(m manifest) { m.ms.Spec.RecoveryPolicy = workloadv1alpha1.RecoverNone }},
	{"alias", "", 50, func(m manifest) { setList(m.aliases, []string{"chat"}) }},
	{"sleeps", "", 45, func(m manifest) {
		if m.ms != nil {
			m.ms.Spec.GatewayRef.ScaleToZero = &workloadv1alpha1.ScaleToZero{}
		} else {
			m.v.Spec.GatewayRef.ScaleToZero = &aiinfrav1alpha1.ScaleToZero{}
		}
	}},
	{"gives-way", "", 25, func(m manifest) {
		if m.ms != nil {
			m.ms.Spec.GatewayRef.ScaleToZero = &workloadv1alpha1.ScaleToZero{YieldSeconds: 5}
		} else {
			m.v.Spec.GatewayRef.ScaleToZero = &aiinfrav1alpha1.ScaleToZero{YieldSeconds: 5}
		}
	}},
	{"four-replicas", "", 30, func(m manifest) { *m.replicas = new(int32(4)) }},
	{"rolls-roles", modelServing, 25, func(m manifest) {
		m.strategy().Type, *m.replicas = workloadv1alpha1.RoleRollingUpdate, new(**m.replicas/2)
		for role := range m.engines() {
			role.Replicas = new(int32(2))
		}
	}},
	{"in-place", modelServing, 20, func(m manifest) { m.strategy().UpdateMethod = workloadv1alpha1.UpdateInPlace }},
	{"surge", "", 60, func(m manifest) { m.setBudget(1, 0) }},
}

func (m manifest) setBudget(maxSurge, maxUnavailable int32) {
	unavailable, surge := new(intstr.FromInt32(maxUnavailable)), new(intstr.FromInt32(maxSurge))
	switch {
	case m.v != nil:
		m.v.Spec.Strategy = &appsv1.DeploymentStrategy{
			Type: appsv1.RollingUpdateDeploymentStrategyType, RollingUpdate: &appsv1.RollingUpdateDeployment{MaxUnavailable: unavailable, MaxSurge: surge},
		}
	case m.rollsRoles():
		for role := range m.engines() {
			role.MaxUnavailable, role.MaxSurge = unavailable, surge
		}
	default:
		limits := m.strategy().RollingUpdateConfiguration
		limits.MaxUnavailable, limits.MaxSurge = unavailable, surge
	}
}

func withWeights(place workloadv1alpha1.WeightsSpec) func(manifest) {
	return func(m manifest) {
		if m.v != nil {
			m.v.Spec.ModelPath = "$(MODEL_PATH)"
		}
		for _, c := range m.containers {
			*c.args = nil
		}
		*m.weights = place.DeepCopy()
		(*m.weights).Model = "Org/a"
	}
}

// newModel returns a model of the given kind, with the features named in with. It panics if a name is not in known.
func newModel(kind string, with []string, known []feature) client.Object {
	text, model := plainModelServing, client.Object(&workloadv1alpha1.ModelServing{})
	if kind == vllmService {
		text, model = plainVLLMService, &aiinfrav1alpha1.VLLMService{}
	}
	check(yaml.UnmarshalStrict([]byte(strings.ReplaceAll(text, "\t", " ")), model))
	for _, name := range with {
		i := slices.IndexFunc(known, func(f feature) bool { return f.name == name })
		if i < 0 {
			panic(fmt.Sprintf("there is no feature %q", name))
		}
		known[i].add(editable(model))
	}
	return model
}

// create applies a new model, and reports whether admission accepts it.
func (w *world) create(model client.Object) bool {
	w.name = model.GetName()
	w.tellManifest(model)
	err := w.admit(model)
	if err != nil {
		w.tell("# Refused: %v", err)
	}
	return err == nil
}

func (c *cluster) tellManifest(o client.Object) {
	o = clone(o)
	o.GetObjectKind().SetGroupVersionKind(kindOf(o))
	manifest, _, _ := strings.Cut(string(must(yaml.Marshal(o))), "\nstatus:")
	c.tell("kubectl apply -f - <<'EOF'\n%s\nEOF", strings.TrimSpace(manifest))
}
