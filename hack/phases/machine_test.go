package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Debian's Node.js is too old, so both a suite and a single target must report the version instead of installing one.
func TestAnOldNodeIsReportedAndNotReplaced(t *testing.T) {
	for version, isTooOld := range map[int]bool{minimumNode - 1: true, minimumNode: false} {
		t.Run(fmt.Sprint(version), func(t *testing.T) {
			dir := t.TempDir()
			installed := filepath.Join(dir, "installed")
			for program, script := range map[string]string{"node": fmt.Sprintf("echo v%d.1.0", version), "npm": "", "apt-get": "touch " + installed} {
				must(t, os.WriteFile(filepath.Join(dir, program), []byte("#!/bin/sh\n"+script+"\n"), 0o755))
			}
			t.Setenv("PATH", dir+string(filepath.ListSeparator)+os.Getenv("PATH"))

			if missing := thisMachine().missing(phase{programs: []string{"npm"}}); (missing != "") != isTooOld {
				t.Errorf("the suite reports %q", missing)
			}
			out, err := exec.CommandContext(t.Context(), "make", "-C", "../..", prerequisites["npm"].target).CombinedOutput()
			if (err != nil) != isTooOld || isTooOld != strings.Contains(string(out), fmt.Sprintf("needs Node.js %d", minimumNode)) {
				t.Errorf("make ended with %v: %s", err, out)
			}
			if _, err := os.Stat(installed); err == nil {
				t.Error("make has called apt-get")
			}
		})
	}
}

func TestNothingInstallsDebiansNode(t *testing.T) {
	out, err := exec.CommandContext(t.Context(), "git", "-C", "../..", "grep", "-E", `need\.sh |apt(-get)? install `, "--", ":!*.md", ":!*_test.go").Output()
	must(t, err)
	lines := slices.Collect(strings.Lines(string(out)))
	for _, p := range prerequisites {
		lines = append(lines, p.packages)
	}
	for _, line := range lines {
		if words := strings.Fields(line); slices.Contains(words, "nodejs") || slices.Contains(words, "npm") {
			t.Errorf("Debian's Node.js is too old; use the target need-npm in: %s", line)
		}
	}
}
