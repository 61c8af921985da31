package kubetest

import (
	"os"
	"strings"
	"testing"
)

// The folders of etcd and kube-apiserver are deleted when they are stopped.
func TestAFailedStartStopsTheAPIServer(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	_, err := StartAPIServer(APIServerOptions{CRDFiles: []string{"missing.yaml"}})
	if err == nil || !strings.Contains(err.Error(), "missing.yaml") {
		t.Fatalf("got %v, want an error about the file", err)
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
}
