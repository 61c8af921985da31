package download

import (
	"encoding/json"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/runtime"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

var record = flag.String("record", "", "write the volume of a release to a `directory`, see hack/record-release.sh")

const (
	// modelsFile is written by TestRecordWeightsAndPlugins of package e2e.
	modelsFile = "models-with-weights.yaml"
	volumeFile = "volume.tar.gz"
)

// TestRecordVolume runs the Jobs that the manager of a release has created, and stops the one that was still running.
func TestRecordVolume(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	models, err := os.ReadFile(filepath.Join(*record, modelsFile))
	must(t, err)
	shared := newJob(t)
	for _, d := range recordedDownloads(shared, models) {
		d.runAsReleased()
	}
	tar(t, shared.volume, "--create", "--file="+filepath.Join(*record, volumeFile), ".")
}

// Today's script must find what a release has put on the volume: its whole downloads, their checksums, and a download that was cut.
func TestUpgradeKeepsTheVolume(t *testing.T) {
	t.Parallel()
	gangwaytesting.ForEachRecord(t, volumeFile, func(t *testing.T, read func(string) []byte) {
		shared, archive := newJob(t), filepath.Join(t.TempDir(), volumeFile)
		must(t, os.WriteFile(archive, read(volumeFile), 0o600))
		tar(t, shared.volume, "--extract", "--file="+archive)
		downloads := recordedDownloads(shared, read(modelsFile))
		for _, d := range downloads {
			d.Revision = d.commit
			report := d.start().publishes(d.commit, d.files)
			must(t, gangwaytesting.Equal(d.additionalCommits, report.Additional))
			for i, r := range d.Additional {
				folder := filepath.Join(d.volume, download.Path(r.Model, d.additionalCommits[i], r.Include))
				must(t, gangwaytesting.Equal(additionalFiles(r), hubtest.ReadFiles(t, folder)))
			}
		}
		// Only the weights of the download that was cut were missing.
		shared.wantDownloads(weightsFile, 1)
		shared.wantDownloads("config.json", 0)

		// The next commit shares the files that have not changed.
		for _, d := range downloads {
			d.files["config.json"] = []byte(`{"version": "next"}`)
			d.start().publishes(d.hub.Push(d.Model, d.files), d.files)
		}
		shared.wantDownloads(weightsFile, 1)
	})
}

// recordedDownload is a Job of a release, as a job with today's script.
type recordedDownload struct {
	job
	command    []string
	isFinished bool
	// commit and files are what the hub has for it.
	commit string
	files  hubtest.Files
	// additionalCommits has the hub's commit for each repository of weights.additional.
	additionalCommits []string
}

// additionalFiles uses the same file names as the models, so that wantDownloads counts these downloads too.
func additionalFiles(r download.Repository) hubtest.Files {
	return hubtest.Files{"config.json": []byte(`{}`), weightsFile: []byte(r.Model)}
}

// runAsReleased runs the script of the release, and stops it midway unless the download is finished.
func (d recordedDownload) runAsReleased() {
	d.releasedCommand = d.command
	if d.isFinished {
		d.start().publishes(d.commit, d.files)
		return
	}
	p, release := startAndHold(d.job, d.commit)
	must(d.t, p.command.Process.Signal(syscall.SIGTERM))
	p.fails(1, "Interrupted")
	release()
}

// recordedDownloads pushes the model of each recorded Job to the hub. The same pushes always give the same commits.
func recordedDownloads(shared job, models []byte) (downloads []recordedDownload) {
	t := shared.t
	t.Helper()
	for _, o := range gangwaytesting.RecordedObjects(t, models) {
		if o.GetKind() != "Job" {
			continue
		}
		var recorded batchv1.Job
		must(t, runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &recorded))
		d := recordedDownload{job: shared, command: recorded.Spec.Template.Spec.Containers[0].Command, isFinished: recorded.Status.Succeeded > 0}
		must(t, json.Unmarshal([]byte(d.command[len(d.command)-1]), &d.Request))
		d.files = largeModel()
		if d.isFinished {
			d.files[weightsFile] = []byte("small")
		}
		d.commit = d.hub.Push(d.Model, d.files)
		for _, r := range d.Additional {
			d.additionalCommits = append(d.additionalCommits, d.hub.Push(r.Model, additionalFiles(r)))
			for _, content := range additionalFiles(r) {
				d.additionalBytes += int64(len(content))
			}
		}
		downloads = append(downloads, d)
	}
	if len(downloads) == 0 {
		t.Fatalf("%s has no Job", modelsFile)
	}
	return downloads
}

// tar keeps owners, modes and hard links.
func tar(t *testing.T, dir string, args ...string) {
	t.Helper()
	command := exec.CommandContext(t.Context(), "tar", append([]string{"--gzip", "--numeric-owner", "--directory=" + dir}, args...)...)
	command.Stderr = t.Output()
	must(t, command.Run())
}
