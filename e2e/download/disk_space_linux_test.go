package download

import (
	"context"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// mountVolume gives the job and its copies one volume of a fixed size.
func (j job) mountVolume(options string) {
	must(j.t, syscall.Mount("tmpfs", j.volume, "tmpfs", 0, options))
	j.t.Cleanup(func() { must(j.t, syscall.Unmount(j.volume, syscall.MNT_DETACH)) })
}

// twoModels returns the jobs of two models of 24 MiB, of different users.
func twoModels(t *testing.T, size string) (first, second job) {
	first = newJob(t)
	first.mountVolume("size=" + size)
	second = first
	second.Model, second.user = "org/second", first.user+1
	first.Revision, second.Revision = first.hub.Push(first.Model, largeModel()), second.hub.Push(second.Model, largeModel())
	return first, second
}

func (p pod) waitsFor(model string) {
	p.t.Helper()
	gangwaytesting.Eventually(p.t, "the download waits", func(context.Context) error {
		if report, _ := download.LastReport(p.read("log")); report.Reason != "" || !strings.HasSuffix(report.Message, model) {
			return fmt.Errorf("the log is:\n%s", p.read("log"))
		}
		return nil
	})
}

func TestOfTwoDownloadsThatDoNotFitTogetherTheFirstEnds(t *testing.T) {
	first, second := twoModels(t, "40m")
	running, release := startAndHold(first, first.Revision)
	waiting := second.start()
	waiting.waitsFor(first.Model)
	release()
	running.publishes(first.Revision, largeModel())
	waiting.fails(download.ExitNeedsUser, "VolumeFull")
	first.wantDownloads(weightsFile, 1)
}

func TestAWaitingDownloadGetsTheRoomOfOneThatWasKilled(t *testing.T) {
	first, second := twoModels(t, "40m")
	running, release := startAndHold(first, first.Revision)
	waiting := second.start()
	waiting.waitsFor(first.Model)
	must(t, running.command.Process.Kill())
	if err := running.command.Wait(); err == nil {
		t.Fatal("the download ended by itself")
	}
	release()
	waiting.publishes(second.Revision, largeModel())
}

func TestTwoDownloadsThatFitRunTogether(t *testing.T) {
	first, second := twoModels(t, "60m")
	a, release := startAndHold(first, first.Revision)
	b := second.start()
	b.waitForBytes(1 << 20)
	release()
	a.publishes(first.Revision, largeModel())
	b.publishes(second.Revision, largeModel())
}

func TestUnfinishedFilesOfAnotherModel(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		size    string
		age     time.Duration
		areKept bool
	}{
		"stay for its next attempt":        {size: "60m", areKept: true},
		"go when their room is needed":     {size: "40m"},
		"go when no one has come for days": {size: "60m", age: 48 * time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			gone, next := twoModels(t, c.size)
			gone.start().publishes(gone.Revision, largeModel())
			partial := gone.folder(gone.Revision) + ".partial"
			must(t, os.Rename(gone.folder(gone.Revision), partial))
			must(t, os.Chtimes(partial, time.Time{}, time.Now().Add(-c.age)))

			next.start().publishes(next.Revision, largeModel())
			must(t, gangwaytesting.Equal(c.areKept, exists(partial)))
		})
	}
}
