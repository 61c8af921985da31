package valkeyacl

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/gomodule/redigo/redis"
	"k8s.io/apimachinery/pkg/types"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// inPlaceOfThePod runs the commands of kubectl exec on this machine, and notes the deletion of the Pod in a file.
const inPlaceOfThePod = `kubectl() {
	case "$*" in
	"-n gangway-system exec "*"gangway-gateway-store-0 -- "*) while [[ $1 != -- ]]; do shift; done; "${@:2}" ;;
	"-n gangway-system delete pod gangway-gateway-store-0") touch deleted ;;
	*) return 1 ;;
	esac
}
`

// backupPage follows docs/backup.md with a running store.
type backupPage struct {
	*store
	// folder is where the user runs the commands.
	folder string
}

func (p backupPage) follow(heading string) error {
	p.t.Helper()
	page, err := os.ReadFile("../../../docs/backup.md")
	must(p.t, err)
	block := regexp.MustCompile("(?s)\n## " + heading + "\n.*?```bash\n(.*?)```").FindSubmatch(page)
	if block == nil {
		p.t.Fatalf("the page has no commands under %q", heading)
	}
	administrator, err := p.dial("default", "admin")
	must(p.t, err)
	settings, err := redis.StringMap(administrator.Do("CONFIG", "GET", "dir"))
	must(p.t, err)
	commands := strings.NewReplacer("/data", settings["dir"], "valkey-cli", "valkey-cli -p "+p.Port).Replace(string(block[1]))
	if _, err := exec.LookPath("valkey-server"); err != nil {
		commands = strings.ReplaceAll(commands, "valkey-", "redis-")
	}
	cmd := exec.CommandContext(p.t.Context(), "bash", "-ec", inPlaceOfThePod+commands)
	cmd.Dir, cmd.Env = p.folder, append(os.Environ(), "REDISCLI_AUTH=admin")
	cmd.Stdout, cmd.Stderr = p.t.Output(), p.t.Output()
	return cmd.Run()
}

func TestTheStoreIsRestoredFromTheBackupOfThePage(t *testing.T) {
	gangwaytesting.Variant(t) // The server waits five seconds before it sends a snapshot.
	users := Users{Administrator: "admin", Gateways: map[types.NamespacedName][]string{llm: {"secret"}}}
	p := backupPage{start(t, users), t.TempDir()}
	count(t, p.as(llm, "secret"), llm)
	must(t, p.follow("Back up Valkey"))
	file, deleted := filepath.Join(p.folder, "store.rdb"), filepath.Join(p.folder, "deleted")
	backup, err := os.ReadFile(file)
	must(t, err)

	must(t, os.WriteFile(file, backup[:len(backup)/2], 0o600))
	if p.follow("Restore Valkey") == nil {
		t.Error("half of a backup was accepted")
	}
	p.Kill()
	p.Restart(t)
	wantCount(t, p.as(llm, "secret"), llm)

	_, err = p.as(llm, "secret").Do("HSET", Prefix(llm)+"usage", "alice", 9)
	must(t, err)
	must(t, os.WriteFile(file, backup, 0o600))
	must(t, p.follow("Restore Valkey"))
	must(t, os.Remove(deleted))
	p.Kill()
	p.Restart(t)
	wantCount(t, p.as(llm, "secret"), llm)
}
