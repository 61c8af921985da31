package main

import (
	"archive/zip"
	"bytes"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// TestRelease unpacks and runs the release for the platform of the test, and installs it with krew.
func TestRelease(t *testing.T) {
	krew := filepath.Join(t.TempDir(), "krew")
	execute(t, "go", "build", "-o", krew, "sigs.k8s.io/krew/cmd/krew")
	t.Chdir(filepath.Join("..", ".."))
	if err := run(t.Context(), options{version: "v0.1.0-test", platforms: runtime.GOOS + "/" + runtime.GOARCH}, t.Output()); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dist)
	execute(t, "sha256sum", "-c", "checksums.txt")
	name := "kubectl-gangway_v0.1.0-test_" + runtime.GOOS + "_" + runtime.GOARCH + ".tar.gz"
	version := "v0.1.0-test (commit " + execute(t, "git", "rev-parse", "HEAD") + ") " + runtime.Version()
	path := os.Getenv("PATH")

	t.Run("unpack", func(t *testing.T) {
		dir := t.TempDir()
		execute(t, "tar", "-xzf", name, "-C", dir)
		t.Setenv("PATH", dir+string(filepath.ListSeparator)+path)
		if got := execute(t, program, "--version"); !strings.Contains(got, version) {
			t.Errorf("the version is %q, want %q", got, version)
		}
		if got := execute(t, "kubectl_complete-gangway", "rest"); !strings.HasPrefix(got, "restart") {
			t.Errorf("the completion of rest is %q, want restart", got)
		}
		for file, want := range map[string]string{
			"LICENSE":                  "Apache License",
			"kubectl-gangway.cdx.json": "pkg:golang/github.com/spf13/cobra@",
			"licenses/std/LICENSE":     "The Go Authors",
			"licenses/github.com/spf13/cobra/LICENSE.txt": "Apache License",
		} {
			if text, err := os.ReadFile(filepath.Join(dir, file)); err != nil || !bytes.Contains(text, []byte(want)) {
				t.Errorf("%s does not contain %q (%v)", file, want, err)
			}
		}
	})

	t.Run("krew", func(t *testing.T) {
		root := t.TempDir()
		t.Setenv("KREW_ROOT", root)
		t.Setenv("KREW_NO_UPGRADE_CHECK", "1")
		t.Setenv("PATH", filepath.Join(root, "bin")+string(filepath.ListSeparator)+path)
		execute(t, krew, "install", "--manifest=gangway.yaml", "--archive="+name)
		if got := execute(t, program, "--version"); !strings.Contains(got, version) {
			t.Errorf("the version is %q, want %q", got, version)
		}
	})
}

func execute(t *testing.T, command string, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), command, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", command, strings.Join(args, " "), err, out)
	}
	return strings.TrimSpace(string(out))
}

func TestArchiveForWindows(t *testing.T) {
	tinyGangway(t)
	must(t, run(t.Context(), options{version: "v0.1.0", platforms: "windows/amd64"}, t.Output()))
	t.Chdir(dist)
	const name = "kubectl-gangway_v0.1.0_windows_amd64.zip"
	archive, err := zip.OpenReader(name)
	must(t, err)
	defer archive.Close()
	files, err := fs.Glob(archive, "*")
	must(t, err)
	wantEqual(t, files, "LICENSE", "kubectl-gangway.cdx.json", "kubectl-gangway.exe", "licenses")
	wantEqual(t, strings.Fields(shell(t, "grep -E ' (uri|bin):' gangway.yaml | tr -d ' ' | sed s/^-// | sort")),
		"bin:kubectl-gangway.exe", "uri:https://github.com/"+upstream+"/releases/download/v0.1.0/"+name)
}

func TestVersionOfCommit(t *testing.T) {
	t.Chdir(t.TempDir())
	if _, err := readSource(t.Context(), ""); err == nil || !strings.Contains(err.Error(), "needs a Git repository") {
		t.Errorf("outside of a repository: got %v", err)
	}
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	for _, role := range []string{"AUTHOR", "COMMITTER"} {
		t.Setenv("GIT_"+role+"_NAME", "test")
		t.Setenv("GIT_"+role+"_EMAIL", "test")
		t.Setenv("GIT_"+role+"_DATE", "2026-12-17T10:00:00Z")
	}
	commit := func(message string) string {
		execute(t, "git", "commit", "-q", "--allow-empty", "-m", message)
		return execute(t, "git", "rev-parse", "--short=12", "HEAD")
	}
	check := func(given, want string) {
		t.Helper()
		if s, err := readSource(t.Context(), given); err != nil || s.version != want || s.modified {
			t.Errorf("got %+v (%v), want %s", s, err, want)
		}
	}
	execute(t, "git", "init", "-q")
	check("", "v0.0.0-20261217100000-"+commit("first"))
	check("v0.2.0", "v0.2.0")
	execute(t, "git", "tag", "v0.1.0")
	check("", "v0.1.0")
	check("", "v0.1.1-0.20261217100000-"+commit("second"))
}

func TestInvalidArgumentsAreRejectedBeforeTheBuild(t *testing.T) {
	for _, tt := range []struct {
		options
		want string
	}{
		{options{version: "0.1.0", platforms: "linux/amd64"}, `the version "0.1.0" is invalid`},
		{options{version: "v0.1", platforms: "linux/amd64"}, `the version "v0.1" is invalid`},
		{options{version: "v0.1.0", platforms: "linux/riscv64"}, `platform "linux/riscv64" is invalid`},
		{options{version: "v0.1.0", platforms: "linux/amd"}, `platform "linux/amd" is invalid`},
		{options{version: "v0.1.0"}, `platform "" is invalid`},
	} {
		if err := run(t.Context(), tt.options, io.Discard); err == nil || !strings.Contains(err.Error(), tt.want) {
			t.Errorf("%+v: got %v", tt, err)
		}
	}
}
