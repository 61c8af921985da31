package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const baselineFile = "hack/sideeffects/baseline.txt"

// A baseline has an entry "FILE: STATEMENT" for each side effect that is older than the rule. It only shrinks.
// Entries have no line numbers, so that they outlast other changes of their file.
type baseline []string

func readBaseline() (baseline, error) {
	data, err := os.ReadFile(baselineFile)
	if err != nil {
		return nil, fmt.Errorf("%w; run this command in the root of the repository", err)
	}
	return strings.FieldsFunc(string(data), func(r rune) bool { return r == '\n' || r == '\r' }), nil
}

func (b baseline) write() error {
	return os.WriteFile(baselineFile, []byte(strings.Join(b, "\n")+"\n"), 0o644)
}

// below returns the entries of a file, or of the files below a folder.
func (b baseline) below(path string) baseline {
	path = filepath.ToSlash(filepath.Clean(path))
	var entries baseline
	for _, entry := range b {
		if path == "." || strings.HasPrefix(entry, path+"/") || strings.HasPrefix(entry, path+":") {
			entries = append(entries, entry)
		}
	}
	return entries
}

// compare returns the side effects that have no entry, and the entries that have no side effect.
// An entry excuses one side effect, so a copy of an old header is new.
func (b baseline) compare(found []sideEffect) (added []sideEffect, gone baseline) {
	gone = b
	for _, e := range found {
		entry := e.file + ": " + e.statement
		if slices.Contains(gone, entry) {
			gone = gone.without(entry)
		} else {
			added = append(added, e)
		}
	}
	return added, gone
}

// without returns a copy that lacks the first occurrence of entry, which b must have.
func (b baseline) without(entry string) baseline {
	i := slices.Index(b, entry)
	return slices.Concat(b[:i], b[i+1:])
}
