package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// Program is a child process. It continues to run after this command.
type Program struct {
	process
	begin  time.Time
	exited chan struct{}
	err    error // of Wait; valid after exited is closed
}

// StartProgram starts a program in a state directory, where it logs to
// logs/NAME.log. env is added to the environment of this command.
func StartProgram(stateDir, name, path string, args, env []string) (*Program, error) {
	logFile, err := OpenLog(stateDir, name)
	if err != nil {
		return nil, err
	}
	defer logFile.Close() //nolint:errcheck // The child has its own descriptor.
	return StartProgramWithOutput(stateDir, name, path, args, env, logFile, logFile.Name())
}

// OpenLog opens the log file of a program.
func OpenLog(stateDir, name string) (*os.File, error) {
	path := filepath.Join(stateDir, "logs", name+".log")
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return nil, fmt.Errorf("create the directory for logs: %w", err)
	}
	f, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644)
	if err != nil {
		return nil, fmt.Errorf("open the log of %s: %w", name, err)
	}
	return f, nil
}

// StartProgramWithOutput is like StartProgram, but the output goes to a writer, which writes it to the file logPath.
func StartProgramWithOutput(stateDir, name, path string, args, env []string, output io.Writer, logPath string) (*Program, error) {
	cmd := exec.Command(path, args...)
	cmd.Dir = stateDir
	cmd.Env = append(append(os.Environ(), env...), MarkerVariable+"="+stateDir)
	cmd.Stdout, cmd.Stderr = output, output
	// In a separate session, the program does not receive Ctrl-C from the terminal.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("start %s: %w", name, err)
	}
	p := &Program{begin: time.Now(), exited: make(chan struct{})}
	go func() {
		p.err = cmd.Wait()
		close(p.exited)
	}()
	id, err := identify(cmd.Process.Pid)
	if err != nil {
		// The process exited, and Wait has removed it.
		<-p.exited
		p.process = process{Name: name, Log: logPath}
		return nil, p.exitError()
	}
	p.process = process{Name: name, identity: id, Log: logPath, Command: cmd.Args}
	return p, nil
}

// launch starts a program and records it in the state.
func (c *Cluster) launch(name, path string, args, env []string, addr string) (*Program, error) {
	p, err := StartProgram(c.dir, name, path, args, env)
	if err != nil {
		return nil, err
	}
	p.Address = addr
	c.launching.Lock()
	defer c.launching.Unlock()
	c.state.put(p.process)
	if err := c.state.save(c.dir); err != nil {
		return nil, errors.Join(err, p.stop(time.Second))
	}
	return p, nil
}

// restart stops a program, starts it with the same arguments and waits until it is ready.
func (c *Cluster) restart(ctx context.Context, name string, ready func(context.Context) error) error {
	old := c.state.process(name)
	if old == nil {
		return fmt.Errorf("the cluster does not run %s", name)
	}
	if err := old.stop(10 * time.Second); err != nil {
		return err
	}
	p, err := c.launch(name, old.Command[0], old.Command[1:], nil, old.Address)
	if err != nil {
		return err
	}
	return p.Await(ctx, ready)
}

// ServePodGroups restarts the control plane with or without the PodGroups of Kubernetes 1.37.
func (c *Cluster) ServePodGroups(ctx context.Context, served bool) error {
	for _, name := range []string{apiServerName, kcmName, ksName} {
		p, ready := c.state.process(name), Healthy(fmt.Sprintf("https://%s/healthz", address(c.state.Ports[name])))
		// Of a repeated flag, the last value counts.
		p.Command = append(p.Command, fmt.Sprint("--feature-gates=GenericWorkload=", served))
		if name == apiServerName {
			p.Command, ready = append(p.Command, fmt.Sprint("--runtime-config=scheduling.k8s.io/v1beta1=", served)), c.apiServerReady
		}
		// An API server with open watches would take its time to stop.
		if err := p.kill(syscall.SIGKILL); err != nil {
			return err
		}
		// The threads of a killed process keep its port for a moment.
		portIsFree := func(ctx context.Context) error {
			l, err := new(net.ListenConfig).Listen(ctx, "tcp", p.Address)
			if err != nil {
				return err
			}
			return l.Close()
		}
		if err := errors.Join(poll(ctx, programLimit, portIsFree), c.restart(ctx, name, ready)); err != nil {
			return err
		}
	}
	return nil
}

// Exited returns a channel that is closed when the program exits.
func (p *Program) Exited() <-chan struct{} { return p.exited }

// Stop sends SIGTERM, and SIGKILL after the grace period, and waits until the program exits.
func (p *Program) Stop(grace time.Duration) error { return p.stop(grace) }

// Kill sends SIGKILL and waits until the program exits.
func (p *Program) Kill() error { return p.kill(syscall.SIGKILL) }

// Await polls ready until it returns nil. It fails when the program exits, or
// after two minutes, with the last error of ready and the end of the log.
func (p *Program) Await(ctx context.Context, ready func(context.Context) error) error {
	err := poll(ctx, programLimit, func(ctx context.Context) error {
		select {
		case <-p.exited:
			return stopPolling{p.exitError()}
		default:
			return ready(ctx)
		}
	})
	select {
	case <-p.exited:
		return p.exitError()
	default:
	}
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return fmt.Errorf("interrupted while %s was starting: %w", p.Name, context.Cause(ctx))
	default:
		return fmt.Errorf("%s is not ready: %w\n%s", p.Name, err, logTail(p.Log))
	}
}

func (p *Program) exitError() error {
	status := "exit status 0"
	if p.err != nil {
		status = p.err.Error()
	}
	return fmt.Errorf("%s exited %s after its start (%s)\n%s", p.Name, seconds(time.Since(p.begin)), status, logTail(p.Log))
}

const tailLines = 8

// logTail returns the path and the last lines of a log, with a hint for known
// errors.
func logTail(path string) string {
	lines := lastLines(path, tailLines)
	if len(lines) == 0 {
		return "the log " + path + " is empty"
	}
	text := strings.Join(lines, "\n  ")
	msg := fmt.Sprintf("the last lines of %s:\n  %s", path, text)
	switch {
	case strings.Contains(text, "address already in use"):
		msg += "\nanother process uses the port: try again, with other ports"
	case strings.Contains(text, "no space left on device"):
		msg += "\nthe disk is full: free some space and try again"
	case strings.Contains(text, "too many open files"):
		msg += "\nthe limit of open files is too low: raise it (ulimit -n 65536; sysctl fs.inotify.max_user_instances=1024) and try again"
	}
	return msg
}

// lastLines returns the last n lines of a file, from at most 64 KiB.
func lastLines(path string, n int) []string {
	f, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer f.Close() //nolint:errcheck // Read only.
	const window = 64 << 10
	if fi, err := f.Stat(); err == nil && fi.Size() > window {
		if _, err := f.Seek(-window, io.SeekEnd); err != nil {
			return nil
		}
	}
	b, err := io.ReadAll(f)
	if err != nil {
		return nil
	}
	b = bytes.TrimSpace(b)
	if len(b) == 0 {
		return nil
	}
	lines := strings.Split(string(b), "\n")
	return lines[max(0, len(lines)-n):]
}
