package main

import (
	"bufio"
	"errors"
	"io"
	"os"
	"os/exec"
	"testing"
)

// daemons starts processes as a cluster does: in sessions of their own, one below another, and one that ignores SIGTERM.
// They all hold the pipe on the standard output, so its end shows that none is left.
const daemons = `
setsid sh -c 'setsid sleep 3600 & echo started; wait' &
setsid env -i sh -c 'trap "" TERM; echo started; exec sleep 3600' &
`

func TestNoProcessIsLeft(t *testing.T) {
	// The script ends with code 7 when the test writes to this pipe.
	const script = daemons + `read line <"$0"; exit 7`
	for name, tt := range map[string]struct {
		command func(pipe string) *exec.Cmd
		end     func(cmd *exec.Cmd, pipe string) error
		want    int
	}{
		"the command ends": {
			command: func(pipe string) *exec.Cmd { return supervised("sh", "-c", script, pipe) },
			end:     func(_ *exec.Cmd, pipe string) error { return os.WriteFile(pipe, []byte("\n"), 0) },
			want:    7,
		},
		"the run is interrupted": {
			command: func(pipe string) *exec.Cmd { return supervised("sh", "-c", script, pipe) },
			end:     func(cmd *exec.Cmd, _ string) error { interrupt(cmd); return nil },
			want:    1,
		},
		"the runner is killed": {
			command: func(pipe string) *exec.Cmd { return exec.Command(os.Args[0], asRunner, "sh", "-c", script, pipe) },
			end:     func(cmd *exec.Cmd, _ string) error { return cmd.Process.Kill() },
			want:    -1,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			pipe := t.TempDir() + "/pipe"
			must(t, exec.Command("mkfifo", pipe).Run())
			cmd := tt.command(pipe)
			out, err := cmd.StdoutPipe()
			must(t, errors.Join(err, cmd.Start()))
			lines := bufio.NewReader(out)
			for range 2 {
				_, err := lines.ReadString('\n')
				must(t, err)
			}
			must(t, tt.end(cmd, pipe))
			_, err = io.ReadAll(lines)
			must(t, err)
			if err := cmd.Wait(); cmd.ProcessState.ExitCode() != tt.want {
				t.Errorf("the command has ended with %v, want the code %d", err, tt.want)
			}
		})
	}
}
