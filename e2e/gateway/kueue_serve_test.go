//go:build kueue

package gateway

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// servingTeam has a node with four L4 GPUs and a node with four L40S GPUs. Only the tolerations of their flavors let Pods use them.
type servingTeam struct {
	*team
	// nodes maps l4 and l40s to the names of the nodes.
	nodes map[string]string
	// metadata is a folder that describes a model for two L4 GPUs or one L40S.
	metadata string
}

const acceleratorFlavor = `
apiVersion: kueue.x-k8s.io/v1beta2
kind: ResourceFlavor
metadata: {name: %[1]s-%[2]s}
spec:
  nodeLabels: {accelerator: %[1]s-%[2]s}
  tolerations: [{key: %[3]s, operator: Exists}]`

func newServingTeam(t *testing.T) *servingTeam {
	t.Helper()
	q := &servingTeam{team: newParallelTeam(t, 0), nodes: map[string]string{}, metadata: t.TempDir()}
	for name, mib := range map[string]string{"l4": "23034", "l40s": "46068"} {
		q.nodes[name] = addReservedNode(t, q.namespace, corev1.ResourceList{gpu: resource.MustParse("4")})
		kubectl(t, "label", "node", q.nodes[name], "accelerator="+q.namespace+"-"+name, "nvidia.com/gpu.memory="+mib)
		applyIn(t, q.namespace, fmt.Sprintf(acceleratorFlavor, q.namespace, name, reservedFor))
	}
	// The nodes are deleted before the namespace, and no kubelet would then end their Pods.
	t.Cleanup(func() {
		if out, err := q.run(context.Background(), "bin/assets/kubectl", "delete", "ms", "--all", "--cascade=foreground"); err != nil {
			t.Errorf("%v: %s", err, out)
		}
	})
	create(t, makeGateway(q.namespace, listener(nil)))
	config := `{"model_type": "qwen3", "architectures": ["Qwen3ForCausalLM"], "num_hidden_layers": 36,
		"num_attention_heads": 32, "num_key_value_heads": 8, "hidden_size": 4096, "max_position_embeddings": 40960}`
	weights := filepath.Join(q.metadata, "model.safetensors")
	err := errors.Join(os.WriteFile(filepath.Join(q.metadata, "config.json"), []byte(config), 0o600), os.WriteFile(weights, nil, 0o600), os.Truncate(weights, 28e9))
	if err != nil {
		t.Fatal(err)
	}
	return q
}

// offer replaces the flavors of the team's ClusterQueue. Each argument is like l4=2.
func (q *servingTeam) offer(t *testing.T, quotas ...string) {
	t.Helper()
	var flavors []string
	for _, quota := range quotas {
		name, gpus, _ := strings.Cut(quota, "=")
		flavors = append(flavors, fmt.Sprintf(`{"name": "%s-%s", "resources": [{"name": "nvidia.com/gpu", "nominalQuota": %s}, {"name": "cpu", "nominalQuota": 32},
			{"name": "memory", "nominalQuota": "256Gi"}, {"name": "ephemeral-storage", "nominalQuota": "1Ti"}]}`, q.namespace, name, gpus))
	}
	kubectl(t, "patch", "clusterqueue", q.namespace, "--type=json",
		`--patch=[{"op": "replace", "path": "/spec/resourceGroups/0/flavors", "value": [`+strings.Join(flavors, ",")+`]}]`)
}

func (q *servingTeam) serve(t *testing.T, name string, flags ...string) (string, error) {
	t.Helper()
	return q.run(t.Context(), "bin/kubectl-gangway", append([]string{
		"serve", "s3://models/" + name, "--like=" + q.metadata, "--image=" + gangwaytesting.DefaultImage, "--wait=false",
		"--allow-unauthenticated", "--gateway=" + q.namespace + "/" + gatewayName,
	}, flags...)...)
}

func (q *servingTeam) mustServe(t *testing.T, name string, flags ...string) string {
	t.Helper()
	out, err := q.serve(t, name, flags...)
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return out
}

// waitRunsOn waits until a model has one Pod, which is Ready on a node with that many GPUs.
func (q *servingTeam) waitRunsOn(t *testing.T, name, node string, gpus int64) {
	t.Helper()
	gangwaytesting.Eventually(t, name+" runs on "+node, func(context.Context) error {
		pods := q.podsOf(t, name)
		if err := wantReady(pods, 1); err != nil {
			return err
		}
		return errors.Join(gangwaytesting.Equal(q.nodes[node], pods[0].Spec.NodeName),
			gangwaytesting.Equal(gpus, pods[0].Spec.Containers[0].Resources.Limits.Name(gpu, resource.DecimalSI).Value()))
	})
}

func TestKueueServeSizesForTheFlavors(t *testing.T) {
	q := newServingTeam(t)
	q.offer(t, "l40s=0", "l4=4")
	q.mustServe(t, "first", "--queue="+localQueue)
	q.waitRunsOn(t, "first", "l4", 2)
	wantPhrases(t, q.mustServe(t, "first"), "unchanged")

	// The first flavor has unused quota, so Kueue would assign it to a Pod that selects only by GPU labels.
	q.offer(t, "l4=4", "l40s=1")
	q.mustServe(t, "second", "--queue="+localQueue)
	q.waitRunsOn(t, "second", "l40s", 1)

	// The unused quota of the other flavor does not help the additional replica.
	out, err := q.serve(t, "second", "--context-length=8192", "--overwrite")
	if err == nil {
		t.Errorf("an update that could never finish was accepted: %s", out)
	}
	wantPhrases(t, out, "was not changed", "has 1 in the flavor "+q.namespace+"-l40s", "--allow-downtime")
}

func TestKueueServeKeepsTheQuotaInAnUpdate(t *testing.T) {
	q := newServingTeam(t)
	q.offer(t, "l40s=2")
	wantPhrases(t, q.mustServe(t, "llm", "--queue="+localQueue, "--gpus=2"), "an update starts an additional replica first, which Kueue cannot admit")
	q.waitRunsOn(t, "llm", "l40s", 2)
	job := q.submitJob(t, "train", 2, false)
	q.waitUsage(t, 2, 1)

	for _, flags := range [][]string{{"--gpus=1"}, {"--gpus=2", "--context-length=8192"}, {"--gpus=4"}} {
		out, err := q.serve(t, "llm", append(flags, "--overwrite")...)
		if err == nil {
			t.Fatalf("%q has changed the model: %s", flags, out)
		}
		wantPhrases(t, out, "was not changed", "--allow-downtime", "a waiting Job can then take the model's quota")
	}
	q.history.want(t, "llm", podCounts{Created: 1, Scheduled: 1})

	// As the advice says, a change of only the flags keeps the quota.
	q.mustServe(t, "llm", "--gpus=2", "--context-length=8192", "--overwrite", "--allow-downtime")
	q.history.want(t, "llm", podCounts{Created: 2, Scheduled: 2, Deleted: 1})
	q.waitRunsOn(t, "llm", "l40s", 2)
	q.history.want(t, job.Name, podCounts{})

	// With quota for both replicas, the old one serves until the new one is Ready.
	q.offer(t, "l40s=3")
	q.mustServe(t, "llm", "--gpus=1", "--overwrite")
	q.waitPods(t, "llm", 2, 0)
}
