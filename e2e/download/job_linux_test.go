package download

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

const (
	model       = "org/model"
	weightsFile = "model.safetensors"
	token       = "hf_TheTokenOfTheTest"
	password    = "the/pass@word"
)

// container runs a command in new namespaces. It mounts the Python where a user without privileges can reach it.
const container = `
python=$1 pod=$2 volume=$3 tmpfs=$4 user=$5
shift 5
mount --bind "$pod" "$pod"
mount --bind "$python" "$pod/python"
if [ -n "$tmpfs" ]; then mount -t tmpfs -o "$tmpfs" tmpfs "$volume"; else mount --bind "$volume" "$volume"; fi
mount -o remount,bind,ro /
PATH=$pod/python/bin:$PATH exec setpriv --reuid="$user" --regid="$user" --clear-groups "$@"
`

// job describes a run of the script. Its copies share the hub and the volume.
type job struct {
	download.Request
	t      *testing.T
	hub    *hubtest.Hub
	client string
	volume string
	env    []string
	user   int
	// tmpfs has mount options. With any, the run gets an empty volume of its own.
	tmpfs string
	// constants replaces values in the script, so that a test need not wait for minutes.
	constants map[string]string
	// releasedCommand is that of a Job of a release. It replaces today's.
	releasedCommand []string
	// additionalBytes is the total size of the Additional repositories, which the report includes.
	additionalBytes int64
}

// newJob is for what does not depend on the client. It has the oldest Python.
func newJob(t *testing.T) job {
	t.Parallel()
	volume := t.TempDir()
	must(t, os.Chmod(filepath.Dir(volume), 0o755))
	must(t, os.Chmod(volume, 0o777))
	return job{
		Model: model, t: t, hub: hubtest.Start(t), client: "oldest", volume: volume, user: 54321,
		constants: map[string]string{"REPORT_SECONDS": "0.2", "RETRY_SECONDS": "(0, 0)"},
	}
}

func withEachClient(t *testing.T, test func(*testing.T, job)) {
	t.Parallel()
	for _, client := range []string{"oldest", "current"} {
		t.Run(client, func(t *testing.T) {
			j := newJob(t)
			j.client = client
			test(t, j)
		})
	}
}

func smallModel(version string) hubtest.Files {
	return hubtest.Files{
		"config.json":            []byte(`{"version": "` + version + `"}`),
		"tokenizer.json":         []byte(`{}`),
		"__init__.py":            {},
		"templates/a b#ü%.jinja": []byte("{{ messages }}"),
		weightsFile:              bytes.Repeat([]byte(version), 1000),
	}
}

// largeModel has weights of which a half exceeds the 10 MiB that the clients write at once.
func largeModel() hubtest.Files {
	return hubtest.Files{"config.json": []byte(`{}`), weightsFile: bytes.Repeat([]byte("abc"), 8<<20)}
}

func (j job) folder(commit string) string {
	return filepath.Join(j.volume, download.Path(j.Model, commit, j.Include))
}

// pod is a job that has been started.
type pod struct {
	job
	dir     string
	command *exec.Cmd
}

func (j job) start() pod {
	t := j.t
	t.Helper()
	python, err := filepath.EvalSymlinks("../../bin/hub-clients/" + j.client)
	if err != nil {
		t.Fatalf("%v; run make hub-clients", err)
	}
	dir := t.TempDir()
	terminationLog := filepath.Join(dir, "termination-log")
	must(t, os.Mkdir(filepath.Join(dir, "python"), 0o755))
	must(t, os.WriteFile(terminationLog, nil, 0o600))
	must(t, os.Chmod(terminationLog, 0o666))
	log, err := os.Create(filepath.Join(dir, "log"))
	must(t, err)
	defer log.Close()

	argv := download.Command(j.volume, j.Request)
	if j.releasedCommand != nil {
		argv = slices.Replace(slices.Clone(j.releasedCommand), 3, 4, j.volume)
	}
	for name, value := range j.constants {
		// The last line of the script runs it. Before that, the constants exist.
		last := strings.LastIndex(argv[2], "\nmain(")
		if j.releasedCommand != nil && last < 0 {
			last = strings.LastIndex(argv[2], "\nif __name__")
		}
		argv[2] = fmt.Sprintf("%s\ndel %s; %[2]s = %s%s", argv[2][:last], name, value, argv[2][last:])
	}
	arguments := append([]string{"-ec", container, "container", python, dir, j.volume, j.tmpfs, strconv.Itoa(j.user)}, argv...)
	ctx, cancel := context.WithTimeout(t.Context(), gangwaytesting.WaitLimit)
	t.Cleanup(cancel)
	command := exec.CommandContext(ctx, "sh", arguments...)
	command.Env = append([]string{"PATH=/usr/bin:/bin", "HF_ENDPOINT=" + j.hub.URL, "TERMINATION_LOG=" + terminationLog}, j.env...)
	command.Stdout, command.Stderr = log, log
	command.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWPID, Unshareflags: syscall.CLONE_NEWNS}
	if err := command.Start(); err != nil {
		t.Fatalf("start a container, which requires root: %v", err)
	}
	return pod{j, dir, command}
}

func (p pod) read(name string) string {
	content, err := os.ReadFile(filepath.Join(p.dir, name))
	must(p.t, err)
	return string(content)
}

// waitForBytes waits until the log shows at least that much progress.
func (p pod) waitForBytes(minimum int64) download.Report {
	p.t.Helper()
	var report download.Report
	gangwaytesting.Eventually(p.t, "progress", func(context.Context) error {
		report, _ = download.LastReport(p.read("log"))
		if report.Total == 0 || report.Bytes < minimum {
			return fmt.Errorf("the log is:\n%s", p.read("log"))
		}
		return nil
	})
	return report
}

// ends waits for the end of the script, and checks what must hold after every run.
func (p pod) ends(exitCode int, reason string, words ...string) download.Report {
	t := p.t
	t.Helper()
	err := p.command.Wait()
	log, message := p.read("log"), p.read("termination-log")
	report, found := download.LastReport(message)
	if !found || report.Reason != reason || report.Complete != (reason == "") || p.command.ProcessState.ExitCode() != exitCode {
		t.Fatalf("want %s and exit code %d, got %s and %v\n%s", cmp.Or(reason, "success"), exitCode, message, err, log)
	}
	for _, word := range words {
		if !strings.Contains(report.Message, word) {
			t.Errorf("the message lacks %q: %s", word, report.Message)
		}
	}
	for _, secret := range []string{token, password, hubtest.Signature} {
		if strings.Contains(log+message, secret) {
			t.Errorf("the output has the secret %q:\n%s", secret, log)
		}
	}
	return report
}

// fails also checks that a Pod would see nothing.
func (p pod) fails(exitCode int, reason string, words ...string) download.Report {
	p.t.Helper()
	report := p.ends(exitCode, reason, words...)
	if report.Commit != "" && exists(p.folder(report.Commit)) {
		p.t.Errorf("a failed download has published %s", p.folder(report.Commit))
	}
	return report
}

// publishes checks that a Pod of any user would see exactly these files.
func (p pod) publishes(commit string, want hubtest.Files) download.Report {
	t := p.t
	t.Helper()
	report := p.ends(0, "")
	must(t, gangwaytesting.Equal(commit, report.Commit))
	folder := filepath.Join(p.volume, download.Request{Model: p.Model, Revision: commit, Include: p.Include, Format: report.Format}.Path())
	got := hubtest.ReadFiles(t, folder)
	must(t, gangwaytesting.Equal(slices.Sorted(maps.Keys(want)), slices.Sorted(maps.Keys(got))))
	total := p.additionalBytes
	for name, content := range want {
		total += int64(len(content))
		if !bytes.Equal(content, got[name]) {
			t.Errorf("%s has the wrong content", name)
		}
		if mode := stat(t, folder, name).Mode(); mode != 0o644 {
			t.Errorf("%s has the mode %s", name, mode)
		}
	}
	must(t, gangwaytesting.Equal([]int64{total, total}, []int64{report.Bytes, report.Total}))
	return report
}

// wantEntries checks all that is in the folder of the model, beside its lock.
func (j job) wantEntries(want ...string) {
	j.t.Helper()
	entries, err := os.ReadDir(filepath.Dir(j.folder("commit")))
	must(j.t, err)
	var got []string
	for _, entry := range entries {
		got = append(got, entry.Name())
	}
	must(j.t, gangwaytesting.Equal(append([]string{".lock"}, want...), got))
}

func (j job) wantDownloads(name string, want int) {
	j.t.Helper()
	if got := j.hub.Downloads(name); got != want {
		j.t.Errorf("%s was downloaded %d times, want %d", name, got, want)
	}
}

func stat(t *testing.T, folder, name string) os.FileInfo {
	t.Helper()
	info, err := os.Lstat(filepath.Join(folder, name))
	must(t, err)
	return info
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
