package main

import (
	"bytes"
	"context"
	"fmt"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
)

// file is a path in a revision, with the hash of its contents.
type file struct{ path, hash string }

// diff lists the files that differ between two revisions.
type diff struct {
	before, after []file
	files         int
	moves         moves
}

func git(dir, input string, args ...string) ([]byte, error) {
	var stderr strings.Builder
	cmd := exec.CommandContext(context.Background(), "git", args...)
	cmd.Dir, cmd.Stdin, cmd.Stderr = dir, strings.NewReader(input), &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("run %s: %w\n%s", cmd, err, &stderr)
	}
	return out, nil
}

func readDiff(dir, oldRevision, newRevision string) (*diff, error) {
	// The threshold is low because renaming can change most lines of a small file.
	out, err := git(dir, "", "diff-tree", "-r", "-z", "--find-renames=30%", "-l0", "--end-of-options", oldRevision, newRevision, "--")
	if err != nil {
		return nil, err
	}
	d := &diff{moves: moves{}}
	// Each entry is ":MODE MODE HASH HASH STATUS" and a path. A rename has a second path.
	for fields := strings.Split(string(out), "\x00"); len(fields) > 2; d.files++ {
		header := strings.Fields(fields[0])
		before, after, status := file{fields[1], header[2]}, file{fields[1], header[3]}, header[4][0]
		fields = fields[2:]
		if status == 'R' {
			after.path, fields = fields[0], fields[1:]
			d.moves.add(before.path, after.path)
		}
		if status != 'A' {
			d.before = append(d.before, before)
		}
		if status != 'D' {
			d.after = append(d.after, after)
		}
	}
	return d, nil
}

var modulePath = regexp.MustCompile(`(?m)^module\s+(\S+)`)

// readContents returns the items in some files of a revision.
func readContents(dir, revision string, files []file) (*contents, error) {
	goMod, err := git(dir, "", "cat-file", "blob", revision+":go.mod")
	if err != nil {
		return nil, err
	}
	module := modulePath.FindSubmatch(goMod)
	if module == nil {
		return nil, fmt.Errorf("go.mod in %s does not name a module", revision)
	}
	c := &contents{module: string(module[1])}
	var paths, hashes []string
	for _, f := range files {
		switch {
		case strings.Contains("/"+f.path, "/testdata/") || path.Ext(f.path) == ".golden":
			c.testData = append(c.testData, item{key: f.hash, position: f.path, description: "test data with this content"})
		case path.Ext(f.path) == ".go":
			paths, hashes = append(paths, f.path), append(hashes, f.hash+"\n")
		}
	}
	out, err := git(dir, strings.Join(hashes, ""), "cat-file", "--batch=%(objectsize)")
	if err != nil {
		return nil, err
	}
	for _, name := range paths {
		header, rest, _ := bytes.Cut(out, []byte("\n"))
		var size int
		if _, err := fmt.Sscanf(string(header)+"\n", "%d\n", &size); err != nil {
			return nil, fmt.Errorf("read %s in %s: git printed %q", name, revision, header)
		}
		if err := c.addGoFile(name, rest[:size]); err != nil {
			return nil, fmt.Errorf("in %s: %w", revision, err)
		}
		out = rest[size+1:]
	}
	return c, nil
}

// moves maps old paths to new ones. A directory that was split has several. Files are listed without their extensions.
type moves map[string][]string

// add records a renamed file, its directory, and the parent directories that moved with it.
func (m moves) add(from, to string) {
	record := func(from, to string) {
		if from != to && !slices.Contains(m[from], to) {
			m[from] = append(m[from], to)
		}
	}
	record(strings.TrimSuffix(from, path.Ext(from)), strings.TrimSuffix(to, path.Ext(to)))
	for from, to = path.Dir(from), path.Dir(to); from != "." && to != "."; from, to = path.Dir(from), path.Dir(to) {
		record(from, to)
		if path.Base(from) != path.Base(to) {
			break
		}
	}
}

// pathsAndRest splits a text into possible paths and the text between them. A dot ends a path, as in "dir/pkg.Func".
var pathsAndRest = regexp.MustCompile(`[\w/-]+|[^\w/-]+`)

// explain reports whether two texts differ only in moved paths.
func (m moves) explain(before, after string) bool {
	return strings.Contains(before, "/") && strings.Contains(after, "/") &&
		slices.EqualFunc(pathsAndRest.FindAllString(before, -1), pathsAndRest.FindAllString(after, -1), m.isSamePath)
}

// isSamePath allows any prefix and suffix around a moved path, such as the module's path and a file name.
func (m moves) isSamePath(before, after string) bool {
	elements := strings.Split(before, "/")
	for start := range elements {
		for end := start + 1; end <= len(elements); end++ {
			for _, to := range m[strings.Join(elements[start:end], "/")] {
				if strings.Join(slices.Concat(elements[:start], []string{to}, elements[end:]), "/") == after {
					return true
				}
			}
		}
	}
	return before == after
}
