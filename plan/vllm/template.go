package vllm

import (
	"maps"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

// A Deployment keeps its recorded Pod template until an edit changes the Pods. The template is generated only for a new
// Deployment or for such an edit, so a release can change its defaults without restarting Pods.

// wantedTemplate is the Pod template that the Deployment should have.
type wantedTemplate struct {
	*record
	// isEdited is true if the spec no longer fits the Deployment's template.
	isEdited bool
	// ofOldPods is the exact template of a ReplicaSet that the Deployment returns to, or nil.
	ofOldPods *corev1.PodTemplateSpec
}

// withRecord sets s.deployed.
func withRecord(s Snapshot) Snapshot {
	if !s.ownsDeployment() {
		return s
	}
	s.deployed = readRecord(s.Deployment)
	if s.deployed == nil {
		s.deployed = migrateDeployment(s)
	}
	return s
}

// withTemplate sets s.template. In order of preference, that is the Deployment's recorded template, the template of
// old Pods that still run, or a new template.
func withTemplate(s Snapshot) Snapshot {
	src := wantedSource(s)
	if kept := s.deployed.keptFor(src); kept != nil {
		s.template = wantedTemplate{record: kept}
		return s
	}
	s.template = revertedTemplate(s, src)
	if s.template.record == nil {
		s.template.record = &record{Source: src, Template: src.template(s.download.Bytes)}
	}
	s.template.isEdited = true
	return s
}

func wantedSource(s Snapshot) source {
	src := sourceWithWeights(s.VLLMService, s.download.Commit, s.download.Choice)
	src.WaitsForRequests = waitsForRequests(s)
	return src
}

// waitsForRequests reports whether the Pods of a new template wait for their open requests when they terminate. The
// wait is meant only for Gangway's own Gateway. Another Gateway may keep sending requests to a terminating Pod, and the
// wait would then never end. A model that leaves Gangway's Gateway keeps the wait.
func waitsForRequests(s Snapshot) bool {
	isBehindOwnGateway := s.Route.ControllerName == names.GatewayController || podreport.Read(s.Route.HTTPRoute, s.VLLMService.UID) != nil
	// The objects of one kubectl apply arrive in any order, so the Gateway may still appear. An unnecessary wait does
	// less harm than an interrupted stream.
	precedesGateway := s.Deployment == nil && s.Route.Installed && s.Route.Ref != nil && s.Route.Gateway == nil
	waitsAlready := s.deployed != nil && s.deployed.Source.WaitsForRequests
	return isBehindOwnGateway || precedesGateway || waitsAlready
}

// revertedTemplate returns the template of a running ReplicaSet that fits the source, or the zero value. If a user
// reverts an unfinished rollout, the old Pods stay only if the Deployment gets exactly that template again.
func revertedTemplate(s Snapshot, src source) wantedTemplate {
	for i := range s.RunningReplicaSets {
		set := &s.RunningReplicaSets[i]
		exact := set.Spec.Template.DeepCopy()
		delete(exact.Labels, appsv1.DefaultDeploymentUniqueLabelKey)
		template := exact.DeepCopy()
		if isSubmitted(template, s) {
			withdraw(template, s)
		}
		r := readRecord(set)
		if r == nil {
			r = migrateReplicaSet(s.VLLMService, set, template)
		}
		r = r.keptFor(src)
		// If the model has been restarted since, the old Pods are replaced anyway.
		if r == nil || !maps.Equal(template.Annotations, podAnnotations(s.Deployment, r.Template.Annotations)) {
			continue
		}
		if !maps.Equal(template.Labels, r.Template.Labels) || !equalPods(template.Spec, r.Template.Spec) {
			// An admission policy has changed the template and will do so again, or another client has changed it.
			return wantedTemplate{record: r}
		}
		return wantedTemplate{record: r, ofOldPods: exact}
	}
	return wantedTemplate{}
}
