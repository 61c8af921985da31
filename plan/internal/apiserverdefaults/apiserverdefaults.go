// Package apiserverdefaults removes the default values that the API server sets in a Pod spec, so that specs can be
// hashed and compared whether or not they were defaulted.
package apiserverdefaults

import (
	"reflect"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Remove clears the fields of a Pod spec that have their default values. The hashes of stored revisions depend on the
// result.
func Remove(s *corev1.PodSpec) {
	removeDefault(&s.RestartPolicy, corev1.RestartPolicyAlways)
	removeDefault(&s.DNSPolicy, corev1.DNSClusterFirst)
	removeDefaultPtr(&s.TerminationGracePeriodSeconds, int64(corev1.DefaultTerminationGracePeriodSeconds))
	removeDefaultPtr(&s.EnableServiceLinks, corev1.DefaultEnableServiceLinks)
	removeEmpty(&s.SecurityContext)
	if s.ServiceAccountName == "" {
		s.ServiceAccountName = s.DeprecatedServiceAccount
	}
	s.DeprecatedServiceAccount = ""
	// The ServiceAccount admission plugin sets this default.
	removeDefault(&s.ServiceAccountName, "default")
	for i := range s.InitContainers {
		canonicalContainer(&s.InitContainers[i], s.HostNetwork)
	}
	for i := range s.Containers {
		canonicalContainer(&s.Containers[i], s.HostNetwork)
	}
	for i := range s.Volumes {
		canonicalVolume(&s.Volumes[i].VolumeSource)
	}
}

func canonicalContainer(c *corev1.Container, hostNetwork bool) {
	removeDefault(&c.TerminationMessagePath, corev1.TerminationMessagePathDefault)
	removeDefault(&c.TerminationMessagePolicy, corev1.TerminationMessageReadFile)
	removeDefault(&c.ImagePullPolicy, PullPolicy(c.Image))
	removeEmpty(&c.SecurityContext)
	if c.SecurityContext != nil {
		removeDefaultPtr(&c.SecurityContext.ProcMount, corev1.DefaultProcMount)
	}
	for i := range c.Ports {
		removeDefault(&c.Ports[i].Protocol, corev1.ProtocolTCP)
		if hostNetwork {
			removeDefault(&c.Ports[i].HostPort, c.Ports[i].ContainerPort)
		}
	}
	for i := range c.Env {
		if from := c.Env[i].ValueFrom; from != nil && from.FieldRef != nil {
			removeDefault(&from.FieldRef.APIVersion, "v1")
		}
	}
	canonicalResources(&c.Resources)
	for _, p := range []*corev1.Probe{c.LivenessProbe, c.ReadinessProbe, c.StartupProbe} {
		canonicalProbe(p)
	}
	if c.Lifecycle != nil {
		for _, h := range []*corev1.LifecycleHandler{c.Lifecycle.PostStart, c.Lifecycle.PreStop} {
			if h != nil {
				canonicalHTTPGet(h.HTTPGet)
			}
		}
	}
}

// canonicalResources removes requests that equal their limit, and empty lists. It applies only to containers, because
// the defaults of Pod-level requests also depend on the containers.
func canonicalResources(r *corev1.ResourceRequirements) {
	for name, limit := range r.Limits {
		if request, ok := r.Requests[name]; ok && request.Cmp(limit) == 0 {
			delete(r.Requests, name)
		}
	}
	if len(r.Requests) == 0 {
		r.Requests = nil
	}
	if len(r.Limits) == 0 {
		r.Limits = nil
	}
	if len(r.Claims) == 0 {
		r.Claims = nil
	}
}

func canonicalProbe(p *corev1.Probe) {
	if p == nil {
		return
	}
	removeDefault(&p.TimeoutSeconds, 1)
	removeDefault(&p.PeriodSeconds, 10)
	removeDefault(&p.SuccessThreshold, 1)
	removeDefault(&p.FailureThreshold, 3)
	canonicalHTTPGet(p.HTTPGet)
	if p.GRPC != nil {
		removeDefaultPtr(&p.GRPC.Service, "")
	}
}

func canonicalHTTPGet(h *corev1.HTTPGetAction) {
	if h == nil {
		return
	}
	removeDefault(&h.Path, "/")
	removeDefault(&h.Scheme, corev1.URISchemeHTTP)
}

func canonicalVolume(v *corev1.VolumeSource) {
	if v.Secret != nil {
		removeDefaultPtr(&v.Secret.DefaultMode, corev1.SecretVolumeSourceDefaultMode)
	}
	if v.ConfigMap != nil {
		removeDefaultPtr(&v.ConfigMap.DefaultMode, corev1.ConfigMapVolumeSourceDefaultMode)
	}
	if v.DownwardAPI != nil {
		removeDefaultPtr(&v.DownwardAPI.DefaultMode, corev1.DownwardAPIVolumeSourceDefaultMode)
		canonicalDownwardItems(v.DownwardAPI.Items)
	}
	if v.HostPath != nil {
		removeDefaultPtr(&v.HostPath.Type, corev1.HostPathUnset)
	}
	if v.Ephemeral != nil && v.Ephemeral.VolumeClaimTemplate != nil {
		removeDefaultPtr(&v.Ephemeral.VolumeClaimTemplate.Spec.VolumeMode, corev1.PersistentVolumeFilesystem)
	}
	if v.Projected == nil {
		return
	}
	removeDefaultPtr(&v.Projected.DefaultMode, corev1.ProjectedVolumeSourceDefaultMode)
	for i := range v.Projected.Sources {
		s := &v.Projected.Sources[i]
		if s.ServiceAccountToken != nil {
			removeDefaultPtr(&s.ServiceAccountToken.ExpirationSeconds, 60*60)
		}
		if s.DownwardAPI != nil {
			canonicalDownwardItems(s.DownwardAPI.Items)
		}
	}
}

func canonicalDownwardItems(items []corev1.DownwardAPIVolumeFile) {
	for i := range items {
		if items[i].FieldRef != nil {
			removeDefault(&items[i].FieldRef.APIVersion, "v1")
		}
	}
}

// PullPolicy returns the default pull policy for an image. That is Always if the tag is latest or the image has neither
// a tag nor a digest, and IfNotPresent otherwise.
func PullPolicy(image string) corev1.PullPolicy {
	name, _, hasDigest := strings.Cut(image, "@")
	_, tag, hasTag := strings.Cut(name[strings.LastIndex(name, "/")+1:], ":")
	impliesLatest := !hasTag && !hasDigest
	if tag == "latest" || impliesLatest {
		return corev1.PullAlways
	}
	return corev1.PullIfNotPresent
}

func removeDefault[T comparable](field *T, def T) {
	if *field == def {
		var zero T
		*field = zero
	}
}

func removeDefaultPtr[T comparable](field **T, def T) {
	if *field != nil && **field == def {
		*field = nil
	}
}

func removeEmpty[T any](field **T) {
	if *field != nil && reflect.ValueOf(**field).IsZero() {
		*field = nil
	}
}
