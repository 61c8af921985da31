package main

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
)

const (
	clusterCountersFile = "counters-in-cluster-mode.yaml"
	shards              = 3
)

// TestRecordCountersInClusterMode runs the data plane of a release with the configuration that TestRecordGateway has saved.
// It records the counters of each shard.
func TestRecordCountersInClusterMode(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	saved, err := os.ReadFile(filepath.Join(*record, "data-plane.pb"))
	noError(t, err)
	startServers(t)
	cluster := redistest.StartCluster(t, shards)
	startDataPlane(t, filepath.Join(*released, "gangway-proxy"), cluster[0], "--control-plane="+gangwaytesting.FreeAddress(t), "--state-file="+write(t, saved))
	exhaustLimit(t)
	var counters []map[string][]byte
	for _, shard := range cluster {
		counters = append(counters, readCounters(t, shard))
	}
	writeRecord(t, clusterCountersFile, counters)
}

func TestUpgradeKeepsCountersInClusterMode(t *testing.T) {
	dataPlane, saved := buildDataPlane(t), gangwaytesting.ReadLastRecord(t, "data-plane.pb")
	startServers(t)

	gangwaytesting.ForEachRelease(t, clusterCountersFile, func(t *testing.T, recorded []byte) {
		var counters []map[string][]byte
		noError(t, yaml.UnmarshalStrict(recorded, &counters))
		cluster := redistest.StartCluster(t, len(counters))
		for i, shard := range cluster {
			for key, value := range counters[i] {
				shard.Do(t, "SET", key, value)
			}
		}
		// The data plane begins at a shard without counters, which redirects it.
		empty := slices.IndexFunc(counters, func(ofShard map[string][]byte) bool { return len(ofShard) == 0 })
		if empty < 0 {
			t.Fatal("each shard has counters")
		}
		startDataPlane(t, dataPlane, cluster[empty], "--control-plane="+gangwaytesting.FreeAddress(t), "--state-file="+write(t, saved))
		waitForPlugin(t)
		if err := hasDebt(t.Context(), "key-of-alice"); err != nil {
			t.Errorf("the recorded counter does not count: %v", err)
		}
		noError(t, chat(t.Context(), "key-of-bob", http.StatusOK))
	})
}
