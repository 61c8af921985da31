package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"strings"
	"sync"
	"time"
)

// ledger has the phases that have passed on one commit, so that make test-all can continue where it stopped.
type ledger struct {
	file string

	mu     sync.Mutex
	Commit string
	Passed map[string]entry
}

// entry is what the summary says of a phase that has passed.
type entry struct {
	Took, CPU time.Duration
	Tests     int
	Skipped   []string
}

// testedCommit returns the commit whose files the folder has. The error says why there is none.
func testedCommit() (string, error) {
	commit, err := exec.Command("git", "rev-parse", "HEAD").Output()
	if err != nil {
		return "", errors.New("this folder is no checkout of git")
	}
	if changes, err := exec.Command("git", "status", "--porcelain").Output(); err != nil || len(changes) > 0 {
		return "", errors.New("the checkout has changes that are not committed")
	}
	return strings.TrimSpace(string(commit)), nil
}

// openLedger reads a file. The ledger is empty if that is missing, damaged or for another commit.
func openLedger(file, commit string) *ledger {
	l := &ledger{file: file}
	text, err := os.ReadFile(file)
	if err != nil || json.Unmarshal(text, l) != nil || l.Commit != commit || l.Passed == nil {
		l.Commit, l.Passed = commit, map[string]entry{}
	}
	return l
}

// resume marks the phases that need not run again. Those that PHASES names do, and so does the preparation of the others.
func (l *ledger) resume(phases []phase) {
	for i := range phases {
		p := &phases[i]
		if e, passed := l.Passed[p.name]; passed && p.omitted == "" && !p.named && !p.prepares {
			p.earlier = &e
		}
	}
}

// note records the end of a phase. A failure cancels an earlier success.
func (l *ledger) note(r *result) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.Passed, r.name)
	// After a change of the files, the result does not hold for the commit.
	if commit, _ := testedCommit(); commit == l.Commit && r.err == nil && r.omitted == "" {
		l.Passed[r.name] = entry{r.took, r.cpu, r.tests.passed, r.tests.skipped}
	}
	text, err := json.Marshal(l)
	if err == nil {
		err = os.WriteFile(l.file, text, 0o644)
	}
	if err != nil {
		return fmt.Errorf("record the result of %s: %w", r.name, err)
	}
	return nil
}

// remove lets the next run begin with the first phase.
func (l *ledger) remove() error {
	if err := os.Remove(l.file); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
