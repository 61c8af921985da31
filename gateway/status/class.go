package status

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/gateway-api/pkg/consts"

	"github.com/gangway-serving/gangway/gateway/features"
	"github.com/gangway-serving/gangway/gateway/infra"
)

// oldestVersion and newestVersion bound the supported Gateway API releases.
var oldestVersion, newestVersion = version.MajorMinor(1, 1), version.MustParse(consts.BundleVersion)

// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=gatewayclasses,verbs=get;list;watch
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=gatewayclasses/status,verbs=update
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,verbs=get;list;watch

func (w *Writer) reconcileClass(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	class := &gatewayv1.GatewayClass{}
	if err := w.client.Get(ctx, request.NamespacedName, class); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if class.Spec.ControllerName != w.options.ControllerName {
		return reconcile.Result{}, nil
	}
	crds, err := w.readCRDs(ctx)
	if err != nil {
		return reconcile.Result{}, err
	}
	accepted := metav1.Condition{
		Type:    string(gatewayv1.GatewayClassConditionStatusAccepted),
		Status:  metav1.ConditionTrue,
		Reason:  string(gatewayv1.GatewayClassReasonAccepted),
		Message: "The GatewayClass is accepted",
	}
	if _, err := infra.ClassParameters(ctx, w.dataPlanes, w.options.Namespace, class, infra.Parameters{Proxy: infra.ProxyGangway}); err != nil {
		accepted.Status, accepted.Reason, accepted.Message = metav1.ConditionFalse, string(gatewayv1.GatewayClassReasonInvalidParameters), err.Error()
	}
	conditions, err := w.withUnknownFields(ctx, class, []metav1.Condition{accepted, supportedVersion(crds)})
	if err != nil {
		return reconcile.Result{}, err
	}
	for i := range conditions {
		conditions[i].ObservedGeneration = class.Generation
	}
	next := gatewayv1.GatewayClassStatus{Conditions: mergeConditions(class.Status.Conditions, conditions)}
	if slices.ContainsFunc(crds, storesFeatures) {
		for _, name := range features.Supported() {
			next.SupportedFeatures = append(next.SupportedFeatures, gatewayv1.SupportedFeature{Name: gatewayv1.FeatureName(name)})
		}
	}
	if !equality.Semantic.DeepEqual(class.Status, next) {
		class.Status = next
		if _, err := w.update(ctx, class); err != nil {
			return reconcile.Result{}, err
		}
	}
	return reconcile.Result{}, nil
}

// classesWith returns a reconcile request for each GatewayClass whose parametersRef names the ConfigMap.
func (w *Writer) classesWith(ctx context.Context, parameters *corev1.ConfigMap) []reconcile.Request {
	return w.classes(ctx, func(c *gatewayv1.GatewayClass) bool {
		return c.Spec.ParametersRef != nil && c.Spec.ParametersRef.Name == parameters.Name
	})
}

// classesOfCRD returns a reconcile request for every GatewayClass if the CRD belongs to the Gateway API.
func (w *Writer) classesOfCRD(ctx context.Context, crd client.Object) []reconcile.Request {
	if !strings.HasSuffix(crd.GetName(), "."+gatewayv1.GroupName) {
		return nil
	}
	return w.classes(ctx, func(*gatewayv1.GatewayClass) bool { return true })
}

func (w *Writer) classes(ctx context.Context, concerns func(*gatewayv1.GatewayClass) bool) []reconcile.Request {
	classes := &gatewayv1.GatewayClassList{}
	if err := w.client.List(ctx, classes, client.UnsafeDisableDeepCopy); err != nil {
		return nil // Without the CRD there is no GatewayClass.
	}
	var requests []reconcile.Request
	for i := range classes.Items {
		if concerns(&classes.Items[i]) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&classes.Items[i])})
		}
	}
	return requests
}

// readCRDs returns the Gateway API CRDs that are installed.
func (w *Writer) readCRDs(ctx context.Context) (crds []*apiextensionsv1.CustomResourceDefinition, _ error) {
	for _, resource := range []string{
		"gatewayclasses", "gateways", "listenersets", "httproutes", "grpcroutes", "tlsroutes", "tcproutes", "udproutes", "referencegrants", "backendtlspolicies",
	} {
		crd := &apiextensionsv1.CustomResourceDefinition{}
		err := w.live.Get(ctx, client.ObjectKey{Name: resource + "." + gatewayv1.GroupName}, crd)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("read the version of the CRD of %s: %w", resource, err)
		}
		crds = append(crds, crd)
	}
	return crds, nil
}

// storesFeatures reports whether a CRD defines status.supportedFeatures in its current form, a list of objects. Older
// CRDs drop the field, and the CRD from the experimental channel of 1.1 would reject the whole status.
func storesFeatures(crd *apiextensionsv1.CustomResourceDefinition) bool {
	return slices.ContainsFunc(crd.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool {
		if v.Schema == nil || v.Schema.OpenAPIV3Schema == nil {
			return false
		}
		items := v.Schema.OpenAPIV3Schema.Properties["status"].Properties["supportedFeatures"].Items
		return items != nil && items.Schema != nil && items.Schema.Type == "object"
	})
}

// supportedVersion returns the SupportedVersion condition for the installed CRDs. With an unsupported version, Gangway
// still uses the kinds that are the same as in its own version.
func supportedVersion(crds []*apiextensionsv1.CustomResourceDefinition) metav1.Condition {
	for _, crd := range crds {
		installed := crd.Annotations[consts.BundleVersionAnnotation]
		if v, err := version.ParseSemantic(installed); err != nil || v.LessThan(oldestVersion) || v.Major() > newestVersion.Major() || v.Minor() > newestVersion.Minor() {
			return metav1.Condition{
				Type:   string(gatewayv1.GatewayClassConditionStatusSupportedVersion),
				Status: metav1.ConditionFalse,
				Reason: string(gatewayv1.GatewayClassReasonUnsupportedVersion),
				Message: fmt.Sprintf("CRD %s is from Gateway API version %q; Gangway supports v%s to %s and ignores kinds and fields that differ. Install %s",
					crd.Name, installed, oldestVersion, consts.BundleVersion, consts.BundleVersion),
			}
		}
	}
	return metav1.Condition{
		Type:    string(gatewayv1.GatewayClassConditionStatusSupportedVersion),
		Status:  metav1.ConditionTrue,
		Reason:  string(gatewayv1.GatewayClassReasonSupportedVersion),
		Message: "The Gateway API version is supported",
	}
}
