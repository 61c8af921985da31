package policy

import (
	"strings"

	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/internal/certificates"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/textfile"
)

// ReasonInvalidCredential is the reason in a policy's ResolvedRefs condition if the Secret with its credential is
// missing or unusable.
const ReasonInvalidCredential = "InvalidSecretRef"

const maxCredential = 16 << 10

// ReadCredential converts a value from a Secret to a credential that is valid in an HTTP header, or describes what is
// wrong with the value.
func ReadCredential(value []byte) (credential, problem string) {
	credential = textfile.Value(value)
	switch {
	case credential == "":
		return "", "is missing or empty; add it"
	case len(credential) > maxCredential, strings.ContainsFunc(credential, func(r rune) bool { return r < ' ' || r == 0x7f }):
		return "", "must be one line of at most 16 KiB in UTF-8; store only the credential"
	}
	return credential, ""
}

// Authorities returns the CA certificates in a ConfigMap, in PEM format.
func Authorities(c *objectindex.Cluster, name types.NamespacedName, envoy bool) ([]byte, report.Problem) {
	configMap := c.ConfigMaps.Get(name)
	if configMap == nil {
		return nil, report.Newf(gatewayv1.BackendTLSPolicyReasonInvalidCACertificateRef, "ConfigMap %s does not exist", name.Name)
	}
	pem, err := certificates.ReadAuthorities(certificates.AuthoritiesIn(configMap), envoy)
	if err != nil {
		return nil, report.Newf(gatewayv1.BackendTLSPolicyReasonInvalidCACertificateRef,
			"ConfigMap %s must contain CA certificates in %s: %s", name.Name, certificates.AuthoritiesKey, err)
	}
	return pem, report.Problem{}
}
