package cluster

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
)

// Status is the status of the cluster in a state directory.
type Status struct {
	Dir       string
	Processes []ProcessStatus
}

// ProcessStatus is the status of one program.
type ProcessStatus struct {
	Name    string
	PID     int
	Running bool
	Address string
	Log     string
}

// ReadStatus returns the status. Without a cluster, it has no processes.
func ReadStatus(stateDir string) (*Status, error) {
	o := Options{StateDir: stateDir}
	if err := o.complete(); err != nil {
		return nil, err
	}
	s, err := loadState(o.StateDir)
	if err != nil {
		return nil, err
	}
	st := &Status{Dir: o.StateDir}
	if s == nil {
		return st, nil
	}
	for _, p := range s.Processes {
		st.Processes = append(st.Processes, ProcessStatus{Name: p.Name, PID: p.PID, Running: p.alive(), Address: p.Address, Log: p.Log})
	}
	return st, nil
}

// Running reports whether all programs are running.
func (s *Status) Running() bool {
	for _, p := range s.Processes {
		if !p.Running {
			return false
		}
	}
	return len(s.Processes) > 0
}

// Print writes the status as a table.
func (s *Status) Print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 0, 0, 3, ' ', 0)
	var rows strings.Builder
	rows.WriteString("NAME\tSTATE\tPID\tADDRESS\tLOG\n")
	for _, p := range s.Processes {
		state := "running"
		if !p.Running {
			state = "exited"
		}
		fmt.Fprintf(&rows, "%s\t%s\t%d\t%s\t%s\n", p.Name, state, p.PID, p.Address, p.Log)
	}
	if _, err := io.WriteString(w, rows.String()); err != nil {
		return fmt.Errorf("print the status: %w", err)
	}
	return w.Flush()
}
