// Sideeffects reports each if and switch that has a side effect in its header, where readers overlook it:
//
//	if b.readers--; b.readers == 0 {
//
// A header may declare variables or assign an error. Run the command in the root of the repository:
//
//	go run ./hack/sideeffects [-prune] [FOLDER or FILE ...]
//
// The headers that are older than this rule are listed in baseline.txt, so the command needs no Git history.
// It reads only the syntax, so it is fast, and also sees other modules and files with build tags.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
)

func main() {
	prune := flag.Bool("prune", false, "remove the lines of "+baselineFile+" whose headers are gone")
	flag.Parse()
	paths := flag.Args()
	if len(paths) == 0 {
		paths = []string{"."}
	}
	if err := check(paths, *prune); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// check returns an error with one line for each difference between the baseline and the code below paths.
func check(paths []string, prune bool) error {
	known, err := readBaseline()
	if err != nil {
		return err
	}
	var problems []error
	for _, path := range paths {
		found, err := findBelow(path)
		if err != nil {
			return err
		}
		added, gone := known.below(path).compare(found)
		for _, e := range added {
			problems = append(problems, fmt.Errorf("%s:%d: side effect in a header; give it a line of its own: %s", e.file, e.line, e.statement))
		}
		for _, entry := range gone {
			if prune {
				known = known.without(entry)
			} else {
				problems = append(problems, fmt.Errorf("%s lists a header that is gone; run `go run ./hack/sideeffects -prune`: %s", baselineFile, entry))
			}
		}
	}
	if prune {
		problems = append(problems, known.write())
	}
	return errors.Join(problems...)
}
