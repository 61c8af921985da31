package webhooks

import (
	"context"
	"fmt"
	"net/http"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/kube/accessreview"
)

// permissions uses SubjectAccessReviews to check what the sender of an admission request is allowed to do, and caches
// the results briefly.
type permissions struct {
	reviews *accessreview.Reviews
}

const (
	allowedTTL = 30 * time.Second
	deniedTTL  = 5 * time.Second
)

func newPermissions(config *rest.Config, httpClient *http.Client) (*permissions, error) {
	reviews, err := accessreview.NewReviews(config, httpClient, accessreview.TTL{Allowed: allowedTTL, Denied: deniedTTL})
	if err != nil {
		return nil, err
	}
	return &permissions{reviews}, nil
}

var (
	gatewaysResource = schema.GroupVersionResource{Group: gatewayv1.GroupName, Version: gatewayv1.GroupVersion.Version, Resource: "gateways"}
	podsResource     = corev1.SchemeGroupVersion.WithResource("pods")
)

// isAllowed reports whether the sender of the admission request in ctx may perform verb on a resource. It returns false
// if the check fails.
func (p *permissions) isAllowed(ctx context.Context, verb string, resource schema.GroupVersionResource, namespace, name string) bool {
	req, err := admission.RequestFromContext(ctx)
	if err != nil {
		return false
	}
	allowed, err := p.check(ctx, &req.UserInfo, verb, resource, namespace, name)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Permissions of the requester not known")
	}
	return allowed
}

func (p *permissions) check(ctx context.Context, requester *authenticationv1.UserInfo, verb string, resource schema.GroupVersionResource, namespace, name string) (bool, error) {
	review := accessreview.About(requester)
	review.Spec.ResourceAttributes = &authorizationv1.ResourceAttributes{
		Verb: verb, Namespace: namespace, Group: resource.Group, Version: resource.Version, Resource: resource.Resource, Name: name,
	}
	allowed, err := p.reviews.Allowed(ctx, review)
	if err != nil {
		return false, fmt.Errorf("check whether %q can %s %s in namespace %q: %w", requester.Username, verb, resource.Resource, namespace, err)
	}
	return allowed, nil
}
