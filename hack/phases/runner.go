package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"time"
)

const (
	// progressPeriod is how often a running phase reports its counts.
	progressPeriod = time.Minute
	// interruptGrace is the time that an interrupted phase gets to clean up, for example to delete a kind cluster.
	interruptGrace = 15 * time.Second
)

type runner struct {
	out    *log.Logger
	logs   string // the folder for the complete output
	serial bool
	// ledger is nil unless a later run can continue this one.
	ledger *ledger
}

// result is how a phase ended. It may be read when done is closed.
type result struct {
	phase
	done      chan struct{}
	err       error
	took, cpu time.Duration
	log       string
	tests     counts
}

// runAll runs each phase as soon as it may. A failure stops only the phases that need the failed one.
func (r *runner) runAll(ctx context.Context, phases []phase) []*result {
	var results []*result
	var group sync.WaitGroup
	for _, p := range phases {
		if p.omitted != "" && !p.isLeftToAnotherSuite() {
			r.out.Printf("=== %s will not run: %s", p.name, p.omitted)
		}
		earlier, own := results, &result{phase: p, done: make(chan struct{})}
		results = append(results, own)
		group.Go(func() {
			defer close(own.done)
			// An omitted phase waits too, to keep the order of its chain.
			blocked := r.await(ctx, p, earlier)
			switch {
			case own.omitted != "":
			case p.earlier != nil:
				own.took, own.cpu, own.tests = p.earlier.Took, p.earlier.CPU, counts{passed: p.earlier.Tests, skipped: p.earlier.Skipped}
				r.out.Printf("=== %s has passed in an earlier run of this commit", p.name)
			case blocked != nil:
				own.omitted, own.err = blocked.Error(), blocked
			default:
				r.run(ctx, own)
				r.note(own)
			}
		})
	}
	group.Wait()
	return results
}

// await waits for the turn of a phase, and returns why it cannot start, or nil.
func (r *runner) await(ctx context.Context, p phase, earlier []*result) (err error) {
	for _, e := range earlier {
		needed := slices.Contains(p.needs, e.name)
		if needed || r.serial || slices.Contains(p.after, e.name) {
			<-e.done
		}
		if needed && e.err != nil {
			err = fmt.Errorf("%s failed", e.name)
		}
	}
	if ctx.Err() != nil {
		return errors.New("interrupted")
	}
	return err
}

func (r *runner) run(ctx context.Context, p *result) {
	r.out.Printf("=== %s started", p.name)
	start := time.Now()
	p.err = r.make(ctx, p)
	p.took = time.Since(start).Round(time.Second)
	if p.err == nil {
		r.out.Printf("=== %s passed in %s", p.name, p.took)
		return
	}
	if p.optional && p.tests.obstacle != "" && len(p.tests.failed) == 0 {
		p.omitted, p.err = p.tests.obstacle, nil
		r.out.Printf("=== %s could not run", p.name)
		return
	}
	r.out.Printf("=== %s FAILED after %s: %v", p.name, p.took, p.err)
	for _, cluster := range p.clusters {
		// Tests that were interrupted or have panicked leave the state of their cluster behind.
		if out, err := exec.Command("bin/cluster", "down", "--state-dir", cluster).CombinedOutput(); err != nil {
			r.out.Printf("stop the cluster in %s: %v: %s", cluster, err, out)
		}
	}
}

func (r *runner) note(p *result) {
	if r.ledger == nil {
		return
	}
	if err := r.ledger.note(p); err != nil {
		r.out.Print("warning: ", err)
	}
}

func (r *runner) make(ctx context.Context, p *result) error {
	if err := os.MkdirAll(r.logs, 0o755); err != nil {
		return err
	}
	p.log = filepath.Join(r.logs, p.name+".log")
	file, err := os.Create(p.log)
	if err != nil {
		return err
	}
	defer file.Close()
	out := &counter{log: file, show: func(line string) { r.out.Printf("[%s] %s", p.name, line) }}
	reader, writer := io.Pipe()
	cmd := supervised(command(p.phase)...)
	cmd.Stdout, cmd.Stderr, cmd.WaitDelay = writer, writer, interruptGrace
	if err := cmd.Start(); err != nil {
		return err
	}
	stop := context.AfterFunc(ctx, func() { interrupt(cmd) })
	defer stop()
	ended, read := make(chan error), make(chan error)
	go func() { ended <- cmd.Wait() }()
	go func() { read <- out.read(reader) }()
	for progress := time.Tick(progressPeriod); ; {
		select {
		case <-progress:
			out.progress()
		case err := <-ended:
			_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // Usually nothing is left of its process group.
			if errors.Is(err, exec.ErrWaitDelay) {
				err = nil // It has passed, but a remaining process kept its output open.
			}
			err = errors.Join(err, writer.Close(), <-read)
			p.tests, p.cpu = out.counts, cmd.ProcessState.UserTime()+cmd.ProcessState.SystemTime()
			return err
		}
	}
}

func command(p phase) []string {
	args := []string{"make", "--silent", "--keep-going", "TESTFLAGS=-json"}
	if p.background {
		args = append([]string{"nice"}, args...)
	}
	for _, made := range p.needs {
		args = append(args, "--assume-old="+made)
	}
	return append(args, p.arguments()...)
}
