package vllm

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/vllmspec"
	"github.com/gangway-serving/gangway/plan/internal/apiserverdefaults"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// containerName is the name of the container that runs vLLM.
const containerName = "vllm"

// annotationPodAnnotations lists the keys of spec.podAnnotations on the Deployment, so that they can be removed from
// the Pod template later.
const annotationPodAnnotations = "gangway.dev/pod-annotations"

// Deployment returns a new Deployment for a VLLMService, without its record, without the mounts for spec.weights and
// without the defaults that depend on the Gateway.
func Deployment(v *aiinfrav1alpha1.VLLMService) *appsv1.Deployment {
	src := sourceOf(v)
	return newDeployment(v, &record{Source: src, Template: src.template(0)})
}

func newDeployment(v *aiinfrav1alpha1.VLLMService, r *record) *appsv1.Deployment {
	d := &appsv1.Deployment{
		APIVersion: appsv1.SchemeGroupVersion.String(), Kind: "Deployment",
		Namespace: v.Namespace, Name: names.Deployment(v.Name),
		Spec: appsv1.DeploymentSpec{
			// The selector is immutable, so it contains nothing that a user can change.
			Selector: &metav1.LabelSelector{MatchLabels: selector(v)},
		},
	}
	setDeployment(d, v, r)
	return d
}

// deploymentUpdate returns a copy of the owned Deployment with the desired fields, and whether the copy differs from
// the stored Deployment.
func deploymentUpdate(s Snapshot) (updated *appsv1.Deployment, changed bool) {
	updated = s.Deployment.DeepCopy()
	if s.awaitsWeights() {
		// The rest of the spec may work only with the new weights, so the Deployment scales with its existing template.
		updated.Spec.Replicas = new(s.replicas())
		updated.Spec.Strategy = strategy(s.VLLMService.Spec.Strategy)
		if s.deployed != nil {
			s.deployed.writeTo(&updated.ObjectMeta)
		}
	} else {
		setDeployment(updated, s.VLLMService, s.template.record)
		recordWeights(updated, s)
		s.template.writeTo(&updated.ObjectMeta)
	}
	*updated.Spec.Replicas -= s.withheld
	protectReadyPods(updated, s.Deployment)
	setQueue(updated, s)
	if s.template.ofOldPods != nil && !s.awaitsWeights() {
		updated.Spec.Template = *s.template.ofOldPods.DeepCopy()
	}
	finishMigration(updated, s.storedDeployment())
	return updated, !equality.Semantic.DeepEqual(s.storedDeployment(), updated)
}

// setDeployment sets all of a Deployment's fields except those that belong to other clients: the status, spec.paused,
// and their annotations on the Pod template.
func setDeployment(d *appsv1.Deployment, v *aiinfrav1alpha1.VLLMService, r *record) {
	in := route.ForVLLMService(v)
	in.Owner.SetMetadata(d, in.Labels, in.UserLabels)
	d.Spec.Replicas = new(ptr.Deref(v.Spec.Replicas, 1))
	d.Spec.Strategy = strategy(v.Spec.Strategy)
	d.Spec.MinReadySeconds = 0
	d.Spec.RevisionHistoryLimit = ptr.To[int32](10)
	// Add the drain time to the deadline, because a new Pod may have to wait for the GPUs of a draining Pod.
	deadline := int64(progressDeadlineSeconds(v)) + newTermination(&v.Spec, r.Source.WaitsForRequests).maxDrainSeconds
	d.Spec.ProgressDeadlineSeconds = new(int32(min(deadline, math.MaxInt32)))
	d.Spec.Template.Labels = maps.Clone(r.Template.Labels)
	d.Spec.Template.Annotations = podAnnotations(d, r.Template.Annotations)
	delete(d.Annotations, annotationPodAnnotations)
	if keys := slices.Sorted(maps.Keys(r.Template.Annotations)); len(keys) > 0 {
		metav1.SetMetaDataAnnotation(&d.ObjectMeta, annotationPodAnnotations, strings.Join(keys, ","))
	}
	if !equalPods(d.Spec.Template.Spec, r.Template.Spec) {
		d.Spec.Template.Spec = *r.Template.Spec.DeepCopy()
	}
}

// podAnnotations returns the Pod template's annotations: the model's own, plus those that other clients have added,
// for example with kubectl rollout restart.
func podAnnotations(d *appsv1.Deployment, own map[string]string) map[string]string {
	annotations := maps.Clone(d.Spec.Template.Annotations)
	if annotations == nil {
		return maps.Clone(own)
	}
	for key := range strings.SplitSeq(d.Annotations[annotationPodAnnotations], ",") {
		delete(annotations, key)
	}
	maps.Copy(annotations, own)
	return annotations
}

func selector(v *aiinfrav1alpha1.VLLMService) map[string]string {
	return map[string]string{names.LabelVLLMService: v.Name}
}

func podLabels(v *aiinfrav1alpha1.VLLMService) map[string]string {
	labels := map[string]string{}
	maps.Copy(labels, v.Spec.Labels)
	maps.Copy(labels, selector(v))
	return labels
}

func podSpec(v *aiinfrav1alpha1.VLLMService, waitsForRequests bool) corev1.PodSpec {
	s := v.Spec.DeepCopy()
	end := newTermination(s, waitsForRequests)
	addVolumes(s)
	for i := range s.InitContainers {
		c := &s.InitContainers[i]
		c.TerminationMessagePolicy = cmp.Or(c.TerminationMessagePolicy, corev1.TerminationMessageFallbackToLogsOnError)
	}
	for i := range s.TopologySpreadConstraints {
		// Without a selector, the scheduler would count no Pods, and the constraint would spread nothing.
		c := &s.TopologySpreadConstraints[i]
		c.LabelSelector = cmp.Or(c.LabelSelector, &metav1.LabelSelector{MatchLabels: selector(v)})
	}
	pod := corev1.PodSpec{
		InitContainers:     s.InitContainers,
		Containers:         []corev1.Container{container(v, s, end)},
		Volumes:            s.Volumes,
		ResourceClaims:     s.ResourceClaims,
		NodeSelector:       s.NodeSelector,
		HostIPC:            s.HostIPC,
		RuntimeClassName:   s.RuntimeClassName,
		SchedulerName:      cmp.Or(s.SchedulerName, corev1.DefaultSchedulerName),
		ImagePullSecrets:   s.ImagePullSecrets,
		Tolerations:        s.Tolerations,
		Affinity:           s.Affinity,
		PriorityClassName:  s.PriorityClassName,
		ServiceAccountName: s.ServiceAccountName,
		// The API server copies serviceAccountName to this field.
		DeprecatedServiceAccount: s.ServiceAccountName,
		// With service links, a Service named "vllm" sets VLLM_PORT=tcp://..., which vLLM rejects as an
		// invalid value of its own setting.
		EnableServiceLinks:            new(false),
		DNSPolicy:                     corev1.DNSClusterFirst,
		RestartPolicy:                 corev1.RestartPolicyAlways,
		SecurityContext:               cmp.Or(s.PodSecurityContext, &corev1.PodSecurityContext{}),
		TopologySpreadConstraints:     s.TopologySpreadConstraints,
		TerminationGracePeriodSeconds: new(end.gracePeriodSeconds()),
	}
	if s.Weights != nil {
		addWeightsHelpers(&pod, s.Weights)
	}
	return pod
}

func container(v *aiinfrav1alpha1.VLLMService, s *aiinfrav1alpha1.VLLMServiceSpec, end termination) corev1.Container {
	c := corev1.Container{
		Name:            containerName,
		Image:           s.Image,
		ImagePullPolicy: apiserverdefaults.PullPolicy(s.Image),
		Command:         s.Command,
		Args:            arguments(v, end),
		Ports: []corev1.ContainerPort{{
			Name: names.PortHTTP, ContainerPort: port(v), Protocol: corev1.ProtocolTCP,
		}},
		Env:                      defaultEnv(append(s.Env, end.env()...)),
		EnvFrom:                  s.EnvFrom,
		Resources:                defaultResources(s.Resources),
		VolumeMounts:             s.VolumeMounts,
		StartupProbe:             startupProbe(v),
		LivenessProbe:            livenessProbe(v),
		ReadinessProbe:           readinessProbe(v),
		Lifecycle:                end.lifecycle(port(v)),
		SecurityContext:          s.SecurityContext,
		TerminationMessagePath:   corev1.TerminationMessagePathDefault,
		TerminationMessagePolicy: corev1.TerminationMessageFallbackToLogsOnError,
	}
	vllmspec.Server(c).AddVariables(&c)
	return c
}

func isServer(c corev1.Container) bool { return c.Name == containerName }

// serverOf returns the container that runs vLLM, or nil if another client has removed it.
func serverOf(pod *corev1.PodSpec) *corev1.Container {
	if i := slices.IndexFunc(pod.Containers, isServer); i >= 0 {
		return &pod.Containers[i]
	}
	return nil
}

func port(v *aiinfrav1alpha1.VLLMService) int32 { return cmp.Or(v.Spec.Port, names.DefaultPort) }
