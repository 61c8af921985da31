package status

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/kube/crdwatch"
)

// removedFields lists the fields of older experimental CRDs that the Go types lack, with the effect of ignoring each
// field.
var removedFields = []struct{ path, effect string }{
	{"spec.listeners.tls.frontendValidation", "a listener that terminates TLS is not served with it; remove that listener, " +
		"install Gateway API 1.4 or later, which drops the field, and add the listener again with spec.tls.frontend"},
	{"spec.backendTLS", "backends do not receive a client certificate; install Gateway API 1.4 or later, and use spec.tls.backend"},
	{"spec.rules.sessionPersistence.idleTimeout", "idle sessions do not expire; use absoluteTimeout"},
}

// maxChecked is the maximum number of cached results of checkRemovedFields.
const maxChecked = 4096

// kindToCheck returns the object's kind if the object could contain any of the removedFields, and "" otherwise.
func kindToCheck(o client.Object) string {
	switch o := o.(type) {
	case *gatewayv1.Gateway:
		return "Gateway"
	case *gatewayv1.HTTPRoute:
		if slices.ContainsFunc(o.Spec.Rules, func(r gatewayv1.HTTPRouteRule) bool { return r.SessionPersistence != nil }) {
			return "HTTPRoute"
		}
	case *gatewayv1.GRPCRoute:
		if slices.ContainsFunc(o.Spec.Rules, func(r gatewayv1.GRPCRouteRule) bool { return r.SessionPersistence != nil }) {
			return "GRPCRoute"
		}
	}
	return ""
}

// withRemovedFields returns an object's conditions, with any removedFields that the object uses reported in the
// IgnoredFields condition.
func (w *Writer) withRemovedFields(ctx context.Context, o client.Object, list []metav1.Condition) ([]metav1.Condition, error) {
	message, err := w.checkRemovedFields(ctx, o)
	if message == "" {
		return list, err
	}
	if other := meta.FindStatusCondition(list, conditions.IgnoredFields); other != nil {
		message += "; " + other.Message
	}
	list = slices.DeleteFunc(slices.Clone(list), func(c metav1.Condition) bool { return c.Type == conditions.IgnoredFields })
	return append(list, metav1.Condition{
		Type: conditions.IgnoredFields, Status: metav1.ConditionTrue, Reason: conditions.ReasonUnsupportedField,
		Message: message, ObservedGeneration: o.GetGeneration(),
	}), nil
}

// checkRemovedFields returns a message about the removedFields that an object uses, or "". It reads the object in
// unstructured form, and caches the result for each generation.
func (w *Writer) checkRemovedFields(ctx context.Context, o client.Object) (string, error) {
	kind := kindToCheck(o)
	if kind == "" {
		return "", nil
	}
	key := fmt.Sprint(o.GetUID(), "/", o.GetGeneration())
	if message, known := w.checked.Get(key); known {
		return message.(string), nil
	}
	whole := &unstructured.Unstructured{Object: map[string]any{"apiVersion": gatewayv1.GroupVersion.String(), "kind": kind}}
	if err := w.live.Get(ctx, client.ObjectKeyFromObject(o), whole); client.IgnoreNotFound(err) != nil {
		return "", fmt.Errorf("read all fields of %s %s: %w", kind, o.GetName(), err)
	}
	var messages []string
	for _, f := range removedFields {
		if hasField(whole.Object, f.path) {
			messages = append(messages, f.path+" is not supported, "+f.effect)
		}
	}
	message := strings.Join(messages, "; ")
	w.checked.Add(key, message)
	return message, nil
}

// followUpgrades checks all objects again after a CRD upgrade, because the new CRD may have dropped their
// removedFields.
func (w *Writer) followUpgrades(ctx context.Context, mgr ctrl.Manager) error {
	checkAgain := func() {
		w.checked.Clear()
		w.mu.Lock()
		result := w.result
		w.mu.Unlock()
		if result != nil {
			w.triggerGateways(result)
			w.triggerShared(&translate.Result{}, result)
		}
	}
	for _, resource := range []string{"gateways", "httproutes", "grpcroutes"} {
		if err := crdwatch.AfterUpgrade(ctx, mgr, resource+"."+gatewayv1.GroupName, checkAgain); err != nil {
			return fmt.Errorf("watch the CRD of %s: %w", resource, err)
		}
	}
	return nil
}

// hasField reports whether an unstructured value has a field at the dot-separated path. It searches every item of any
// list along the path.
func hasField(value any, path string) bool {
	switch value := value.(type) {
	case []any:
		return slices.ContainsFunc(value, func(item any) bool { return hasField(item, path) })
	case map[string]any:
		name, rest, nested := strings.Cut(path, ".")
		return value[name] != nil && (!nested || hasField(value[name], rest))
	default:
		return false
	}
}
