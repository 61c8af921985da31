package download

import (
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

func TestResolveChecksTheAccessAndWritesNothing(t *testing.T) {
	withEachClient(t, func(t *testing.T, j job) {
		j.Task, j.tmpfs = download.Resolve, "ro"
		commit := j.hub.Push(model, filesNamed("model.safetensors pytorch_model.bin"))
		j.hub.Gate(model, token)
		j.start().fails(download.ExitNeedsUser, "ModelGated")

		j.env = []string{"HF_TOKEN=" + token}
		must(t, gangwaytesting.Equal(download.Report{Commit: commit, Bytes: 5000, Total: 5000, Complete: true}, j.start().ends(0, "")))
		j.wantDownloads(weightsFile, 0)
	})
}

func TestThePodsOfANodeShareOneDownload(t *testing.T) {
	j := newJob(t)
	j.Task, j.Revision = download.ToNode, j.hub.Push(model, largeModel())
	j.mountVolume("size=40m")
	release := j.hub.StallDownloads()
	pods := []pod{j.start(), j.start()}
	pods[0].waitForBytes(1 << 20)
	// A Pod that comes later needs no hub.
	j.env = []string{"HF_ENDPOINT=no-hub"}
	pods = append(pods, j.start())
	for _, p := range pods {
		p.waitForBytes(1 << 20)
	}
	release()
	for _, p := range pods {
		p.publishes(j.Revision, largeModel())
	}
	j.wantDownloads(weightsFile, 1)

	j.start().publishes(j.Revision, largeModel())
}

func TestEachPlaceHasItsOwnRoomAndAdvice(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		task                 download.Task
		tmpfs, reason, words string
	}{
		"the reserve of a node": {download.ToNode, "size=28m", "VolumeFull", "beside the 15% that must stay free. Delete weights"},
		"a folder of root":      {download.ToNode, "mode=755", "VolumeNotWritable", "chown 54321 on the namespace's folder"},
		"a small disk of a Pod": {download.ToPod, "size=8m", "VolumeFull", "larger disks"},
	} {
		t.Run(name, func(t *testing.T) {
			j := newJob(t)
			j.Task, j.tmpfs, j.Revision = c.task, c.tmpfs, j.hub.Push(model, largeModel())
			j.start().ends(download.ExitNeedsUser, c.reason, c.words)
			j.wantDownloads(weightsFile, 0)
		})
	}
}
