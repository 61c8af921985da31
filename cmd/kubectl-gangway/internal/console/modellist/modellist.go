// Package modellist lists the models that the console's user can see, along with what kubectl gangway status and why
// report about them.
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

// Model summarizes a model from its own object, without reading any Pods.
type Model struct {
	modelstatus.Model
	ID     modelinfo.ID
	Object client.Object
	Phase  Phase
	// GPUsOfReplica is the number of GPUs that the spec requests for one replica: a ServingGroup, or a Pod of a
	// VLLMService.
	GPUsOfReplica int64
	// ExtraGPUs is the number of GPUs of Pods beyond the spec's replicas, such as a rollout's surge Pods.
	ExtraGPUs int64
	// Meter is the name under which Gateways report the model's traffic. It is empty if a ModelServing and a
	// VLLMService have the same namespace and name, and this one has no address. See separateNamesakes.
	Meter string
}

// NewModel returns the summary of obj, which must be a ModelServing or a VLLMService.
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

// GPUs returns the total number of GPUs that the model currently requests.
func (m Model) GPUs() int64 {
	if m.Phase.Tone == Resting {
		return 0
	}
	return m.GPUsOfReplica*int64(m.Replicas) + m.ExtraGPUs
}

// Listing is the list of models that the user can see, sorted so that models with problems come first.
type Listing struct {
	Models []Model
	// Namespace is the namespace that was listed, or empty for all namespaces. IsNarrowed is true if the user asked for
	// all namespaces but is not allowed to list them.
	Namespace  string
	IsNarrowed bool
	// Missing contains the API server's error messages for the kinds that the user is not allowed to read.
	Missing []string
}

// Find returns the model with the given ID, or false if the listing does not contain it.
func (l Listing) Find(id modelinfo.ID) (Model, bool) {
	i := slices.IndexFunc(l.Models, func(m Model) bool { return m.ID == id })
	if i < 0 {
		return Model{}, false
	}
	return l.Models[i], true
}

// Lister lists the models in Namespace, or in all namespaces if Namespace is empty.
type Lister struct {
	Reader    client.Reader
	Namespace string
	// Fallback is the namespace to list if the user is not allowed to list all namespaces.
	Fallback string
}

// List returns the current models, sorted so that models with problems come first.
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

// separateNamesakes decides which model gets the traffic if a ModelServing and a VLLMService have the same namespace
// and name. Traffic reports do not include the kind, but only one of the two can own the route with that name and
// therefore have an address. It clears Meter on a model without an address.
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
