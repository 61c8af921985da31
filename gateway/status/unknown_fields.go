package status

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/internal/unknownfields"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/kube/crdwatch"
	"github.com/gangway-serving/gangway/internal/words"
)

// The installed CRDs can be older or newer than the Go types, and the cache drops the fields that those types lack. To
// find such fields, the Writer reads an object from the API server in unstructured form. It first compares the CRD's
// schema with the Go type, so that it reads only the objects that could have one.

// upstreamCRDs contains the CRD names of the kinds that other projects define, and whose status the Writer writes.
var upstreamCRDs = map[reflect.Type]string{
	reflect.TypeFor[*gatewayv1.GatewayClass]():     "gatewayclasses." + gatewayv1.GroupName,
	reflect.TypeFor[*gatewayv1.Gateway]():          "gateways." + gatewayv1.GroupName,
	reflect.TypeFor[*gatewayv1.ListenerSet]():      "listenersets." + gatewayv1.GroupName,
	reflect.TypeFor[*gatewayv1.HTTPRoute]():        "httproutes." + gatewayv1.GroupName,
	reflect.TypeFor[*gatewayv1.GRPCRoute]():        "grpcroutes." + gatewayv1.GroupName,
	reflect.TypeFor[*gatewayv1.TLSRoute]():         "tlsroutes." + gatewayv1.GroupName,
	reflect.TypeFor[*gatewayv1.TCPRoute]():         "tcproutes." + gatewayv1.GroupName,
	reflect.TypeFor[*gatewayv1.UDPRoute]():         "udproutes." + gatewayv1.GroupName,
	reflect.TypeFor[*gatewayv1.BackendTLSPolicy](): "backendtlspolicies." + gatewayv1.GroupName,
	reflect.TypeFor[*inferencev1.InferencePool]():  "inferencepools." + inferencev1.GroupName,
}

// restoredFields are the unknown fields that package source converts to their current spelling, so they take effect.
var restoredFields = []string{"spec.rules.sessionPersistence.sessionName", "spec.rules.sessionPersistence.cookieConfig"}

// removedFields contains the effect and the fix for each field that only older experimental CRDs have.
var removedFields = map[string]string{
	"spec.listeners.tls.frontendValidation": "a listener that terminates TLS is not served with it; remove that listener, " +
		"install Gateway API 1.4 or later, which drops the field, and add the listener again with spec.tls.frontend",
	"spec.backendTLS": "backends do not receive a client certificate; install Gateway API 1.4 or later, and use spec.tls.backend",
	"spec.rules.sessionPersistence.idleTimeout": "idle sessions do not expire; use absoluteTimeout",
}

const (
	// maxChecked is the maximum number of cached results of describeUnknownFields.
	maxChecked = 1 << 15
	// maxUnknownFields is the maximum number of unknown fields that a condition names.
	maxUnknownFields = 8
)

// generation identifies one version of an object's spec.
type generation struct {
	uid    types.UID
	number int64
}

func generationOf(o metav1.Object) generation { return generation{o.GetUID(), o.GetGeneration()} }

// unknownSchema lists the fields of a CRD that the Go type lacks.
type unknownSchema struct {
	crd      generation
	inSpec   []unknownfields.Field
	inStatus bool
}

// unknownSchemaOf returns the unknown fields of an object's kind. It reads the CRD once for each of its generations.
func (w *Writer) unknownSchemaOf(ctx context.Context, o client.Object) (unknownSchema, error) {
	name := client.ObjectKey{Name: upstreamCRDs[reflect.TypeOf(o)]}
	if name.Name == "" {
		return unknownSchema{}, nil
	}
	cached := &metav1.PartialObjectMetadata{}
	cached.SetGroupVersionKind(apiextensionsv1.SchemeGroupVersion.WithKind("CustomResourceDefinition"))
	if err := w.client.Get(ctx, name, cached); err != nil {
		return unknownSchema{}, client.IgnoreNotFound(err)
	}
	w.schemasMu.Lock()
	defer w.schemasMu.Unlock()
	if known := w.schemas[name.Name]; known.crd == generationOf(cached) {
		return known, nil
	}
	crd := &apiextensionsv1.CustomResourceDefinition{}
	if err := w.live.Get(ctx, name, crd); err != nil {
		return unknownSchema{}, fmt.Errorf("read the CRD %s: %w", name.Name, err)
	}
	fields, err := unknownfields.InCRD(crd, reflect.TypeOf(o).Elem())
	if err != nil {
		// Objects that do not use the changed field still work, so their status must still be written.
		ctrl.LoggerFrom(ctx).Error(err, "Cannot report the unknown fields of a CRD", "crd", name.Name)
	}
	schema := unknownSchema{crd: generationOf(cached)}
	for _, f := range fields {
		schema.inStatus = schema.inStatus || strings.HasPrefix(f.Path, "status.")
		if strings.HasPrefix(f.Path, "spec.") && !slices.Contains(restoredFields, f.Path) {
			schema.inSpec = append(schema.inSpec, f)
		}
	}
	w.schemas[name.Name] = schema
	return schema, nil
}

// withUnknownFields returns an object's conditions, with any unknown fields that its spec sets reported in the
// IgnoredFields condition.
func (w *Writer) withUnknownFields(ctx context.Context, o client.Object, list []metav1.Condition) ([]metav1.Condition, error) {
	message, err := w.describeUnknownFields(ctx, o)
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

// describeUnknownFields returns a message about the unknown fields that an object's spec sets, or "". It caches the
// result for each generation.
func (w *Writer) describeUnknownFields(ctx context.Context, o client.Object) (string, error) {
	schema, err := w.unknownSchemaOf(ctx, o)
	if len(schema.inSpec) == 0 {
		return "", err
	}
	key := [...]generation{schema.crd, generationOf(o)}
	if message, isKnown := w.checked.Get(key); isKnown {
		return message.(string), nil
	}
	known, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	if err != nil {
		return "", err
	}
	var messages []string
	if slices.ContainsFunc(schema.inSpec, func(f unknownfields.Field) bool { return f.CanBeIn(known) }) {
		stored, err := w.readStored(ctx, o)
		if err != nil {
			return "", client.IgnoreNotFound(err)
		}
		for _, f := range schema.inSpec {
			if f.IsSetIn(stored.Object) {
				messages = append(messages, f.Path+" is not supported, "+cmp.Or(removedFields[f.Path], "so it has no effect; remove it, or upgrade Gangway"))
			}
		}
	}
	message := strings.Join(words.Limit(messages, maxUnknownFields, "%d more"), "; ")
	w.checked.Add(key, message)
	return message, nil
}

// readStored reads an object from the API server with all its fields.
func (w *Writer) readStored(ctx context.Context, o client.Object) (*unstructured.Unstructured, error) {
	kind, err := w.client.GroupVersionKindFor(o)
	if err != nil {
		return nil, err
	}
	stored := &unstructured.Unstructured{}
	stored.SetGroupVersionKind(kind)
	if err := w.live.Get(ctx, client.ObjectKeyFromObject(o), stored); err != nil {
		return nil, fmt.Errorf("read all fields of %s %s: %w", kind.Kind, o.GetName(), err)
	}
	return stored, nil
}

// updateKeepingUnknownFields writes an object's status without dropping the unknown fields that other controllers have
// written there. The API server ignores the spec in a status update, so unknown fields in the spec are safe.
func (w *Writer) updateKeepingUnknownFields(ctx context.Context, o client.Object) error {
	schema, err := w.unknownSchemaOf(ctx, o)
	if err != nil {
		return err
	}
	if !schema.inStatus {
		return w.client.Status().Update(ctx, o)
	}
	stored, err := w.readStored(ctx, o)
	if err != nil {
		return err
	}
	converter, decoded := runtime.DefaultUnstructuredConverter, reflect.New(reflect.TypeOf(o).Elem()).Interface()
	if err := converter.FromUnstructured(stored.Object, decoded); err != nil {
		return err
	}
	known, err := converter.ToUnstructured(decoded)
	if err != nil {
		return err
	}
	next, err := converter.ToUnstructured(o)
	if err != nil {
		return err
	}
	stored.Object["status"] = unknownfields.Keep(stored.Object["status"], known["status"], next["status"])
	stored.SetResourceVersion(o.GetResourceVersion()) // The write must conflict if o is outdated.
	if err := w.client.Status().Update(ctx, stored); err != nil {
		return err
	}
	o.SetResourceVersion(stored.GetResourceVersion())
	return nil
}

// followUpgrades checks all objects again after a CRD upgrade, because the new schema can drop their unknown fields.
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
	for _, crd := range upstreamCRDs {
		if err := crdwatch.AfterUpgrade(ctx, mgr, crd, checkAgain); err != nil {
			return fmt.Errorf("watch the CRD %s: %w", crd, err)
		}
	}
	return nil
}
