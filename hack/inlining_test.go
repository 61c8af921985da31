package hack_test

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// flagsOf returns the GOFLAGS that a target gets in an environment with the given ones.
func flagsOf(t *testing.T, target, given string) string {
	t.Helper()
	// The second makefile replaces the commands of the target.
	cmd := exec.Command("make", "-C", "..", "--silent", "--file=Makefile", "--file=-", "--assume-old=need-assets", target)
	cmd.Stdin = strings.NewReader(target + ": ; @printenv GOFLAGS")
	cmd.Env = append(os.Environ(), "MAKEFLAGS=", "GOFLAGS="+given)
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v", cmd, err)
	}
	return strings.TrimSpace(string(out))
}

func TestImagesReleasesAndBenchmarksKeepInlining(t *testing.T) {
	development := flagsOf(t, "build", "-buildvcs=false")
	if !strings.Contains(development, "=-l ") || !strings.Contains(development, "-buildvcs=false") {
		t.Errorf("make build has %q, want the user's flag and no inlining", development)
	}
	if nested := flagsOf(t, "build", development); nested != development {
		t.Errorf("a nested make has %q, want %q", nested, development)
	}
	for _, target := range []string{"image", "release", "publish", "bench", "bench-proxy-short"} {
		const want = "-trimpath -gcflags=all=-dwarf=false -ldflags=-w -buildvcs=false"
		if got := flagsOf(t, target, development); got != want {
			t.Errorf("make %s has %q, want %q", target, got, want)
		}
	}
}

// This package has only tests, so it imports the standard library only through them.
func TestOnlyTheStandardLibraryKeepsInliningInTests(t *testing.T) {
	cmd := exec.Command("go", "test", "-a", "-n", "-c", "-vet=off", "-o", os.DevNull, ".")
	cmd.Env = append(os.Environ(), "GOFLAGS="+flagsOf(t, "build", "-buildvcs=false"))
	commands, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, commands)
	}
	for pkg, wantInlining := range map[string]bool{"os/exec": true, "testing": true, "github.com/gangway-serving/gangway/hack_test": false} {
		compile := regexp.MustCompile(`/compile .* -p ` + pkg + ` .*`).FindString(string(commands))
		if hasInlining := !strings.Contains(compile, " -l "); compile == "" || hasInlining != wantInlining {
			t.Errorf("want inlining=%t for %s, but its command is %q", wantInlining, pkg, compile)
		}
	}
}
