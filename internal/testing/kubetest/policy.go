package kubetest

import (
	"cmp"
	"context"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admission/v1"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// RejectUpdates creates a ValidatingAdmissionPolicy that rejects updates to a resource of ModelServing's API group in a
// namespace, except when the CEL expression unless is true. The policy takes a moment to apply. It is deleted when
// allow is called or the test ends.
func (s *APIServer) RejectUpdates(t testing.TB, namespace, resource, unless, message string) (allow func()) {
	t.Helper()
	name := strings.ReplaceAll(resource, "/", "-") + "-in-" + namespace
	policy := &admissionregistrationv1.ValidatingAdmissionPolicy{
		Name: name,
		Spec: admissionregistrationv1.ValidatingAdmissionPolicySpec{
			MatchConstraints: &admissionregistrationv1.MatchResources{
				NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: namespace}},
				ResourceRules: []admissionregistrationv1.NamedRuleWithOperations{{
					Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Update},
					APIGroups:  []string{workloadv1alpha1.GroupName}, APIVersions: []string{"*"}, Resources: []string{resource},
				}},
			},
			Validations: []admissionregistrationv1.Validation{{Expression: unless, Message: message}},
		},
	}
	binding := &admissionregistrationv1.ValidatingAdmissionPolicyBinding{
		Name: name,
		Spec: admissionregistrationv1.ValidatingAdmissionPolicyBindingSpec{
			PolicyName: name, ValidationActions: []admissionregistrationv1.ValidationAction{admissionregistrationv1.Deny},
		},
	}
	for _, obj := range []client.Object{policy, binding} {
		if err := s.Client.Create(context.Background(), obj); err != nil {
			t.Fatal(err)
		}
	}
	allow = func() {
		for _, obj := range []client.Object{binding, policy} {
			if err := client.IgnoreNotFound(s.Client.Delete(context.Background(), obj)); err != nil {
				t.Error(err)
			}
		}
	}
	t.Cleanup(allow)
	return allow
}

// Patch is a change that Mutate makes: it sets the field at the JSON pointer Path to the JSON in Value.
type Patch struct{ Path, Value string }

const annotationStamp = "stamp"

// Mutate runs a mutating webhook for a namespace until the test ends. patches holds the change to make for each
// resource. The webhook also adds an annotation that is unique to each request, so that every write changes the object.
func (s *APIServer) Mutate(t testing.TB, namespace string, patches map[string]Patch) {
	t.Helper()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var review admissionv1.AdmissionReview
		var object metav1.PartialObjectMetadata
		err := json.NewDecoder(r.Body).Decode(&review)
		if err != nil || json.Unmarshal(review.Request.Object.Raw, &object) != nil {
			http.Error(w, "no AdmissionReview", http.StatusBadRequest)
			return
		}
		metav1.SetMetaDataAnnotation(&object.ObjectMeta, annotationStamp, string(review.Request.UID))
		annotations, _ := json.Marshal(object.Annotations)
		stamp := Patch{"/metadata/annotations", string(annotations)}
		own := cmp.Or(patches[review.Request.Resource.Resource], stamp)
		review.Response = &admissionv1.AdmissionResponse{
			UID: review.Request.UID, Allowed: true, PatchType: ptr.To(admissionv1.PatchTypeJSONPatch),
			Patch: fmt.Appendf(nil, `[{"op":"add","path":%q,"value":%s},{"op":"add","path":%q,"value":%s}]`, stamp.Path, stamp.Value, own.Path, own.Value),
		}
		_ = json.NewEncoder(w).Encode(review) // The API server reports a lost response.
	}))
	t.Cleanup(server.Close)
	config := &admissionregistrationv1.MutatingWebhookConfiguration{
		Name: namespace,
		Webhooks: []admissionregistrationv1.MutatingWebhook{{
			Name: "mutate.policy.example", AdmissionReviewVersions: []string{"v1"}, SideEffects: ptr.To(admissionregistrationv1.SideEffectClassNone),
			ClientConfig: admissionregistrationv1.WebhookClientConfig{
				URL: &server.URL, CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
			},
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: namespace}},
			Rules: []admissionregistrationv1.RuleWithOperations{{
				Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create, admissionregistrationv1.Update},
				APIGroups:  []string{"*"}, APIVersions: []string{"*"}, Resources: slices.AppendSeq([]string{"configmaps"}, maps.Keys(patches)),
			}},
		}},
	}
	if err := s.Client.Create(t.Context(), config); err != nil {
		t.Fatalf("register the webhook: %v", err)
	}
	t.Cleanup(func() {
		if err := s.Client.Delete(context.Background(), config); err != nil {
			t.Errorf("remove the webhook: %v", err)
		}
	})
	gangwaytesting.Eventually(t, "the webhook to be called", func(ctx context.Context) error {
		probe := &corev1.ConfigMap{Namespace: namespace, Name: "probe"}
		if err := s.Client.Create(ctx, probe, client.DryRunAll); err != nil || probe.Annotations[annotationStamp] != "" {
			return err
		}
		return errors.New("a ConfigMap gets no stamp")
	})
}
