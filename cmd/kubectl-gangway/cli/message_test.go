package cli_test

import (
	"bytes"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
)

func TestNoteMissing(t *testing.T) {
	for want, missing := range map[string][]string{
		"": nil,
		"note: the output may be incomplete because you do not have permission to read events, leases (cluster scope), gateways\n": {
			`events is forbidden: User "jane" cannot list resource "events" in API group "" in the namespace "a"`,
			`leases.coordination.k8s.io is forbidden: User "jane" cannot list resource "leases" in API group "coordination.k8s.io" at the cluster scope`,
			`gateways.gateway.networking.k8s.io "llm" is forbidden: User "jane" cannot get resource "gateways" in API group "gateway.networking.k8s.io" in the namespace "b"`,
		},
		"note: the output may be incomplete because you do not have permission to read nodes (cluster scope)\n": {
			`nodes "a" is forbidden: User "jane" cannot get resource "nodes" in API group "" at the cluster scope: RBAC: clusterrole.rbac.authorization.k8s.io "x" not found`,
		},
	} {
		var out bytes.Buffer
		o := cli.NewOptions(genericiooptions.IOStreams{ErrOut: &out})
		o.NoteMissing(missing, "the output may be incomplete")
		if out.String() != want {
			t.Errorf("got %q, want %q", out.String(), want)
		}
	}
}
