package validating_test

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

func template(change func(*workloadv1alpha1.PodTemplateSpec)) *workloadv1alpha1.ModelServing {
	return valid("sample").Role(MakeRole("prefill").Replicas(2).Port(8000).Entry(change).Obj()).Obj()
}

func container(change func(*corev1.Container)) *workloadv1alpha1.ModelServing {
	return template(func(t *workloadv1alpha1.PodTemplateSpec) { change(&t.Spec.Containers[0]) })
}

// dryRun returns the cluster state after the dry runs of one template.
func dryRun(result validating.PodTemplateResult) validating.ClusterState {
	result.Paths = append(result.Paths, "spec.template.roles[0].entryTemplate")
	s := installed
	s.PodTemplates = []validating.PodTemplateResult{result}
	return s
}

func cause(kind field.ErrorType, path, message string) metav1.StatusCause {
	return metav1.StatusCause{Type: metav1.CauseType(kind), Field: path, Message: message}
}

func podTemplateMessages() []messageCase {
	return []messageCase{
		{"a field that the API server drops", func() (field.ErrorList, []validating.Warning) {
			return validating.ModelServing(container(func(*corev1.Container) {}), dryRun(validating.PodTemplateResult{Dropped: []string{"spec.volumes[0].image"}}))
		}},
		{"a missing queue, and a priority without preemption", func() (field.ErrorList, []validating.Warning) {
			ms, s := template(func(t *workloadv1alpha1.PodTemplateSpec) { t.Spec.PriorityClassName = "high" }), installed
			v := volcano.Scheduler{Queue: volcano.Queue{Name: "gold", State: volcano.QueueMissing}}
			v.Support.PodGroups = true
			s.QueueRefusal, s.SchedulerIgnores = v.Refusal(), v.Ignored(ms)
			return validating.ModelServing(ms, s)
		}},
		created("images that are missing and malformed", template(func(t *workloadv1alpha1.PodTemplateSpec) {
			t.Spec.Containers[0].Image = ""
			t.Spec.InitContainers = []corev1.Container{{Name: "space", Image: " llm:1"}}
			t.Spec.Containers = append(t.Spec.Containers,
				corev1.Container{Name: "upper", Image: "registry.example/LLM:1"},
				corev1.Container{Name: "tags", Image: "llm:1:2"})
		})),
		created("an environment variable that Gangway sets", container(func(c *corev1.Container) {
			c.Env = []corev1.EnvVar{{Name: names.EnvGroupSize, Value: "4"}}
		})),
		created("reserved labels and annotations", template(func(t *workloadv1alpha1.PodTemplateSpec) {
			t.Metadata = &workloadv1alpha1.PodMetadata{
				Labels:      map[string]string{names.LabelRole: "x"},
				Annotations: map[string]string{names.AnnotationGroupName: "x"},
			}
		})),
		created("scheduler, host names and restart policies", template(func(t *workloadv1alpha1.PodTemplateSpec) {
			t.Spec.SchedulerName = "default-scheduler"
			t.Spec.Hostname, t.Spec.Subdomain, t.Spec.HostnameOverride = "server", "servers", new("server")
			t.Spec.RestartPolicy = corev1.RestartPolicyNever
			t.Spec.Containers[0].RestartPolicy = ptr.To(corev1.ContainerRestartPolicyNever)
		})),
		created("fields that the API server computes", template(func(t *workloadv1alpha1.PodTemplateSpec) {
			t.Spec.Priority, t.Spec.PreemptionPolicy = ptr.To[int32](1000), ptr.To(corev1.PreemptNever)
			t.Spec.Overhead = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")}
		})),
		created("a mount path and a topology key that no node supports", template(func(t *workloadv1alpha1.PodTemplateSpec) {
			t.Spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "a", MountPath: "/a:b"}}
			t.Spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{TopologyKey: "a zone"}}
		})),
		created("a field that the API server rejects in Pods only", template(func(t *workloadv1alpha1.PodTemplateSpec) {
			t.Spec.NodeName, t.Spec.SchedulingGates = "a", []corev1.PodSchedulingGate{{Name: "b"}}
		})),
		createdIn("a template that the API server rejects", valid("sample").Obj(), dryRun(validating.PodTemplateResult{
			Paths: []string{"spec.template.roles[1].workerTemplate"},
			Causes: []metav1.StatusCause{
				cause(field.ErrorTypeInvalid, "template.spec.containers[0].ports[0].containerPort", "Invalid value: 0: must be between 1 and 65535, inclusive"),
				cause(field.ErrorTypeInvalid, "template.labels", `Invalid value: "my app": a valid label must be an empty string`),
				cause(field.ErrorTypeRequired, "template.spec.containers[0].name", "Required value"),
				cause(field.ErrorTypeInvalid, "template.spec.containers[0].name", `Invalid value: "": must be a DNS label`),
				cause(field.ErrorTypeInvalid, "template.spec.containers[0].resources.limits[gpu]", `Invalid value: "gpu": must be a standard resource`),
				cause(field.ErrorTypeInvalid, "template.spec.containers[0].resources.limits[gpu]", `Invalid value: "gpu": must be a standard resource or fully qualified`),
				cause(field.ErrorTypeInvalid, "template.spec.dnsConfig", `Invalid value: {"nameservers":["a"]}: must have an address`),
				cause(field.ErrorTypeNotSupported, "template.spec.dnsPolicy", `Unsupported value: "Cluster": supported values: "ClusterFirst", "Default"`),
				cause("FieldValueUnheardOf", "template.spec.new", "New value: 7: must be even"),
			},
		})),
		createdIn("one field with an error of Gangway and of the API server", container(func(c *corev1.Container) { c.Image = "" }),
			dryRun(validating.PodTemplateResult{Causes: []metav1.StatusCause{
				cause(field.ErrorTypeRequired, "template.spec.containers[0].image", "Required value"),
			}})),
		createdIn("a Pod that the API server would reject", valid("sample").Obj(), dryRun(validating.PodTemplateResult{
			Rejection: "exceeded quota: gpus, requested: requests.nvidia.com/gpu=8, used: requests.nvidia.com/gpu=8, limited: requests.nvidia.com/gpu=8",
			Warnings: []string{
				`spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead`,
				`would violate PodSecurity "restricted:latest": runAsNonRoot != true`,
			},
		})),
		createdIn("a Pod that was not validated in time", valid("sample").Obj(), dryRun(validating.PodTemplateResult{
			NotChecked: "the API server or a webhook for Pods did not respond within 1 s",
		})),
	}
}
