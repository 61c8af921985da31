package gateway

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/apiaudit"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// webhookChanges are JSON patches that are valid for both kinds of webhook configurations.
var webhookChanges = []string{
	`{op: replace, path: /webhooks/0/name, value: other.gangway.dev}`,
	`{op: copy, from: /webhooks/1/clientConfig/url, path: /webhooks/0/clientConfig/url}`,
	`{op: replace, path: /webhooks/0/clientConfig, value: {service: {namespace: gangway-system, name: other}}}`,
	`{op: add, path: /webhooks/0/rules/0/resources/-, value: configmaps}`,
	`{op: remove, path: /webhooks/0/rules}`,
	`{op: replace, path: /webhooks/0/failurePolicy, value: Ignore}`,
	`{op: replace, path: /webhooks/0/matchPolicy, value: Exact}`,
	`{op: remove, path: /webhooks/0/namespaceSelector}`,
	`{op: add, path: /webhooks/0/objectSelector, value: {matchLabels: {a: b}}}`,
	`{op: replace, path: /webhooks/0/sideEffects, value: NoneOnDryRun}`,
	`{op: replace, path: /webhooks/0/timeoutSeconds, value: 29}`,
	`{op: add, path: /webhooks/0/admissionReviewVersions/-, value: v1beta1}`,
	`{op: add, path: /webhooks/0/matchConditions, value: [{name: never, expression: "false"}]}`,
	`{op: copy, from: /webhooks/0, path: /webhooks/1}, {op: replace, path: /webhooks/1/name, value: other.gangway.dev}`,
	`{op: move, from: /webhooks/0, path: /webhooks/1}`,
	`{op: remove, path: /webhooks/1}`,
	`{op: remove, path: /webhooks}`,
	`{op: add, path: /metadata/labels, value: {a: b}}`,
	`{op: add, path: /metadata/annotations, value: {a: b}}`,
	`{op: add, path: /metadata/finalizers, value: [example.com/a]}`,
}

func testOnlyCABundleChanges(t *testing.T) {
	manager := clientWith(t, func(cfg *rest.Config) { cfg.Impersonate.UserName = apiaudit.Manager })
	validating := &admissionregistrationv1.ValidatingWebhookConfiguration{Name: "gangway-validating"}
	mutating := &admissionregistrationv1.MutatingWebhookConfiguration{Name: "gangway-mutating"}
	try := func(configuration client.Object, change string) error {
		patch, err := yaml.YAMLToJSON([]byte("[" + change + "]"))
		if err != nil {
			t.Fatal(err)
		}
		return manager.Patch(t.Context(), configuration, client.RawPatch(types.JSONPatchType, patch), client.DryRunAll)
	}
	const policy = "ValidatingAdmissionPolicy 'gangway-ca-bundle'"
	// The message tells a denial from an expression that cannot be evaluated.
	awaitDenial(t, func() error {
		return try(mutating, `{op: replace, path: /webhooks/1/reinvocationPolicy, value: Never}`)
	}, policy, "Gangway can change only the caBundle")
	for _, configuration := range []client.Object{validating, mutating} {
		for _, change := range webhookChanges {
			if err := lacksDenial(try(configuration, change), policy, "denied request: Gangway can"); err != nil {
				t.Errorf("%s: %s: %v", configuration.GetName(), change, err)
			}
		}
		if err := try(configuration, `{op: replace, path: /webhooks/0/clientConfig/caBundle, value: b3RoZXI=}`); err != nil {
			t.Errorf("%s: change caBundle: %v", configuration.GetName(), err)
		}
		if err := manager.Delete(t.Context(), configuration, client.DryRunAll); !apierrors.IsForbidden(err) {
			t.Errorf("%s: the deletion is not forbidden: %v", configuration.GetName(), err)
		}
	}

	// The manager's own patch must pass the policy too. The failurePolicy of this webhook is Ignore.
	var bundle []byte
	edit(t, mutating, func(m *admissionregistrationv1.MutatingWebhookConfiguration) {
		bundle, m.Webhooks[1].ClientConfig.CABundle = m.Webhooks[1].ClientConfig.CABundle, nil
	})
	gangwaytesting.Eventually(t, "the manager restores caBundle", func(ctx context.Context) error {
		err := k8s.Get(ctx, client.ObjectKeyFromObject(mutating), mutating)
		return errors.Join(err, gangwaytesting.Equal(bundle, mutating.Webhooks[1].ClientConfig.CABundle))
	})
}

func testNoEscalation(t *testing.T, inside string) {
	try := func(user string, o client.Object) func() error {
		c := clientWith(t, func(cfg *rest.Config) { cfg.Impersonate.UserName = user })
		return func() error { return c.Create(t.Context(), o.DeepCopyObject().(client.Object), client.DryRunAll) }
	}
	intercepting := &corev1.Service{
		Namespace: inside, Name: "intercepting",
		Spec: corev1.ServiceSpec{ExternalIPs: []string{"192.0.2.1"}, Ports: []corev1.ServicePort{{Port: 443}}},
	}
	own := metav1.ObjectMeta{Namespace: controlPlane.Namespace, Name: "other", Annotations: map[string]string{corev1.ServiceAccountNameKey: controlPlane.Name}}
	for _, user := range []string{apiaudit.Manager, apiaudit.ControlPlane} {
		awaitDenial(t, try(user, intercepting), "Gangway cannot add externalIPs")
		awaitDenial(t, try(user, &corev1.Secret{ObjectMeta: own, Type: corev1.SecretTypeServiceAccountToken}), "Gangway cannot write a ServiceAccount token")
	}
	awaitDenial(t, try(apiaudit.Manager, &corev1.Secret{ObjectMeta: own}), "only the Secret of its webhook certificate")
	if err := try(apiaudit.ControlPlane, &corev1.Secret{ObjectMeta: own})(); err != nil {
		t.Errorf("an ordinary Secret of the control plane: %v", err)
	}
}

func testPriorityClassIsReserved(t *testing.T, teams ...string) {
	var own corev1.PodSpec
	for _, p := range listPods(t, client.InNamespace(controlPlane.Namespace), client.MatchingLabels{"app.kubernetes.io/component": "gateway"}) {
		own = p.Spec
	}
	if own.PriorityClassName != "gangway" {
		t.Fatalf("the control plane has the PriorityClass %q", own.PriorityClassName)
	}
	objects := func(namespace, class string) []client.Object {
		meta := metav1.ObjectMeta{Namespace: namespace, Name: "urgent"}
		container := corev1.Container{Name: "worker", Image: gangwaytesting.DefaultImage, SecurityContext: own.Containers[0].SecurityContext}
		return []client.Object{
			&corev1.Pod{ObjectMeta: meta, Spec: corev1.PodSpec{PriorityClassName: class, SecurityContext: own.SecurityContext, Containers: []corev1.Container{container}}},
			&schedulingv1beta1.PodGroup{ObjectMeta: meta, Spec: schedulingv1beta1.PodGroupSpec{PriorityClassName: class, MinMember: 1}},
		}
	}
	allowed := objects(controlPlane.Namespace, "gangway")
	for _, team := range teams {
		for _, o := range objects(team, "gangway") {
			awaitDenial(t, func() error { return k8s.Create(t.Context(), o, client.DryRunAll) }, "the PriorityClass gangway is reserved")
		}
		allowed = append(allowed, objects(team, "")...)
	}
	for _, o := range allowed {
		if err := k8s.Create(t.Context(), o, client.DryRunAll); err != nil {
			t.Errorf("%T in %s: %v", o, o.GetNamespace(), err)
		}
	}
}

func testScopeWarnings(t *testing.T, inside, outside *tenant) {
	for n, field := range map[*tenant]string{inside: "", outside: "metadata.namespace"} {
		g, policy := makeGateway(n.Namespace, listener(nil)), n.policy.DeepCopy()
		g.Name, policy.ObjectMeta = "new", metav1.ObjectMeta{Namespace: n.Namespace, Name: "new"}
		r := refTo(hostOf(n.Namespace, "new"))
		for _, o := range []client.Object{g, policy, modelServing(t, n.Namespace, "new", r).Object, vllmService(t, n.Namespace, "new", r).Object} {
			wantScopeWarning(t, o, field)
		}
	}

	shared := makeGateway(outside.Namespace, sharedListener())
	shared.Name = "shared"
	create(t, shared)
	defer remove(t, shared)
	r := &ref{namespace: outside.Namespace, name: shared.Name, section: "http", host: hostOf(inside.Namespace, "new")}
	wantScopeWarning(t, modelServing(t, inside.Namespace, "new", r).Object, "spec.gatewayRef.namespace")

	invalid := modelServing(t, outside.Namespace, "invalid", nil).Object.(*workloadv1alpha1.ModelServing)
	invalid.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image = ""
	if err := lacksDenial(k8s.Create(t.Context(), invalid, client.DryRunAll), `webhook "modelserving.gangway.dev" denied`, "image"); err != nil {
		t.Errorf("an invalid model outside: %v", err)
	}
}

// wantScopeWarning checks that a new object is accepted, with a warning about a field that names watchNamespaces. If the
// field is empty, there must be no such warning.
func wantScopeWarning(t *testing.T, o client.Object, field string) {
	t.Helper()
	var warnings strings.Builder
	c := clientWith(t, func(cfg *rest.Config) {
		cfg.WarningHandler = rest.NewWarningWriter(&warnings, rest.WarningWriterOptions{})
	})
	if err := c.Create(t.Context(), o.DeepCopyObject().(client.Object), client.DryRunAll); err != nil {
		t.Fatalf("%T in %s: %v", o, o.GetNamespace(), err)
	}
	var fields []string
	for line := range strings.Lines(warnings.String()) {
		if strings.Contains(line, "watchNamespaces") {
			fields = append(fields, strings.Split(line, ": ")[1])
		}
	}
	if strings.Join(fields, " and ") != field {
		t.Errorf("%T in %s: want a warning about watchNamespaces for the field %q, got:\n%s", o, o.GetNamespace(), field, &warnings)
	}
}

// awaitDenial repeats a request until it is denied, because the API server loads a new admission policy with a delay.
func awaitDenial(t *testing.T, request func() error, phrases ...string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the request is denied", func(context.Context) error { return lacksDenial(request(), phrases...) })
}

// lacksDenial returns an error unless the result of a request is an error with all phrases.
func lacksDenial(result error, phrases ...string) error {
	if result == nil {
		return errors.New("the request was allowed")
	}
	for _, phrase := range phrases {
		if !strings.Contains(result.Error(), phrase) {
			return fmt.Errorf("%q is missing in: %w", phrase, result)
		}
	}
	return nil
}
