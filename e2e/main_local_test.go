//go:build !kind

package e2e

import (
	"context"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/e2e/cluster"
)

var (
	keep = flag.Bool("keep", false, "leave the cluster running after the tests")
	// manager and configDir are those of another version, see hack/record-release.sh.
	manager   = flag.String("manager", "", "the `program` of the manager to test (default bin/gangway)")
	configDir = flag.String("config-dir", "", "the kustomization in a `directory` to install (default config/default)")
	// binDir and manifestDir are those of an older cluster, see hack/oldest-cluster.sh.
	binDir      = flag.String("bin-dir", "", "the `directory` of the cluster's programs (default bin/assets)")
	manifestDir = flag.String("manifest-dir", "", "the `directory` of the CRDs of other projects (default bin/manifests)")
)

// timeout limits each wait for something that normally takes a few seconds.
const timeout = 2 * time.Minute

// parallelTests is the default of -parallel. The tests mostly wait, so it is more than there are CPUs.
const parallelTests = 6

// local is the cluster under test.
var local *cluster.Cluster

func runOnCluster(ctx context.Context, m *testing.M) (code int, err error) {
	dir := filepath.Join(root, ".cluster-e2e")
	// A cluster that an interrupted run left behind may contain old objects and an old version of Gangway.
	if _, err := cluster.Down(dir); err != nil {
		return 1, err
	}
	local, _, err = cluster.Up(ctx, cluster.Options{StateDir: dir, BinDir: *binDir, ManifestDir: *manifestDir, Out: os.Stdout})
	if err != nil {
		return 1, err
	}
	if !*keep {
		defer func() {
			_, downErr := cluster.Down(dir)
			err = errors.Join(err, downErr)
		}()
	}
	if err := local.InstallGangway(ctx, cluster.GangwayOptions{Manager: *manager, ConfigDir: *configDir}); err != nil {
		return 1, err
	}
	if err := connect(local.Kubeconfig()); err != nil {
		return 1, err
	}
	code = m.Run()
	if wholeSuite() || *checkForbidden {
		if err := checkPermissions(ctx); err != nil {
			return 1, err
		}
	}
	return code, nil
}

// killManager kills the manager with SIGKILL, as if its node failed. The next manager does not wait for the Lease;
// TestRolloutsContinueWhenTheLeaderIsKilled lets Leases expire.
func killManager(t *testing.T) {
	t.Helper()
	if err := local.KillManager(syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
}

// startManager starts the manager after killManager, and waits until it is ready.
func startManager(ctx context.Context) error {
	return local.StartManager(ctx, cluster.GangwayOptions{})
}

// webhookAddresses returns the address of the webhook server of each replica.
func webhookAddresses(*testing.T) []string { return local.WebhookAddresses() }
