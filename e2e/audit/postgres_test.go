package audit

import (
	"context"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/e2e/internal/process"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// nobody is the ID of the user and group that run PostgreSQL, which refuses to run as root.
const nobody = 65534

// startPostgres returns the URL of an empty database.
func startPostgres(t *testing.T) string {
	// The parent of a t.TempDir is accessible only to root.
	dir, err := os.MkdirTemp("", "postgres") //nolint:usetesting // See above.
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	if err := os.Chown(dir, nobody, nobody); err != nil {
		t.Fatal(err)
	}
	programs := postgresPrograms(t)
	command := func(program string, args ...string) *exec.Cmd {
		id := strconv.Itoa(nobody)
		cmd := exec.Command("setpriv", append([]string{"--reuid=" + id, "--regid=" + id, "--clear-groups", filepath.Join(programs, program)}, args...)...)
		cmd.Dir, cmd.Env = dir, []string{"PGDATA=" + dir}
		return cmd
	}
	if out, err := command("initdb", "--username=phoenix", "--auth=trust", "--encoding=UTF8", "--locale=C.UTF-8", "--no-sync").CombinedOutput(); err != nil {
		t.Fatalf("initdb: %v\n%s", err, out)
	}

	address := gangwaytesting.FreeAddress(t)
	host, port, _ := net.SplitHostPort(address) // FreeAddress has both.
	server := command("postgres", "-h", host, "-p", port, "-c", "unix_socket_directories=", "-c", "fsync=off")
	process.Start(t, "PostgreSQL", server, func(context.Context) error {
		return command("pg_isready", "--host="+host, "--port="+port, "--username=phoenix", "--dbname=postgres").Run()
	})
	// A server that is killed leaves its shared memory behind, so it is asked to stop first.
	t.Cleanup(func() {
		_ = server.Process.Signal(os.Interrupt) // The wait below fails if this does.
		err := gangwaytesting.Await(context.Background(), time.Minute, func(context.Context) error {
			_, err := os.Stat(filepath.Join(dir, "postmaster.pid"))
			return gangwaytesting.Equal(true, os.IsNotExist(err))
		})
		if err != nil {
			t.Errorf("PostgreSQL has not stopped: %v", err)
		}
	})
	return "postgresql://phoenix@" + address + "/postgres"
}

// postgresPrograms returns the directory with the server's programs. Debian keeps them outside of PATH.
func postgresPrograms(t *testing.T) string {
	if found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb"); len(found) > 0 {
		return filepath.Dir(found[len(found)-1])
	}
	path, err := exec.LookPath("initdb")
	if err != nil {
		t.Fatalf("%v; run make need-postgres", err)
	}
	return filepath.Dir(path)
}
