// Command phases implements make test and make test-all. It runs targets of the Makefile, some of them at the same
// time, and ends with a list of what ran and what did not.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"syscall"
	"time"
)

func main() {
	serial := flag.Bool("serial", false, "run one phase at a time")
	all := flag.Bool("all", false, "add the phases of make test-all")
	flag.Parse()
	if err := run(flag.Args(), *all, *serial); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(names []string, all, serial bool) error {
	phases, err := choose(names, all, thisMachine())
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	r := &runner{out: log.New(os.Stdout, "", 0), logs: "dist/test-logs", serial: serial}
	start := time.Now()
	results := r.runAll(ctx, phases)
	if !summarize(os.Stdout, results, time.Since(start)) {
		return errors.New("not all phases passed")
	}
	return nil
}
