package webhooks

import (
	"bytes"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/internal/pod/ganginjection"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/internal/eviction"
)

// TestManifests checks that the webhook configurations select only objects of Gangway, exempt the system namespaces,
// and contain only paths that Gangway serves.
func TestManifests(t *testing.T) {
	file, err := os.ReadFile("../config/webhook/manifests.yaml")
	if err != nil {
		t.Fatal(err)
	}
	validating, mutating, ok := bytes.Cut(file, []byte("\n---\n"))
	if !ok {
		t.Fatal("want two documents")
	}
	var v admissionregistrationv1.ValidatingWebhookConfiguration
	var m admissionregistrationv1.MutatingWebhookConfiguration
	if err := yaml.UnmarshalStrict(validating, &v); err != nil {
		t.Fatal(err)
	}
	if err := yaml.UnmarshalStrict(mutating, &m); err != nil {
		t.Fatal(err)
	}
	var account corev1.ServiceAccount
	if file, err = os.ReadFile("../config/rbac/service_account.yaml"); err != nil {
		t.Fatal(err)
	}
	if err := yaml.UnmarshalStrict(file, &account); err != nil {
		t.Fatal(err)
	}
	if v.Name != "gangway-validating" || m.Name != "gangway-mutating" {
		t.Errorf("names %q and %q", v.Name, m.Name)
	}

	called := sets.New[string]()
	for _, w := range v.Webhooks {
		called.Insert(*w.ClientConfig.Service.Path)
		if *w.ClientConfig.Service.Path == eviction.Path {
			expectEvictionSettings(t, w)
			continue
		}
		expectSettings(t, w.Name, w.FailurePolicy, w.MatchPolicy, w.SideEffects, w.TimeoutSeconds, w.NamespaceSelector)
	}
	for _, w := range m.Webhooks {
		called.Insert(*w.ClientConfig.Service.Path)
		expectSettings(t, w.Name, w.FailurePolicy, w.MatchPolicy, w.SideEffects, w.TimeoutSeconds, w.NamespaceSelector)
		if w.Name != ganginjection.Webhook {
			continue
		}
		if *w.ReinvocationPolicy != admissionregistrationv1.IfNeededReinvocationPolicy {
			t.Errorf("%s: reinvocationPolicy %s", w.Name, *w.ReinvocationPolicy)
		}
		want := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
			{Key: names.LabelModelServing, Operator: metav1.LabelSelectorOpExists},
			{Key: names.LabelGroup, Operator: metav1.LabelSelectorOpExists},
		}}
		if diff := cmp.Diff(want, w.ObjectSelector); diff != "" {
			t.Errorf("%s: objectSelector (-want +got):\n%s", w.Name, diff)
		}
		expression := fmt.Sprintf("request.userInfo.username != 'system:serviceaccount:%s:%s'", account.Namespace, account.Name)
		if len(w.MatchConditions) != 1 || !strings.HasPrefix(w.MatchConditions[0].Expression, expression) {
			t.Errorf("%s: matchConditions %v, want the ServiceAccount of config/rbac: %s", w.Name, w.MatchConditions, expression)
		}
	}
	served := sets.New(eviction.Path, PathModelServing, PathVLLMService, PathScale, pathRoleReplicas, pathReplicas, pathPolicy, pathAuthWarnings, PathPod)
	if diff := cmp.Diff(sets.List(served), sets.List(called)); diff != "" {
		t.Errorf("paths (-served +called):\n%s", diff)
	}
}

func expectEvictionSettings(t *testing.T, w admissionregistrationv1.ValidatingWebhook) {
	t.Helper()
	if *w.SideEffects != admissionregistrationv1.SideEffectClassNoneOnDryRun || time.Duration(*w.TimeoutSeconds)*time.Second <= responseTimeout {
		t.Errorf("%s: sideEffects %s, timeout %d s", w.Name, *w.SideEffects, *w.TimeoutSeconds)
	}
	pattern := regexp.MustCompile(strings.Split(w.MatchConditions[0].Expression, "'")[1])
	for pod, want := range map[string]bool{
		names.Pod(names.Group("qwen-3", 10), names.RoleReplica("decode-2b", 11), 12): true,

		"web-7456898764-24567": false,
		"postgres-1-0":         false,
	} {
		if got := pattern.MatchString(pod); got != want {
			t.Errorf("%s is called for Pod %s: %t, want %t", w.Name, pod, got, want)
		}
	}
}

func expectSettings(t *testing.T, name string, failure *admissionregistrationv1.FailurePolicyType, match *admissionregistrationv1.MatchPolicyType,
	effects *admissionregistrationv1.SideEffectClass, timeout *int32, namespaces *metav1.LabelSelector,
) {
	t.Helper()
	wantFailure, wantTimeout := admissionregistrationv1.Fail, responseTimeout+time.Second
	switch name {
	case ganginjection.Webhook:
		wantTimeout = 2 * time.Second
	case "role-replicas.gangway.dev", "replicas.gangway.dev", "policy.gangway.dev", "guards.gangway.dev":
		wantFailure = admissionregistrationv1.Ignore
	}
	if *failure != wantFailure || *match != admissionregistrationv1.Equivalent || *effects != admissionregistrationv1.SideEffectClassNone {
		t.Errorf("%s: failurePolicy %s, matchPolicy %s, sideEffects %s", name, *failure, *match, *effects)
	}
	if in := time.Duration(*timeout) * time.Second; in != wantTimeout {
		t.Errorf("%s: timeout %v, want %v", name, in, wantTimeout)
	}
	want := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
		{Key: corev1.LabelMetadataName, Operator: metav1.LabelSelectorOpNotIn, Values: []string{"kube-system", "gangway-system"}},
	}}
	if diff := cmp.Diff(want, namespaces); diff != "" {
		t.Errorf("%s: namespaceSelector (-want +got):\n%s", name, diff)
	}
}
