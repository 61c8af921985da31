// Renamecheck shows that the commits between two revisions only move and rename Go code.
//
//	go run ./hack/renamecheck OLD [NEW]
//
// NEW defaults to HEAD. The command prints each difference and fails unless all of these are unchanged, wherever they
// now are:
//
//   - String literals and struct tags, apart from imports and the paths of moved files and directories.
//   - Top-level declarations, apart from comments, formatting and the names that this repository declares. Directives
//     and markers, such as //go:embed and +kubebuilder, count as code.
//   - Golden files and other files under testdata.
//
// The command does not check types, so it misses code that uses one of the repository's functions or fields in place of
// another. It also misses names that templates or reflection use, although it warns about fields that seem to be
// serialized by their Go names.
package main

import (
	"fmt"
	"go/token"
	"os"
	"slices"
	"strings"
)

func main() {
	if len(os.Args) < 2 || len(os.Args) > 3 {
		fmt.Fprintln(os.Stderr, "usage: go run ./hack/renamecheck OLD [NEW]")
		os.Exit(2)
	}
	revisions := slices.Concat(os.Args[1:], []string{"HEAD"})
	r, err := check(".", revisions[0], revisions[1])
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(2)
	}
	for _, line := range slices.Concat(r.warnings, r.differences) {
		fmt.Println(line)
	}
	fmt.Printf("Changed files: %d. Literals with a moved path: %d. Differences: %d.\n", r.files, r.movedLiterals, len(r.differences))
	if len(r.differences) > 0 {
		os.Exit(1)
	}
}

type report struct {
	files, movedLiterals  int
	differences, warnings []string
}

// item is a literal, a declaration or a test data file. Items with equal keys count as the same.
type item struct {
	key, position, description string
}

// check compares two revisions of the repository in dir. It reads only the files that differ, because the others add the
// same items to both sides.
func check(dir, oldRevision, newRevision string) (*report, error) {
	d, err := readDiff(dir, oldRevision, newRevision)
	if err != nil {
		return nil, err
	}
	before, err := readContents(dir, oldRevision, d.before)
	if err != nil {
		return nil, err
	}
	after, err := readContents(dir, newRevision, d.after)
	if err != nil {
		return nil, err
	}
	r := &report{files: d.files}
	movedLiterals := r.compareLiterals(before.literals, after.literals, d.moves)
	r.compareDeclarations(before.declarations, after.declarations, movedLiterals)
	r.add(subtract(before.testData, after.testData, itemKey, nil))
	return r, nil
}

// compareLiterals returns the old and new values of the literals in which only a moved path changed.
func (r *report) compareLiterals(before, after []item, m moves) map[string]bool {
	// Matching within each file first attributes a difference to the right file if a value is common.
	before, after = subtract(before, after, func(i item) string { return strings.Split(i.position, ":")[0] + " " + i.key }, nil)
	before, after = subtract(before, after, itemKey, nil)
	moved := map[string]bool{}
	var removed []item
	for _, old := range before {
		i := slices.IndexFunc(after, func(candidate item) bool { return m.explain(old.key, candidate.key) })
		if i < 0 {
			removed = append(removed, old)
			continue
		}
		moved[old.key], moved[after[i].key] = true, true
		after = slices.Delete(after, i, i+1)
		r.movedLiterals++
	}
	r.add(removed, after)
	return moved
}

func (r *report) compareDeclarations(before, after []declaration, movedLiterals map[string]bool) {
	key := func(d declaration) string { return d.key(movedLiterals) }
	warn := func(old, renamed declaration) {
		for i := range min(len(old.untaggedFields), len(renamed.untaggedFields)) {
			if from, to := old.untaggedFields[i], renamed.untaggedFields[i]; from != to && (token.IsExported(from) || token.IsExported(to)) {
				r.warnings = append(r.warnings, fmt.Sprintf("%s: warning: field %s is now %s, and may be serialized by its Go name", renamed.position, from, to))
			}
		}
	}
	// Many small declarations differ only in their names, so those that kept their names are matched first.
	before, after = subtract(before, after, func(d declaration) string { return d.description + " " + key(d) }, warn)
	before, after = subtract(before, after, key, warn)
	items := func(declarations []declaration) (all []item) {
		for _, d := range declarations {
			all = append(all, item{position: d.position, description: d.description})
		}
		return all
	}
	r.add(items(before), items(after))
}

func (r *report) add(removed, added []item) {
	for _, i := range removed {
		r.differences = append(r.differences, i.position+": only in OLD: "+i.description)
	}
	for _, i := range added {
		r.differences = append(r.differences, i.position+": only in NEW: "+i.description)
	}
}

func itemKey(i item) string { return i.key }

// subtract pairs the elements of two multisets by key, and returns the rest of each. It calls paired, unless that is
// nil, for each pair.
func subtract[T any](before, after []T, key func(T) string, paired func(before, after T)) (removed, added []T) {
	unpaired := map[string][]int{}
	for i, element := range after {
		k := key(element)
		unpaired[k] = append(unpaired[k], i)
	}
	isPaired := make([]bool, len(after))
	for _, element := range before {
		k := key(element)
		if len(unpaired[k]) == 0 {
			removed = append(removed, element)
			continue
		}
		i := unpaired[k][0]
		unpaired[k], isPaired[i] = unpaired[k][1:], true
		if paired != nil {
			paired(element, after[i])
		}
	}
	for i, element := range after {
		if !isPaired[i] {
			added = append(added, element)
		}
	}
	return removed, added
}
