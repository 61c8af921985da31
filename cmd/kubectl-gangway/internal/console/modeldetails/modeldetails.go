// Package modeldetails describes a model for the console: its weights, and each role's engine, image, flags and GPUs.
// It describes the Pods that the spec asks for, including everything that Gangway adds to them, and masks secrets.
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

// Model describes the weights and servers of a ModelServing or VLLMService.
type Model struct {
	// Weights is nil if spec.weights is not set. In that case, each Server names its own weights.
	Weights *Weights
	Servers []Server
}

// Weights describes model weights that Gangway downloads.
type Weights struct {
	Model, Revision string
	// Commit is the commit that Revision resolved to. It is empty until the download has resolved it, and also if
	// Revision is itself the commit.
	Commit string
	// Location says where the files are stored, such as "on claim models".
	Location string
	// Additional lists further repositories, which are stored in the same location.
	Additional []Weights
}

// OfModelServing describes the revision that a ModelServing's new Pods get. That revision may contain the defaults of
// an earlier Gangway release.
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
	return revision.TemplateOf(s.ModelServing) // The model's status already reports an unreadable revision.
}

// OfVLLMService describes a VLLMService. It uses the existing Deployment if that is up to date with the spec, because
// the Deployment may contain the defaults of an earlier Gangway release. Otherwise it uses the Deployment that the spec
// would produce.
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

// readVLLM reads the server in a VLLMService's Pod. It skips engine detection, because a VLLMService always runs vLLM
// as its only container.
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
	// The first download in the status belongs to the current spec, but only once Gangway has processed that spec.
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
