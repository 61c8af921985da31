package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// MarkerVariable is an environment variable of all processes of a cluster. Its
// value is the state directory. It identifies processes that an interrupted
// command started but did not record.
const MarkerVariable = "GANGWAY_CLUSTER"

// identity identifies a process, also after its pid was reused.
type identity struct {
	PID int `json:"pid"`
	// Start is the start time in clock ticks since boot, from /proc.
	Start uint64 `json:"start"`
	// Boot is the kernel's boot id. Pids and start times are unique within a boot.
	Boot string `json:"boot"`
}

// parseStat reads from /proc/PID/stat whether a process has exited, and its start time.
// The name of the program, in parentheses, may contain any character.
func parseStat(stat string) (exited bool, start uint64, err error) {
	end := strings.LastIndexByte(stat, ')')
	if end < 0 {
		return false, 0, fmt.Errorf("no program name in %q", stat)
	}
	// fields begins with field 3 of proc(5), the state. Field 20 is the number of
	// threads, and field 22 is the start time.
	fields := strings.Fields(stat[end+1:])
	if len(fields) < 20 {
		return false, 0, fmt.Errorf("%d fields after the program name, want at least 20", len(fields))
	}
	start, err = strconv.ParseUint(fields[19], 10, 64)
	if err != nil {
		return false, 0, fmt.Errorf("start time: %w", err)
	}
	// The main thread can be a zombie while other threads still keep the ports open.
	state, isOnlyThread := fields[0], fields[17] == "1"
	return state == "X" || state == "Z" && isOnlyThread, start, nil
}

func bootID() string {
	b, err := os.ReadFile("/proc/sys/kernel/random/boot_id")
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(b))
}

// identify returns the identity of a running process.
func identify(pid int) (identity, error) {
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return identity{}, fmt.Errorf("identify process %d: %w", pid, err)
	}
	_, start, err := parseStat(string(b))
	if err != nil {
		return identity{}, fmt.Errorf("identify process %d: %w", pid, err)
	}
	return identity{PID: pid, Start: start, Boot: bootID()}, nil
}

// alive reports whether the process is running. A zombie is not running; not every
// init process removes zombies.
func (id identity) alive() bool {
	if id.PID <= 0 || id.Boot != bootID() {
		return false
	}
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", id.PID))
	if err != nil {
		return false
	}
	exited, start, err := parseStat(string(b))
	return err == nil && start == id.Start && !exited
}

// stop sends SIGTERM, and SIGKILL after the grace period, and waits until the
// process exits. It does not signal another process with the same pid.
func (id identity) stop(grace time.Duration) error {
	if err := id.signal(syscall.SIGTERM); err != nil {
		return err
	}
	if id.awaitExit(grace) {
		return nil
	}
	if err := id.signal(syscall.SIGKILL); err != nil {
		return err
	}
	if !id.awaitExit(10 * time.Second) {
		return fmt.Errorf("process %d has not exited 10s after SIGKILL", id.PID)
	}
	return nil
}

// signal does nothing if the process has exited.
func (id identity) signal(sig syscall.Signal) error {
	if !id.alive() {
		return nil
	}
	if err := syscall.Kill(id.PID, sig); err != nil && !errors.Is(err, syscall.ESRCH) {
		return fmt.Errorf("send %s to process %d: %w", sig, id.PID, err)
	}
	return nil
}

// kill sends a signal and waits until the process exits.
func (p process) kill(sig syscall.Signal) error {
	if err := p.signal(sig); err != nil {
		return err
	}
	const limit = time.Minute
	if !p.awaitExit(limit) {
		return fmt.Errorf("%s (process %d) has not exited %s after %s\n%s", p.Name, p.PID, limit, sig, logTail(p.Log))
	}
	return nil
}

// awaitExit reports whether the process exits within d.
func (id identity) awaitExit(d time.Duration) bool {
	deadline := time.Now().Add(d)
	for id.alive() {
		if time.Now().After(deadline) {
			return false
		}
		time.Sleep(20 * time.Millisecond)
	}
	return true
}

// marked returns the running processes with the marker of stateDir. It ignores
// processes of other users.
func marked(stateDir string) []identity {
	want := []byte(MarkerVariable + "=" + stateDir)
	files, err := filepath.Glob("/proc/[0-9]*/environ")
	if err != nil {
		return nil
	}
	var found []identity
	for _, file := range files {
		env, err := os.ReadFile(file)
		if err != nil || !hasVariable(env, want) {
			continue
		}
		pid, err := strconv.Atoi(filepath.Base(filepath.Dir(file)))
		if err != nil || pid == os.Getpid() {
			continue
		}
		if id, err := identify(pid); err == nil && id.alive() {
			found = append(found, id)
		}
	}
	return found
}

func hasVariable(environ, want []byte) bool {
	for v := range bytes.SplitSeq(environ, []byte{0}) {
		if bytes.Equal(v, want) {
			return true
		}
	}
	return false
}
