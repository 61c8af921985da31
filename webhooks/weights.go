package webhooks

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// weightsClaim is the result of looking up the PersistentVolumeClaim that stores a model's weights. Its fields are the
// arguments of validating.WeightsClaim.
type weightsClaim struct {
	model      metav1.Object
	name       string
	claim      *corev1.PersistentVolumeClaim
	autoscaler string
}

// warnings returns the warnings about the weights' PersistentVolumeClaim. It returns nil if w is nil.
func (w *weightsClaim) warnings() []validating.Warning {
	if w == nil {
		return nil
	}
	return validating.WeightsClaim(w.model, w.name, w.claim, w.autoscaler)
}

// observeWeightsClaim reads the PersistentVolumeClaim for a model's weights in parallel with the request's other
// lookups, so that computing a warning cannot cause a timeout.
func (c *clusterReader) observeWeightsClaim(ctx context.Context, model metav1.Object) <-chan *weightsClaim {
	observed := make(chan *weightsClaim, 1)
	go func() { observed <- readWeightsClaim(ctx, c.live, model) }()
	return observed
}

// readWeightsClaim looks up the PersistentVolumeClaim for a model's weights, and any autoscaler that can add replicas
// to the model. It returns nil if the model does not name a claim or the lookup fails. live must not be a cache,
// because a single kubectl apply creates a claim and its model within milliseconds. pending lists autoscalers that have
// not been stored yet.
func readWeightsClaim(ctx context.Context, live client.Reader, model metav1.Object, pending ...gangwayv1alpha1.ModelAutoscaler) *weightsClaim {
	view := modelinfo.Of(model)
	name := ptr.Deref(view.Weights, workloadv1alpha1.WeightsSpec{}).ClaimName
	if len(validation.IsDNS1123Subdomain(name)) > 0 {
		return nil // The model does not name a claim, or validation rejects the name.
	}
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	// The manager has permission to list PersistentVolumeClaims, but not to get them.
	var claims corev1.PersistentVolumeClaimList
	if err := live.List(ctx, &claims, client.InNamespace(model.GetNamespace()), client.MatchingFields{"metadata.name": name}); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Claim of the weights not checked")
		return nil
	}
	if len(claims.Items) == 0 {
		return &weightsClaim{model: model, name: name}
	}
	autoscaler, err := modelautoscalers.FindGrowing(ctx, live, view.ID, pending...)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Autoscalers not compared with the claim of the weights")
	}
	return &weightsClaim{model: model, name: name, claim: &claims.Items[0], autoscaler: autoscaler}
}
