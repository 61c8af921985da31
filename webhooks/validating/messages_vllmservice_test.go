package validating_test

import (
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// qwen returns a VLLMService that is accepted without warnings.
func qwen(changes ...func(*aiinfrav1alpha1.VLLMService)) *aiinfrav1alpha1.VLLMService {
	v := &aiinfrav1alpha1.VLLMService{}
	v.Name, v.Namespace = "qwen", "default"
	v.Spec = aiinfrav1alpha1.VLLMServiceSpec{
		Image:     "vllm/vllm-openai:v0.33.0",
		ModelPath: "/data/models/Qwen2.5-1.5B-Instruct",
		ModelName: "qwen",
		Replicas:  ptr.To[int32](1),
		Port:      8000,
		Resources: corev1.ResourceRequirements{
			Requests: corev1.ResourceList{"cpu": resource.MustParse("2"), "nvidia.com/gpu": resource.MustParse("1")},
			Limits:   corev1.ResourceList{"cpu": resource.MustParse("4"), "nvidia.com/gpu": resource.MustParse("1")},
		},
		Storage:    aiinfrav1alpha1.Storage{PVCName: "models", MountPath: "/data/models", ReadOnly: new(true)},
		EngineArgs: aiinfrav1alpha1.EngineArgs{Dtype: "auto", MaxModelLen: 4096, MaxNumSeqs: 8},
	}
	for _, change := range changes {
		change(v)
	}
	return v
}

func createdVLLM(name string, change func(*aiinfrav1alpha1.VLLMService)) messageCase {
	return messageCase{"VLLMService: " + name, func() (field.ErrorList, []validating.Warning) {
		return validating.VLLMService(qwen(change), installed)
	}}
}

func vllmServiceMessages() []messageCase {
	return []messageCase{
		createdVLLM("a long name with a dot", func(v *aiinfrav1alpha1.VLLMService) { v.Name = "qwen2.5" + strings.Repeat("a", 60) }),
		createdVLLM("a manifest without engineArgs", func(v *aiinfrav1alpha1.VLLMService) {
			v.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: `{"spec": {}}`}
		}),
		createdVLLM("an empty spec", func(v *aiinfrav1alpha1.VLLMService) { v.Spec = aiinfrav1alpha1.VLLMServiceSpec{} }),
		createdVLLM("an invalid image and number of replicas", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.Image, v.Spec.Replicas = "vLLM", ptr.To[int32](-1)
		}),
		createdVLLM("relative paths", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.ModelPath, v.Spec.Storage.MountPath = "./qwen", "data/models"
		}),
		createdVLLM("a mount at the root", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Storage.MountPath = "/data/.." }),
		createdVLLM("a model outside the mount path, and an invalid name of a claim", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.ModelPath, v.Spec.Storage.PVCName = "/data/models-2/qwen", "My Claim"
		}),
		createdVLLM("a model ID", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.ModelPath = "Qwen/Qwen2.5-1.5B-Instruct" }),
		createdVLLM("a path without a volume", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Storage = aiinfrav1alpha1.Storage{} }),
		createdVLLM("too few GPUs", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.ExtraArgs = []string{"-tp=2", "-dp=2"} }),
		createdVLLM("no GPU", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.ExtraArgs, v.Spec.Resources = []string{"-tp=2"}, corev1.ResourceRequirements{}
		}),
		createdVLLM("too few other devices", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.EngineArgs.TensorParallelSize = ptr.To[int32](4)
			v.Spec.Resources = corev1.ResourceRequirements{Limits: corev1.ResourceList{"cpu": resource.MustParse("8"), "habana.ai/gaudi": resource.MustParse("2")}}
		}),
		createdVLLM("an unused resource claim", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu"}}
		}),
		{"a ModelServing with the name vllm", func() (field.ErrorList, []validating.Warning) {
			ms := gangwaytesting.Sample().Obj()
			ms.Name = "vllm"
			return validating.ModelServing(ms, installed)
		}},
		createdVLLM("invalid engine arguments", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.EngineArgs = aiinfrav1alpha1.EngineArgs{
				GPUMemoryUtilization: "90%", MaxModelLen: -1, MaxNumSeqs: -1,
				TensorParallelSize: ptr.To[int32](0), PipelineParallelSize: ptr.To[int32](-1),
			}
		}),
		createdVLLM("extra arguments with other values than the fields", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.EngineArgs.TensorParallelSize = ptr.To[int32](2)
			v.Spec.ExtraArgs = []string{"--max_model_len=8192", "-tp", "4", "--port", "9000", "--model", "/other", "--dtype", "auto", "--enforce-eager"}
		}),
		createdVLLM("values of fields that are omitted", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.EngineArgs = aiinfrav1alpha1.EngineArgs{
				Dtype: "half", MaxModelLen: 8192, MaxNumSeqs: 8, Omit: &[]aiinfrav1alpha1.EngineArg{"dtype", "maxModelLen", "maxNumSeqs"},
			}
		}),
		createdVLLM("a configuration file", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.ExtraArgs = []string{"--enforce-eager", "--config", "/etc/vllm/config.yaml"}
		}),
		createdVLLM("a configuration file in one argument", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.Image, v.Spec.ExtraArgs = "vllm/vllm-openai:v0.10.2", []string{"--config=/etc/vllm/config.yaml"}
			v.Spec.EngineArgs.Omit = &[]aiinfrav1alpha1.EngineArg{"dtype", "maxModelLen"}
		}),
		createdVLLM("the label of the selector, and invalid monitoring", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.Labels = map[string]string{names.LabelVLLMService: "x"}
			v.Spec.Monitoring = &aiinfrav1alpha1.Monitoring{Path: "metrics", Interval: "30 seconds", Labels: map[string]string{"a b": ""}}
		}),
		createdVLLM("negative times", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.ShutdownTimeoutSeconds, v.Spec.ExtraArgs = ptr.To[int32](-1), []string{"--shutdown-timeout", "-2"}
			v.Spec.GatewayRef = &aiinfrav1alpha1.GatewayReference{Name: "llm", SectionName: "http", Host: "llm.example.com", DrainSeconds: ptr.To[int32](-3)}
		}),
		createdVLLM("two shutdown timeouts", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.ShutdownTimeoutSeconds, v.Spec.ExtraArgs = ptr.To[int32](0), []string{"--shutdown_timeout=300"}
		}),
		createdVLLM("a shutdown timeout from a variable", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.ExtraArgs = []string{"--shutdown-timeout=$(TIMEOUT)"}
		}),
		createdVLLM("a shutdown timeout with an old image", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.Image, v.Spec.ShutdownTimeoutSeconds = "vllm/vllm-openai:v0.17.1", ptr.To[int32](60)
		}),
		createdVLLM("an image without a version", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Image = "vllm/vllm-openai:latest" }),
		createdVLLM("a probe with a relative path", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.StartupProbe = &aiinfrav1alpha1.Probe{Path: "health"}
		}),
		createdVLLM("an interval of 0 s", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.Monitoring = &aiinfrav1alpha1.Monitoring{Interval: "0s"}
		}),
		createdVLLM("Recreate with rollingUpdate", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.Strategy = &appsv1.DeploymentStrategy{Type: "Recreate", RollingUpdate: &appsv1.RollingUpdateDeployment{}}
		}),
		createdVLLM("an unknown strategy", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.Strategy = &appsv1.DeploymentStrategy{Type: "BlueGreen"}
		}),
		createdVLLM("maxUnavailable and maxSurge of 0", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.Strategy = &appsv1.DeploymentStrategy{RollingUpdate: &appsv1.RollingUpdateDeployment{
				MaxUnavailable: new(intstr.FromString("0%")), MaxSurge: new(intstr.FromInt32(0)),
			}}
		}),
		createdVLLM("a shared memory of 0 bytes", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.ShmSize = new(resource.MustParse("0")) }),
		{"VLLMService: a template that the API server rejects", func() (field.ErrorList, []validating.Warning) {
			s := installed
			s.PodTemplates = []validating.PodTemplateResult{{Paths: []string{"spec"}, Causes: vllmServiceCauses(), Rejection: "no PriorityClass with name high was found"}}
			return validating.VLLMService(qwen(func(v *aiinfrav1alpha1.VLLMService) {
				v.Spec.Storage.SubPath, v.Spec.ShmSize = "qwen", new(resource.MustParse("1Gi"))
			}), s)
		}},
		createdVLLM("an empty gatewayRef", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.GatewayRef = &aiinfrav1alpha1.GatewayReference{} }),
	}
}

// vllmServiceCauses contains one cause for each kind of field of a VLLMService.
func vllmServiceCauses() []metav1.StatusCause {
	var causes []metav1.StatusCause
	for _, path := range []string{
		"labels", "spec.affinity.podAffinity", "spec.containers[0].env[1].name", "spec.containers[0].ports[0].containerPort",
		"spec.containers[0].resources.limits[gpu]", "spec.containers[0].startupProbe.periodSeconds",
		"spec.containers[0].startupProbe.httpGet.path", "spec.containers[0].volumeMounts.subPath",
		"spec.nodeSelector", "spec.runtimeClassName", "spec.volumes[0].persistentVolumeClaim.claimName", "spec.volumes[1].emptyDir.sizeLimit",
	} {
		causes = append(causes, cause(field.ErrorTypeForbidden, "template."+path, "Forbidden: for this test"))
	}
	return causes
}
