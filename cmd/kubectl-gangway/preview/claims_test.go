package preview_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

const manifestWithClaim = `
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: one-gpu}
spec:
  spec:
    devices:
      requests:
      - {name: gpu, exactly: {deviceClassName: gpu.nvidia.com, count: 1}}
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: model}
spec:
  schedulerName: default-scheduler
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          resourceClaims: [{name: gpu, resourceClaimTemplateName: one-gpu}]
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            command: [vllm, serve, org/model, --tensor-parallel-size=1]
            resources: {claims: [{name: gpu}]}
`

// claimEdit replaces pairs of texts in manifestWithClaim, which has already been applied.
type claimEdit struct {
	replace []string
	code    int
	want    string
}

func (e claimEdit) check(t *testing.T, plan func(file string) result) {
	t.Helper()
	got := plan(writeFile(t, strings.NewReplacer(e.replace...).Replace(manifestWithClaim)))
	if got.code != e.code || strings.Count(got.stdout, e.want) != 1 {
		t.Errorf("want exit code %d and one %q, got:\n%v", e.code, e.want, got)
	}
}

var claimEdits = map[string]claimEdit{
	"no change":                   {nil, 0, "ms/model would be unchanged"},
	"a default is omitted":        {[]string{", count: 1", ""}, 0, "ms/model would be unchanged"},
	"more GPUs with a new name":   {[]string{"one-gpu", "new", "count: 1", "count: 2", "size=1", "size=2"}, 2, "ms/model is accepted"},
	"more GPUs with the old name": {[]string{"count: 1", "count: 2"}, 1, "resourceclaimtemplate/one-gpu would be rejected\n  Error:       spec: field is immutable; give"},
	"a label for the claims":      {[]string{"spec:\n  spec:", "spec:\n  metadata: {labels: {team: a}}\n  spec:"}, 1, "spec: field is immutable; give"},
	"an unknown field":            {[]string{"one-gpu", "new", "exactly", "exact"}, 1, "spec.spec.devices.requests[0].exact: unknown field"},
	"a quoted number":             {[]string{"one-gpu", "new", "count: 1", `count: "1"`}, 1, "exactly.count: must be of type int64, not string"},
	"too few GPUs in a new template": {
		[]string{"one-gpu", "new", "size=1", "size=2"}, 1, "this edit would replace the Pods with Pods that cannot start",
	},
	"too few GPUs for a new model": {[]string{"one-gpu", "new", "name: model", "name: other", "size=1", "size=2"}, 2, "needs 2 in each Pod, but it claims 1"},
	"too few GPUs in the stored template for a new model": {
		[]string{"name: model", "name: other", "size=1", "size=2"}, 2, "needs 2 in each Pod, but it claims 1",
	},
}

func TestClaimTemplatesWithoutCluster(t *testing.T) {
	withoutCluster(t)
	dir := filepath.Dir(writeFile(t, manifestWithClaim))
	fromDir := func(file string) result { return plan(t.Context(), nil, "-f", file, "--from-dir", dir) }
	for name, edit := range claimEdits {
		t.Run(name, func(t *testing.T) { edit.check(t, fromDir) })
	}
	t.Run("the same request in v1beta1", func(t *testing.T) {
		replace := []string{"k8s.io/v1", "k8s.io/v1beta1", "exactly: {", "", "count: 1}", "count: 1"}
		claimEdit{replace, 0, "ms/model would be unchanged"}.check(t, fromDir)
	})
}

func TestClaimTemplatesWithCluster(t *testing.T) {
	c := sharedCluster(t)
	kubetest.NeedsKubernetes(t, c.Config, "1.34")
	namespace := c.namespace(t)
	c.kubectl(t, namespace, "apply", "-f", writeFile(t, manifestWithClaim))
	inCluster := func(file string) result { return c.plan(t, namespace, "-f", file) }
	for name, edit := range claimEdits {
		t.Run(name, func(t *testing.T) { edit.check(t, inCluster) })
	}
	t.Run("a value that only the API server rejects", func(t *testing.T) {
		claimEdit{[]string{"one-gpu", "new", "count: 1", "count: -1"}, 1, "must be greater than zero"}.check(t, inCluster)
	})
	t.Run("a version that the cluster does not serve", func(t *testing.T) {
		claimEdit{[]string{"k8s.io/v1", "k8s.io/v1alpha2"}, 1, "does not serve resource.k8s.io/v1alpha2"}.check(t, inCluster)
	})
}
