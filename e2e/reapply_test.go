//go:build !kind

package e2e

import (
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"testing/fstest"

	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// An adapter has scaled a role to 3, and the manifest of the ModelServing is applied again.
func TestUnchangedManifestKeepsScaledRole(t *testing.T) {
	t.Parallel()
	for _, tool := range []string{"kubectl", "helm"} {
		for _, serverSide := range []string{"--server-side=false", "--server-side=true"} {
			for _, replicas := range []*int32{nil, ptr.To[int32](2)} {
				t.Run(fmt.Sprintf("%s %s with replicas %t", tool, serverSide, replicas != nil), func(t *testing.T) {
					t.Parallel()
					reapply(t, tool, serverSide, replicas)
				})
			}
		}
	}
}

func reapply(t *testing.T, tool, serverSide string, replicas *int32) {
	ms := singleRole(t, 1, 0)
	ms.Spec.Template.Roles[0].Replicas = replicas
	manifest := writeManifest(t, ms)
	execute := func(program string, args ...string) string {
		t.Helper()
		args = append(args, serverSide, "--namespace="+ms.Namespace, "--kubeconfig="+local.Kubeconfig())
		out, err := exec.CommandContext(t.Context(), repositoryPath(filepath.Join("bin", program)), args...).CombinedOutput()
		if err != nil {
			t.Fatalf("%s %v: %v: %s", program, args, err, out)
		}
		return string(out)
	}
	args := []string{"apply", "-f", manifest}
	if tool == "helm" {
		args = []string{"upgrade", "--install", "model", chartOf(t, manifest)}
	}
	execute("assets/"+tool, args...)
	create(t, &gangwayv1alpha1.RoleScalingAdapter{
		Name: "server", Namespace: ms.Namespace,
		Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: ms.Name, Role: "server", Replicas: ptr.To[int32](3)},
	})
	gangwaytesting.Eventually(t, "3 Pods", func(context.Context) error { return gangwaytesting.Equal(3, len(mustPods(t, ms, nil))) })
	waitReady(t, ms)
	before, generation := uids(mustPods(t, ms, nil)), ms.Generation

	if tool == "kubectl" {
		mustContain(t, execute("kubectl-gangway", "plan", "-f", manifest), "would be unchanged")
	}
	execute("assets/"+tool, args...)
	waitReady(t, ms)
	if after := uids(mustPods(t, ms, nil)); ms.Generation != generation || !maps.Equal(before, after) {
		t.Errorf("generation %d with the Pods %v, want %d with %v", ms.Generation, after, generation, before)
	}
}

// chartOf returns the folder of a chart that contains one manifest.
func chartOf(t *testing.T, manifest string) string {
	t.Helper()
	data, err := os.ReadFile(manifest)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{
		"Chart.yaml":           {Data: []byte("{apiVersion: v2, name: model, version: 1.0.0}")},
		"templates/model.yaml": {Data: data},
	}); err != nil {
		t.Fatal(err)
	}
	return dir
}
