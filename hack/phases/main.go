// Command phases implements make check, make test, make test-full and make test-all. It runs targets of the Makefile,
// some of them at the same time, and ends with a list of what ran and what did not.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"syscall"
	"time"
)

// logs is the folder for the complete output.
const logs = "dist/test-logs"

func main() {
	superviseIfAsked()
	serial := flag.Bool("serial", false, "run one phase at a time")
	named := flag.String("suite", string(quickSuite), fmt.Sprintf("some of %q, with spaces between them", suites))
	flag.Parse()
	if err := run(*named, flag.Args(), *serial); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(suiteNames string, names []string, serial bool) error {
	g, err := parseGoals(suiteNames)
	if err != nil {
		return err
	}
	phases, err := choose(g, names, thisMachine())
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	return runSuite(ctx, os.Stdout, g, phases, serial)
}

func runSuite(ctx context.Context, out io.Writer, g goals, phases []phase, serial bool) error {
	r := &runner{out: log.New(out, "", 0), logs: logs, serial: serial}
	if g.include(allSuite) {
		if commit, err := testedCommit(); err != nil {
			r.out.Printf("=== a later run cannot continue this one: %v", err)
		} else {
			r.ledger = openLedger(filepath.Join(logs, "passed.json"), commit)
			r.ledger.resume(phases)
		}
	}
	start := time.Now()
	results := r.runAll(ctx, phases)
	passed := summarize(out, results, time.Since(start))
	wholeSuite := !slices.ContainsFunc(phases, func(p phase) bool { return p.named })
	switch {
	case !passed && r.ledger != nil:
		return fmt.Errorf("not all phases passed; make test-all continues with those, unless you delete %s", r.ledger.file)
	case !passed:
		return errors.New("not all phases passed")
	case r.ledger != nil && wholeSuite:
		return r.ledger.remove()
	default:
		return nil
	}
}
