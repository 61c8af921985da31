package backendtls

import (
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
)

func TestABackendIsNeverReachedWithoutItsTLS(t *testing.T) {
	const valid, invalid = "wellKnownCACertificates: System", `caCertificateRefs: [{group: "", kind: ConfigMap, name: missing}]`
	for _, tc := range []struct {
		validation         string
		protocol           ir.Protocol
		followsTLSListener bool
		hasTLS, hasServers bool
	}{
		{valid, ir.HTTP1, false, true, true},
		{valid, ir.TCP, true, true, true},
		{valid, ir.TCP, false, false, true},
		{invalid, ir.H2C, false, false, false},
		{invalid, ir.TCP, true, false, false},
		{invalid, ir.TCP, false, false, true},
	} {
		spec := `targetRefs: [{group: "", kind: Service, name: a}], validation: {hostname: a.example, ` + tc.validation + "}"
		result := Kind.Translate(objectindex.New(), translatetest.Parse(t, translatetest.GatewayAPI("BackendTLSPolicy", "a", spec)).BackendTLSPolicies[0], types.NamespacedName{})
		got := result.OnBackend.Apply(policy.Backend{Protocol: tc.protocol, Addresses: make([]ir.Endpoint, 1), FollowsTLSListener: tc.followsTLSListener})
		if (got.TLS != nil) != tc.hasTLS || (got.Addresses != nil) != tc.hasServers || result.Invalid.Found() != (tc.validation == invalid) {
			t.Errorf("%+v: got %+v with the verdict %+v", tc, got, result.StatusDetails)
		}
	}
}
