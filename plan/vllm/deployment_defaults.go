package vllm

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/internal/apiserverdefaults"
)

// This file applies the API server's defaults to the fields that users set (see pkg/apis/core/v1/defaults.go and
// pkg/apis/apps/v1/defaults.go in Kubernetes). Without these defaults, every reconciliation would find a difference and
// update the Deployment.

// equalPods reports whether two Pod specs differ at most in what normalizePod removes.
func equalPods(a, b corev1.PodSpec) bool {
	return equality.Semantic.DeepEqual(normalizePod(a), normalizePod(b))
}

// normalizePod removes the defaulted values in volumes and init containers, which have too many defaults to set. It
// also removes the resources of Gangway's init containers that are adjusted to the namespace when the Deployment is
// written.
func normalizePod(pod corev1.PodSpec) corev1.PodSpec {
	parts := (&corev1.PodSpec{Volumes: pod.Volumes, InitContainers: pod.InitContainers}).DeepCopy()
	apiserverdefaults.Remove(parts)
	initcontainer.RemoveConcessions(parts)
	for _, v := range parts.Volumes {
		if v.Image != nil && v.Image.PullPolicy == "" {
			v.Image.PullPolicy = apiserverdefaults.PullPolicy(v.Image.Reference)
		}
	}
	pod.Volumes, pod.InitContainers = parts.Volumes, parts.InitContainers
	return pod
}

func defaultEnv(env []corev1.EnvVar) []corev1.EnvVar {
	for i := range env {
		from := env[i].ValueFrom
		if from == nil {
			continue
		}
		if from.FieldRef != nil && from.FieldRef.APIVersion == "" {
			from.FieldRef.APIVersion = "v1"
		}
		if from.FileKeyRef != nil && from.FileKeyRef.Optional == nil {
			from.FileKeyRef.Optional = new(false)
		}
		// The API server stores an omitted quantity as 0.
		if from.ResourceFieldRef != nil && from.ResourceFieldRef.Divisor.IsZero() {
			from.ResourceFieldRef.Divisor = resource.MustParse("0")
		}
	}
	return env
}

// defaultResources rounds resource quantities up to thousandths, as the API server does.
func defaultResources(r corev1.ResourceRequirements) corev1.ResourceRequirements {
	for _, list := range []corev1.ResourceList{r.Requests, r.Limits} {
		for name, quantity := range list {
			quantity.RoundUp(resource.Milli)
			list[name] = quantity
		}
	}
	return r
}

// strategy returns s with its defaults applied. maxSurge defaults to 0, because a surge Pod does not fit on a full GPU
// node. If maxUnavailable is 0, maxSurge defaults to 1.
func strategy(s *appsv1.DeploymentStrategy) appsv1.DeploymentStrategy {
	if s == nil {
		s = &appsv1.DeploymentStrategy{}
	}
	out := *s.DeepCopy()
	if out.Type == "" {
		out.Type = appsv1.RollingUpdateDeploymentStrategyType
	}
	if out.Type != appsv1.RollingUpdateDeploymentStrategyType {
		return out
	}
	if out.RollingUpdate == nil {
		out.RollingUpdate = &appsv1.RollingUpdateDeployment{}
	}
	rolling := out.RollingUpdate
	if rolling.MaxUnavailable == nil {
		rolling.MaxUnavailable = new(intstr.FromInt32(1))
	}
	if rolling.MaxSurge == nil {
		surge := int32(0)
		if isZero(*rolling.MaxUnavailable) {
			surge = 1
		}
		rolling.MaxSurge = new(intstr.FromInt32(surge))
	}
	return out
}

func isZero(v intstr.IntOrString) bool {
	n, err := intstr.GetScaledValueFromIntOrPercent(&v, 100, true)
	return err == nil && n == 0
}
