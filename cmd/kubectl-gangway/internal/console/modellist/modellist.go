// Package modellist has the models that a user can see, with what kubectl gangway status and why say of them.
package modellist

import (
	"cmp"
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/allocation"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

func newObject(id modelinfo.ID) client.Object {
	if id.Kind == modelinfo.VLLMService {
		return &aiinfrav1alpha1.VLLMService{}
	}
	return &workloadv1alpha1.ModelServing{}
}

// Model is what a model's own object says. Reading it needs no Pod.
type Model struct {
	modelstatus.Model
	ID     modelinfo.ID
	Object client.Object
	Phase  Phase
	// GPUsOfReplica are the GPUs that the spec requests for one ServingGroup or Pod.
	GPUsOfReplica int64
	// ExtraGPUs belong to Pods beyond the spec, such as the surge of a rollout.
	ExtraGPUs int64
	// Meter is its name in the traffic of Gateways; empty if that belongs to a model of the other kind.
	Meter string
}

// NewModel takes a ModelServing or VLLMService.
func NewModel(obj client.Object) Model { return newModel(obj, nil) }

func newModel(obj client.Object, dra *capacity.DRA) Model {
	m := Model{
		Model: modelstatus.Reported(obj), Object: obj, Meter: obj.GetNamespace() + "/" + obj.GetName(),
		GPUsOfReplica: allocation.GPUsOfReplica(dra, obj), ExtraGPUs: allocation.ExtraGPUs(dra, obj),
	}
	view := modelinfo.Of(obj)
	m.ID, m.Address, m.Phase = view.ID, view.Address, phaseOf(m.Model, view.Conditions)
	return m
}

// GPUs returns how many GPUs the model requests now.
func (m Model) GPUs() int64 {
	if m.Phase.Tone == Resting {
		return 0
	}
	return m.GPUsOfReplica*int64(m.Replicas) + m.ExtraGPUs
}

// Listing has the models with problems first.
type Listing struct {
	Models []Model
	// Namespace is empty for all. IsNarrowed says that the user has asked for all, but may not list them.
	Namespace  string
	IsNarrowed bool
	// Missing is what the user may not read, in the words of the API server.
	Missing []string
}

// Find returns false for a model that does not exist.
func (l Listing) Find(id modelinfo.ID) (Model, bool) {
	i := slices.IndexFunc(l.Models, func(m Model) bool { return m.ID == id })
	if i < 0 {
		return Model{}, false
	}
	return l.Models[i], true
}

// Lister lists the models of a namespace, or of all for "".
type Lister struct {
	Reader    client.Reader
	Namespace string
	// Fallback is the namespace for a user who may not list all.
	Fallback string
}

// List returns the models as they are now.
func (l Lister) List(ctx context.Context) (Listing, error) {
	out := Listing{Namespace: l.Namespace}
	objects, missing, err := modelstatus.List(ctx, l.Reader, l.Namespace)
	if apierrors.IsForbidden(err) && l.Namespace == "" {
		out.Namespace, out.IsNarrowed = l.Fallback, true
		objects, missing, err = modelstatus.List(ctx, l.Reader, l.Fallback)
	}
	if err != nil {
		return out, err
	}
	out.Missing = missing
	var dra *capacity.DRA
	if slices.ContainsFunc(objects, allocation.UsesClaims) {
		dra = nodeinventory.ClaimSpecs(ctx, l.Reader, cmp.Or(out.Namespace, l.Fallback))
	}
	for _, obj := range objects {
		out.Models = append(out.Models, newModel(obj, dra))
	}
	separateNamesakes(out.Models)
	slices.SortFunc(out.Models, func(a, b Model) int {
		return cmp.Or(cmp.Compare(a.Phase.Tone, b.Phase.Tone), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
	})
	return out, nil
}

// separateNamesakes handles a ModelServing and a VLLMService of one name. Traffic has no kind, but only one of the two can own
// the route of that name, and so have an address.
func separateNamesakes(models []Model) {
	count := map[string]int{}
	for i := range models {
		count[models[i].Meter]++
	}
	for i := range models {
		if m := &models[i]; count[m.Meter] > 1 && m.Address == "" {
			m.Meter = ""
		}
	}
}
