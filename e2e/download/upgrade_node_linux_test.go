package download

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

const (
	// placesFile is written by TestRecordPlacesOfWeightsAndRanks of package e2e.
	placesFile     = "models-with-places-and-ranks.yaml"
	nodeFolderFile = "folder-of-node.tar.gz"
	// nodeDisk has room for the downloads and for the reserve of a node, however full this machine is.
	nodeDisk = "size=100m"
)

// TestRecordFolderOfANode runs the downloads to nodes that the manager of a release has put into Pods. It lets those of init
// containers finish, and stops the download of the Job.
func TestRecordFolderOfANode(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	models, err := os.ReadFile(filepath.Join(*record, placesFile))
	must(t, err)
	node := newJob(t)
	node.mountVolume(nodeDisk)
	for _, d := range downloadsToNodes(node, models) {
		d.runAsReleased()
	}
	tar(t, node.volume, "--create", "--file="+filepath.Join(*record, nodeFolderFile), ".")
}

// A Pod with today's script must start from the files that a release has left on its node, and needs no hub for them.
func TestUpgradeKeepsTheFolderOfANode(t *testing.T) {
	t.Parallel()
	gangwaytesting.ForEachRecord(t, nodeFolderFile, func(t *testing.T, read func(string) []byte) {
		node, archive := newJob(t), filepath.Join(t.TempDir(), nodeFolderFile)
		node.mountVolume(nodeDisk)
		must(t, os.WriteFile(archive, read(nodeFolderFile), 0o600))
		tar(t, node.volume, "--extract", "--file="+archive)
		for _, d := range downloadsToNodes(node, read(placesFile)) {
			if d.isFinished {
				d.env = []string{"HF_ENDPOINT=no-hub"}
			}
			d.start().publishes(d.commit, d.files)
		}
		// Only the weights of the download that was cut were missing.
		node.wantDownloads(weightsFile, 1)
		node.wantDownloads("config.json", 0)
	})
}

// downloadsToNodes returns one download for each model that a recorded Pod fetches to its node, and pushes the model to the hub.
func downloadsToNodes(node job, models []byte) (downloads []recordedDownload) {
	t := node.t
	t.Helper()
	isKnown := map[string]bool{}
	for _, o := range gangwaytesting.RecordedObjects(t, models) {
		if o.GetKind() != "Pod" {
			continue
		}
		var recorded corev1.Pod
		must(t, runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &recorded))
		first := slices.Concat(recorded.Spec.InitContainers, recorded.Spec.Containers)[0]
		if !strings.Contains(strings.Join(first.Command, " "), `"task":"`+string(download.ToNode)+`"`) {
			continue
		}
		d := recordedDownload{job: node, command: first.Command, isFinished: len(recorded.Spec.InitContainers) > 0, files: largeModel()}
		argument := &d.command[len(d.command)-1]
		must(t, json.Unmarshal([]byte(*argument), &d.Request))
		if isKnown[d.Model] {
			continue
		}
		isKnown[d.Model] = true
		if d.isFinished {
			d.files[weightsFile] = []byte("small")
		}
		// The Pod asks for a commit that the test of the manager has made up.
		d.commit = d.hub.Push(d.Model, d.files)
		*argument, d.Revision = strings.ReplaceAll(*argument, d.Revision, d.commit), d.commit
		downloads = append(downloads, d)
	}
	if !slices.ContainsFunc(downloads, func(d recordedDownload) bool { return d.isFinished }) {
		t.Fatalf("%s has no Pod that fetches weights to its node", placesFile)
	}
	return downloads
}
