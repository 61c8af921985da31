// Package evidence reads all the objects that explain a model's state, so that the plugin's commands and the console
// can analyze the same data.
package evidence

import (
	"context"
	"fmt"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/cluster"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// Model holds the objects that package explain needs to explain the state of a ModelServing or VLLMService.
type Model struct {
	// ModelServing and VLLMService are the planner's input for each kind of model. Exactly one of them is set.
	ModelServing *state.Snapshot
	VLLMService  *vllm.Snapshot
	explain.Observed
	// Missing contains the API server's error messages for the objects that the user is not allowed to read.
	Missing []string
}

// Observer gathers the planner's input for a model. observe.Observer implements it.
type Observer interface {
	ModelServing(context.Context, *workloadv1alpha1.ModelServing) (state.Snapshot, error)
	VLLMService(context.Context, *aiinfrav1alpha1.VLLMService) (vllm.Snapshot, error)
	Missing() []string
}

// Read gathers the objects that explain the state of obj, which is a ModelServing or VLLMService: the planner's input,
// Events, nodes and the leader's Lease.
func Read(ctx context.Context, observer Observer, c client.Reader, obj client.Object, now func() time.Time) (m Model, _ error) {
	if err := m.readEvents(ctx, c, obj.GetNamespace()); err != nil {
		return m, err
	}
	switch obj := obj.(type) {
	case *workloadv1alpha1.ModelServing:
		s, err := observer.ModelServing(ctx, obj)
		if err != nil {
			return m, err
		}
		s.Nodes, err = withNodesOf(ctx, c, s.Pods, s.Nodes)
		if err != nil {
			return m, err
		}
		m.ModelServing = &s
	case *aiinfrav1alpha1.VLLMService:
		s, err := observer.VLLMService(ctx, obj)
		if err != nil {
			return m, err
		}
		s.Nodes, err = withNodesOf(ctx, c, s.Pods, s.Nodes)
		if err != nil {
			return m, err
		}
		m.VLLMService = &s
	}
	m.Now = now()
	m.Missing = append(m.Missing, observer.Missing()...)
	return m, nil
}

// readEvents reads the Events of a namespace and the Lease of Gangway's leader. Permission errors are recorded in
// m.Missing instead of being returned.
func (m *Model) readEvents(ctx context.Context, c client.Reader, namespace string) error {
	var events corev1.EventList
	var leases coordinationv1.LeaseList
	for _, read := range []struct {
		list client.ObjectList
		opt  client.ListOption
	}{{&events, client.InNamespace(namespace)}, {&leases, client.MatchingFields{"metadata.name": cluster.LeaseName}}} {
		err := c.List(ctx, read.list, read.opt)
		if apierrors.IsForbidden(err) {
			m.Missing = append(m.Missing, err.Error())
		} else if err != nil {
			return fmt.Errorf("list %T: %w", read.list, err)
		}
	}
	m.Events = events.Items
	if leases.ResourceVersion != "" { // The user is allowed to list Leases.
		m.Leader = &coordinationv1.Lease{}
	}
	for i := range leases.Items {
		lease := &leases.Items[i]
		if m.Leader.Spec.RenewTime == nil || m.Leader.Spec.RenewTime.Before(lease.Spec.RenewTime) {
			m.Leader = lease
		}
	}
	return nil
}

// View returns the fields of the model's own object in a form that is common to both kinds of model.
func (m *Model) View() modelinfo.View {
	if m.ModelServing != nil {
		return modelinfo.Of(m.ModelServing.ModelServing)
	}
	return modelinfo.Of(m.VLLMService.VLLMService)
}

// Pods returns the model's Pods, whichever kind of model it is. The slice is not a copy.
func Pods(m *Model) []*corev1.Pod {
	if m.ModelServing != nil {
		return m.ModelServing.Pods
	}
	return m.VLLMService.Pods
}
