package download

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

func TestACommitOnTheVolumeNeedsNoHub(t *testing.T) {
	withEachClient(t, func(t *testing.T, j job) {
		commit := j.hub.Push(model, smallModel("1"))
		report := j.start().publishes(commit, smallModel("1"))
		must(t, gangwaytesting.Equal("", report.Message))
		j.start().publishes(commit, smallModel("1"))
		j.wantDownloads(weightsFile, 1)
		j.wantEntries(commit, commit+".json")

		// Only the hub knows where a branch is.
		j.hub.Close()
		j.start().fails(1, "HubUnavailable", j.hub.URL, "refused")
		j.Revision = commit
		j.start().publishes(commit, smallModel("1"))
	})
}

func TestABranchMovesDuringTheDownload(t *testing.T) {
	j := newJob(t)
	// The tokenizer is then fetched after the weights.
	j.constants["PARALLEL_FILES"] = "1"
	first := j.hub.Push(model, smallModel("1"))
	release := j.hub.StallDownloads()
	p := j.start()
	p.waitForBytes(0)
	newer := smallModel("1")
	newer["tokenizer.json"] = []byte("[]")
	second := j.hub.Push(model, newer)
	release()
	p.publishes(first, smallModel("1"))

	j.start().publishes(second, newer)
	j.wantDownloads(weightsFile, 1)
	j.Revision = first
	j.start().publishes(first, smallModel("1"))
}

func TestTwoIncludesAreSeparateAndShareBytes(t *testing.T) {
	all := newJob(t)
	some := all
	some.Include = []string{"*.safetensors"}
	files := smallModel("1")
	commit := all.hub.Push(model, files)
	all.start().publishes(commit, files)
	some.start().publishes(commit, hubtest.Files{weightsFile: files[weightsFile]})
	if !os.SameFile(stat(t, all.folder(commit), weightsFile), stat(t, some.folder(commit), weightsFile)) {
		t.Error("the volume has the weights twice")
	}

	// A copy that was damaged on the volume is not used.
	must(t, os.RemoveAll(all.folder(commit)))
	must(t, os.WriteFile(filepath.Join(some.folder(commit), weightsFile), smallModel("2")[weightsFile], 0o644))
	all.start().publishes(commit, files)
}

func TestTwoJobsOfDifferentUsersMakeOneCopy(t *testing.T) {
	withEachClient(t, func(t *testing.T, j job) {
		commit := j.hub.Push(model, largeModel())
		release := j.hub.StallDownloads()
		first := j.start()
		first.waitForBytes(1 << 20)
		j.user++
		second := j.start()
		if report := second.waitForBytes(1 << 20); report.Bytes == report.Total || exists(j.folder(commit)) {
			t.Errorf("half of the weights count as all: %+v", report)
		}
		release()
		first.publishes(commit, largeModel())
		second.publishes(commit, largeModel())
		j.wantDownloads(weightsFile, 1)
		j.wantEntries(commit, commit+".json")
		must(t, gangwaytesting.Equal(0o777, stat(t, j.volume, download.CacheFolder).Mode().Perm()))
	})
}

// startAndHold returns when config.json of largeModel is whole, and the weights are not.
func startAndHold(j job, commit string) (p pod, release func()) {
	release = j.hub.StallDownloads()
	p = j.start()
	p.waitForBytes(1 << 20)
	gangwaytesting.Eventually(j.t, "the small file is whole", func(context.Context) error {
		_, err := os.Stat(j.folder(commit) + ".partial/config.json")
		return err
	})
	return p, release
}

func TestAnotherUserContinuesAStoppedDownload(t *testing.T) {
	withEachClient(t, func(t *testing.T, j job) {
		commit := j.hub.Push(model, largeModel())
		p, release := startAndHold(j, commit)
		must(t, p.command.Process.Signal(syscall.SIGTERM))
		p.fails(1, "Interrupted")
		j.wantEntries(commit+".json", commit+".partial")

		release()
		j.user++
		j.start().publishes(commit, largeModel())
		j.wantDownloads("config.json", 1)
	})
}

func TestTheNextCommitCleansUpAfterAKilledDownload(t *testing.T) {
	withEachClient(t, func(t *testing.T, j job) {
		p, release := startAndHold(j, j.hub.Push(model, largeModel()))
		must(t, p.command.Process.Kill())
		if err := p.command.Wait(); err == nil {
			t.Fatal("the download ended by itself")
		}

		release()
		j.user++
		next := j.hub.Push(model, largeModel())
		must(t, os.WriteFile(j.folder("notes.json"), nil, 0o644))
		j.start().publishes(next, largeModel())
		j.wantEntries(next, next+".json", "notes.json")
	})
}

func TestDeletedWeightsAreDownloadedAgain(t *testing.T) {
	j := newJob(t)
	j.Revision = j.hub.Push(model, smallModel("1"))
	folder := j.folder(j.Revision)
	j.start().publishes(j.Revision, smallModel("1"))

	// A running Pod keeps the folder that it has mounted.
	mounted := stat(t, folder, ".")
	must(t, os.Remove(filepath.Join(folder, weightsFile)))
	j.start().publishes(j.Revision, smallModel("1"))
	if !os.SameFile(mounted, stat(t, folder, ".")) {
		t.Error("the repair has replaced the folder")
	}
	j.wantDownloads("config.json", 1)
	j.wantEntries(j.Revision, j.Revision+".json")

	// The kubelet creates the folder of a subPath that is missing.
	must(t, os.RemoveAll(folder))
	must(t, os.Mkdir(folder, 0o755))
	j.start().publishes(j.Revision, smallModel("1"))

	must(t, os.RemoveAll(filepath.Dir(folder)))
	j.start().publishes(j.Revision, smallModel("1"))
	j.wantDownloads(weightsFile, 4)
}

func TestAnUnfitVolumeIsFoundBeforeTheDownload(t *testing.T) {
	t.Parallel()
	for options, want := range map[string]struct{ reason, words string }{
		"size=8m":  {"VolumeFull", "need 24.0 MiB more, and the volume has"},
		"ro":       {"VolumeNotWritable", "Read-only file system"},
		"mode=755": {"VolumeNotWritable", "fsGroup in the securityContext of the Pods. Many NFS and CephFS volumes ignore that: run chown 54321"},
	} {
		t.Run(options, func(t *testing.T) {
			j := newJob(t)
			j.tmpfs = options
			j.hub.Push(model, largeModel())
			j.start().ends(download.ExitNeedsUser, want.reason, want.words)
			j.wantDownloads(weightsFile, 0)
		})
	}
}

func TestTheVolumeFillsDuringTheDownload(t *testing.T) {
	withEachClient(t, func(t *testing.T, j job) {
		j.tmpfs = "size=30m"
		j.hub.Push(model, largeModel())
		release := j.hub.StallDownloads()
		p := j.start()
		p.waitForBytes(1 << 20)
		otherFile := fmt.Sprintf("/proc/%d/root%s/other", p.command.Process.Pid, j.volume)
		if err := os.WriteFile(otherFile, make([]byte, 30<<20), 0o600); !errors.Is(err, syscall.ENOSPC) {
			t.Fatalf("the volume did not fill: %v", err)
		}
		release()
		p.ends(download.ExitNeedsUser, "VolumeFull", "Enlarge the claim")
	})
}
