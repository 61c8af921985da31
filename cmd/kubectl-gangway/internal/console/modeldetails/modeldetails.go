// Package modeldetails says what a model is: its weights, and the engine, image, flags and GPUs of each role. It describes the
// Pods that the spec asks for, with all that Gangway adds to them, and shows no secret.
package modeldetails

import (
	"cmp"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// Model is the description of a ModelServing or VLLMService.
type Model struct {
	// Weights is nil without spec.weights. Each server then names its own.
	Weights *Weights
	Servers []Server
}

// Weights are those that Gangway downloads.
type Weights struct {
	Model, Revision string
	// Commit is empty until the download has found it, and if the Revision is the commit.
	Commit string
	// Location says where the files are, such as "on claim models".
	Location string
	// Additional repositories are in the same place.
	Additional []Weights
}

// OfModelServing describes the revision that new Pods get. That revision can have the defaults of an earlier Gangway.
func OfModelServing(s *state.Snapshot) Model {
	ms, template := s.ModelServing, templateOf(s)
	out := Model{Weights: weightsOf(ms.Spec.Weights, "", ms.Status.Weights)}
	model := modelinfo.Template(template).EngineModel(engine.RouteOf(ms))
	for i := range model.Roles {
		role := &model.Roles[i]
		replicas := revision.RoleReplicas(ms, template, role.Name)
		out.add(model.Entry(role), replicas)
		if worker := model.Worker(role); worker != nil {
			out.add(worker, replicas*int(role.WorkerReplicas))
		}
	}
	return out
}

func templateOf(s *state.Snapshot) revision.Template {
	if update, _, _, err := revision.Resolve(s.ModelServing, s.Revisions); err == nil {
		if template, err := revision.Decode(update); err == nil {
			return template
		}
	}
	return revision.TemplateOf(s.ModelServing) // The status reports a revision that cannot be read.
}

// OfVLLMService describes the Deployment if that follows the spec, because it can have the defaults of an earlier Gangway.
func OfVLLMService(s *vllm.Snapshot) Model {
	v, deployment := s.VLLMService, s.Deployment
	isBehind := v.Status.ObservedGeneration != v.Generation || meta.IsStatusConditionFalse(v.Status.Conditions, workloadv1alpha1.ConditionWeightsReady)
	if deployment == nil || !metav1.IsControlledBy(deployment, v) || isBehind {
		deployment = vllm.Deployment(v)
	}
	out := Model{Weights: weightsOf(v.Spec.Weights, v.Spec.ModelPath, v.Status.Weights)}
	out.add(readVLLM(&deployment.Spec.Template.Spec), int(ptr.Deref(v.Spec.Replicas, 1)))
	return out
}

// readVLLM needs no sign of the engine, because a VLLMService always runs vLLM, as its only container.
func readVLLM(pod *corev1.PodSpec) *engine.Server {
	return engine.VLLM.Read(&workloadv1alpha1.PodTemplateSpec{Spec: *pod}, 0, engine.RoleContext{})
}

func (m *Model) add(s *engine.Server, pods int) {
	server := serverOf(s, pods)
	if m.Weights != nil {
		server.Weights = ""
	}
	m.Servers = append(m.Servers, server)
}

func weightsOf(spec *workloadv1alpha1.WeightsSpec, defaultModel string, downloads []workloadv1alpha1.WeightsStatus) *Weights {
	if spec == nil {
		return nil
	}
	w := &Weights{Model: cmp.Or(spec.Model, defaultModel), Revision: cmp.Or(spec.Revision, "main"), Location: "in each Pod"}
	switch {
	case spec.ClaimName != "":
		w.Location = "on claim " + spec.ClaimName
	case spec.HostPath != "":
		w.Location = fmt.Sprintf("in %s on each node", spec.HostPath)
	}
	// The first download is that of the spec, once Gangway has processed the spec.
	if len(downloads) > 0 && downloads[0].Model == w.Model && downloads[0].Revision == w.Revision && downloads[0].Commit != w.Revision {
		w.Commit = downloads[0].Commit
	}
	for _, a := range spec.Additional {
		w.Additional = append(w.Additional, additionalOf(a, downloads))
	}
	return w
}

func additionalOf(spec workloadv1alpha1.AdditionalWeights, downloads []workloadv1alpha1.WeightsStatus) Weights {
	w := Weights{Model: spec.Model, Revision: cmp.Or(spec.Revision, "main")}
	if len(downloads) == 0 {
		return w
	}
	for _, a := range downloads[0].Additional {
		if a.Model == w.Model && a.Revision == w.Revision && a.Commit != w.Revision {
			w.Commit = a.Commit
		}
	}
	return w
}
