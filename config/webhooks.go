package config

import (
	"strings"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// WebhookSuffix ends the name of every Gangway webhook. Any other webhook in the configurations was added by a third
// party.
const WebhookSuffix = ".gangway.dev"

// Webhooks returns the webhooks of a mutating or validating configuration. Both are returned as MutatingWebhook,
// because that type has all the fields of ValidatingWebhook.
func Webhooks(configuration client.Object) []admissionregistrationv1.MutatingWebhook {
	switch c := configuration.(type) {
	case *admissionregistrationv1.MutatingWebhookConfiguration:
		return c.Webhooks
	case *admissionregistrationv1.ValidatingWebhookConfiguration:
		var out []admissionregistrationv1.MutatingWebhook
		for _, w := range c.Webhooks {
			out = append(out, admissionregistrationv1.MutatingWebhook{
				Name: w.Name, ClientConfig: w.ClientConfig, Rules: w.Rules, FailurePolicy: w.FailurePolicy, MatchPolicy: w.MatchPolicy,
				NamespaceSelector: w.NamespaceSelector, ObjectSelector: w.ObjectSelector, TimeoutSeconds: w.TimeoutSeconds, MatchConditions: w.MatchConditions,
			})
		}
		return out
	}
	return nil
}

// OtherNamespace returns the namespace of the Service that a Gangway webhook in the configuration calls, if it differs
// from the given namespace. Otherwise it returns "", including for webhooks that are called by URL.
func OtherNamespace(configuration client.Object, namespace string) string {
	for _, w := range Webhooks(configuration) {
		if s := w.ClientConfig.Service; s != nil && s.Namespace != namespace && strings.HasSuffix(w.Name, WebhookSuffix) {
			return s.Namespace
		}
	}
	return ""
}
