// Package diagnosis explains why a model is in its current state, for kubectl gangway why and the console. It starts
// from the explanation of package plan/explain, and adds what the planner does not know about: container logs, the
// Gateway, policies and autoscalers.
package diagnosis

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/plan/explain"
)

// Result is the diagnosis of a model or of one of its Pods.
type Result struct {
	explain.Answer
	// Missing contains the API server's error messages for the objects that the user is not allowed to read. If there
	// are any, the diagnosis may be incomplete.
	Missing []string `json:"missing,omitempty"`
}

// Of returns the diagnosis of a model. Call CompleteExits on m first, so that the diagnosis can use the logs of exited
// containers.
func Of(ctx context.Context, c client.Reader, m evidence.Model) (Result, error) {
	if err := readCapacity(ctx, c, &m); err != nil {
		return Result{}, err
	}
	a := Result{Missing: slices.Clip(m.Missing)}
	if m.ModelServing != nil {
		a.Answer = explain.ModelServing(*m.ModelServing, m.Observed)
	} else {
		a.Answer = explain.VLLMService(*m.VLLMService, m.Observed)
	}
	a.addGatewayProblems(m)
	for _, add := range []func(context.Context, client.Reader, evidence.Model) error{
		a.addDeletedTemplates, a.addAlternateModels, a.addQueues, a.addPolicies, a.addUncoveredRoutes, a.addAutoscalers,
	} {
		if err := add(ctx, c, m); err != nil {
			return a, err
		}
	}
	return a, nil
}

// OfPod returns the diagnosis of one of the model's Pods. known is false if there is no information about a Pod with
// that name.
func OfPod(ctx context.Context, c client.Reader, m evidence.Model, pod string) (a Result, known bool, err error) {
	if err := readCapacity(ctx, c, &m); err != nil {
		return a, false, err
	}
	a.Missing = m.Missing
	if m.ModelServing != nil {
		a.Answer, known = explain.Pod(*m.ModelServing, m.Observed, pod)
	} else {
		a.Answer, known = explain.VLLMServicePod(*m.VLLMService, m.Observed, pod)
	}
	return a, known, nil
}

// readCapacity adds the cluster's capacity to m. It reads the nodes and their Pods only if the model is waiting for
// nodes or for quota, because a large cluster has many of them.
func readCapacity(ctx context.Context, c client.Reader, m *evidence.Model) error {
	model := m.View()
	lacksNodes := slices.ContainsFunc(evidence.Pods(m), func(pod *corev1.Pod) bool { return pod.Spec.NodeName == "" })
	lacksQuota := slices.ContainsFunc(model.Conditions, func(c metav1.Condition) bool { return capacity.IsQuotaRefusal(c.Message) })
	if !lacksNodes && !lacksQuota {
		return readDevices(ctx, c, m)
	}
	found, err := nodeinventory.Read(ctx, c, model.ID.Namespace)
	if err != nil {
		return err
	}
	m.Capacity = &found.View
	if lacksNodes {
		m.Missing = slices.Concat(m.Missing, found.Missing)
	}
	m.Capacity.HolderScalers = holderScalers(ctx, c)
	m.Capacity.Scalers, err = modelautoscalers.ReadScalers(ctx, c, model.ID)
	if apierrors.IsForbidden(err) {
		m.Missing = append(slices.Clip(m.Missing), err.Error())
		return nil
	}
	return err
}
