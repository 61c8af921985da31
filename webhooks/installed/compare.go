// Package installed detects when the webhook configurations in the cluster differ from Gangway's manifests, which could
// let invalid objects through. It only reports differences and does not fix them, because the configurations belong to
// the tool or person that installed Gangway. See docs/admission.md.
package installed

import (
	"encoding/json"
	"fmt"
	"strings"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/config"
)

// differences describes how the webhooks in the installed configuration got differ from the manifest want. It ignores
// what an installer may change: the Service or URL (apart from the path), caBundle, a longer timeout, and additional
// webhooks.
func differences(want, got client.Object) []string {
	existing := map[string]admissionregistrationv1.MutatingWebhook{}
	for _, w := range config.Webhooks(got) {
		existing[w.Name] = w
	}
	var out []string
	for _, w := range config.Webhooks(want) {
		g, found := existing[w.Name]
		if !found {
			out = append(out, fmt.Sprintf("webhook %s does not exist", w.Name))
			continue
		}
		for _, difference := range compare(w, g) {
			out = append(out, fmt.Sprintf("webhook %s: %s", w.Name, difference))
		}
	}
	return out
}

func compare(want, got admissionregistrationv1.MutatingWebhook) []string {
	var out []string
	for _, field := range []struct {
		name      string
		want, got any
	}{
		{"rules", want.Rules, got.Rules},
		{"failurePolicy", want.FailurePolicy, got.FailurePolicy},
		{"matchPolicy", want.MatchPolicy, got.MatchPolicy},
		{"namespaceSelector", selector(want.NamespaceSelector), selector(got.NamespaceSelector)},
		{"objectSelector", selector(want.ObjectSelector), selector(got.ObjectSelector)},
		{"matchConditions", want.MatchConditions, got.MatchConditions},
		{"reinvocationPolicy", want.ReinvocationPolicy, got.ReinvocationPolicy},
	} {
		if !equality.Semantic.DeepEqual(field.want, field.got) {
			out = append(out, fmt.Sprintf("%s is %s, want %s", field.name, text(field.got), text(field.want)))
		}
	}
	if least, timeout := ptr.Deref(want.TimeoutSeconds, 0), ptr.Deref(got.TimeoutSeconds, 0); timeout < least {
		out = append(out, fmt.Sprintf("timeoutSeconds is %d, want %d or more", timeout, least))
	}
	if wanted, path := pathOf(want.ClientConfig), pathOf(got.ClientConfig); !strings.HasSuffix(path, wanted) {
		out = append(out, fmt.Sprintf("the path in clientConfig is %q, want %q", path, wanted))
	}
	return out
}

// selector returns a label selector in canonical form, so that comparisons ignore the order of requirements and values.
func selector(s *metav1.LabelSelector) string {
	parsed, err := metav1.LabelSelectorAsSelector(new(ptr.Deref(s, metav1.LabelSelector{})))
	if err != nil {
		return err.Error() // Not expected, because the API server rejects invalid selectors.
	}
	return parsed.String()
}

// pathOf returns the path of a webhook's Service reference, or its whole URL if it does not use a Service.
func pathOf(c admissionregistrationv1.WebhookClientConfig) string {
	if c.Service != nil {
		return ptr.Deref(c.Service.Path, "")
	}
	return ptr.Deref(c.URL, "")
}

func text(value any) string {
	b, err := json.Marshal(value)
	if err != nil {
		return err.Error()
	}
	return string(b)
}
