package provider

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"net/url"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
)

// credentialOf returns a provider's credential from its Secret, or a problem. The problem reveals nothing about a
// Secret that is not labeled for this use.
func credentialOf(c *objectindex.Cluster, namespace string, auth *gangwayv1alpha1.AIServiceAuth, endpoint *url.URL) (credential, problem string) {
	const label = gangwayv1alpha1.LabelAIService
	secret := c.Secrets.Get(types.NamespacedName{Namespace: namespace, Name: auth.Secret})
	if secret == nil || secret.Labels[label] == "" {
		return "", fmt.Sprintf("spec.auth.secret: Secret %s does not exist or is missing the label %s; create it, and set the label to the endpoint's host or to true",
			auth.Secret, label)
	}
	if host := secret.Labels[label]; host != "true" && (endpoint.Scheme != "https" || !strings.EqualFold(host, endpoint.Hostname())) {
		return "", fmt.Sprintf("spec.auth.secret: the label %s of Secret %s allows only https://%s; change the endpoint or the label", label, auth.Secret, host)
	}
	credential, problem = policy.ReadCredential(secret.Data[auth.Key])
	switch {
	case problem != "":
	case auth.Type == "Basic" && !strings.Contains(credential, ":"):
		problem = "must have the form USER:PASSWORD for the type Basic; store it in that form, without base64 encoding"
	default:
		return credential, ""
	}
	return "", fmt.Sprintf("spec.auth.key: %q in Secret %s %s", auth.Key, auth.Secret, problem)
}

func credentialHeader(auth *gangwayv1alpha1.AIServiceAuth, format, credential string) (name, value string) {
	switch {
	case auth.Type == "Basic":
		return "Authorization", "Basic " + base64.StdEncoding.EncodeToString([]byte(credential))
	case auth.Type == "Bearer", auth.Type == "" && format != aiservice.Anthropic:
		return "Authorization", "Bearer " + strings.TrimPrefix(credential, "Bearer ")
	}
	return cmp.Or(auth.Header, "X-Api-Key"), credential
}
