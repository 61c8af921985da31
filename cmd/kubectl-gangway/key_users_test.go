package main

import (
	"regexp"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// says checks the exit code of a command, and a pattern in its output.
func (b keyBed) says(line string, code int, pattern string) {
	b.Helper()
	got := b.run(line)
	if got.Code != code || !regexp.MustCompile(pattern).MatchString(got.Stderr+got.Stdout) {
		b.Errorf("key %s: got %+v, want the code %d and %s", line, got, code, pattern)
	}
}

func (b keyBed) expectUser(key string, want tokenpolicy.Key) {
	b.Helper()
	keys, _ := tokenpolicy.ReadKeys(b.data())
	details, err := keys.TakeDetails()
	if got, exists := details[tokenpolicy.Hash(key)]; !exists || !got.HasSameUser(want) {
		b.Errorf("got %+v, %v, want %+v", got, err, want)
	}
}

func TestTheKeysOfUsers(t *testing.T) {
	b := newKeyBed(t, "api-keys")
	alice := b.succeed("create research --user=alice")
	b.says("rotate research", 1, "add --user or --key")
	bob, team, namesake := b.succeed("create research --user=bob"), b.succeed("create research"), b.succeed("create support --user=alice")
	b.says("rotate research --user=alise", 1, `did you mean "alice"`)
	b.says("revoke research --user=alice --key="+bob, 1, `does not match any key of the user "alice" of research`)
	b.says("revoke research --user=", 1, "omit the flag")
	b.says("create research --user=(others)", 1, "use another name")
	b.says("create research --user="+strings.Repeat("a", 257), 1, "at most 256")
	b.says("create research --user=alice --for-users", 1, "cannot be used together")

	nextAlice := b.succeed("rotate research --user=alice --overlap=1h")
	b.expect(map[string]time.Duration{alice: time.Hour, nextAlice: never, bob: never, team: never, namesake: never})
	nextBob, nextTeam := b.succeed("rotate research --overlap=1h --key="+bob), b.succeed("rotate research --overlap=1h --key="+team)
	for key, user := range map[string]string{alice: "alice", nextAlice: "alice", nextBob: "bob", nextTeam: ""} {
		b.expectUser(key, tokenpolicy.Key{User: user})
	}
	b.says("list --user=alice", 0, `^CLIENT +USER +KEY.*\n(research +alice .*\n){2}support +alice .*\n$`)
	b.says("revoke research --user=alice", 0, `Revoked 2 keys of the user "alice" of research`)
	b.expect(map[string]time.Duration{bob: time.Hour, nextBob: never, team: time.Hour, nextTeam: never, namesake: never})

	b.succeed("create odd --user=\x1b[2J")
	b.says("list odd", 0, `odd +"\\x1b\[2J" `)
}

func TestTheKeyOfAChatPage(t *testing.T) {
	b := newKeyBed(t, "api-keys")
	b.says("create page --for-users", 0, "note: .*name: page, userHeader")
	b.says("create research --user=alice", 0, "note: .*does not track usage")
	policy := &gangwayv1alpha1.TokenPolicy{Namespace: b.namespace, Name: "api-keys"}
	patch := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"userBudget": {"tokens": 1}, "clients": [{"name": "page", "userHeader": "X-User"}]}}`))
	if err := server.Client.Patch(t.Context(), policy, patch); err != nil {
		t.Fatal(err)
	}
	b.says("create page --for-users", 0, "^Created a key for the users of page ")
	b.expectUser(b.succeed("rotate page"), tokenpolicy.Key{ForUsers: true})
	b.says("list page", 0, `page +\(for users\) `)
	b.says("create page", 0, "note: .*userHeader is ignored for")
	b.says("rotate page", 1, "only some keys .* add --key")
	b.says("create research", 0, "note: .*userBudget does not apply to it")
	b.succeed("create page --user=carl")
	b.says("revoke page --user=cana", 1, "block such a user in the application")
	b.says("revoke page --user=carl", 0, "note: .*block such a user in the application")
}

func TestAKeyThatTwoUsersHave(t *testing.T) {
	b, line := newKeyBed(t, "api-keys"), "sha256 "+tokenpolicy.Hash("sk-both")
	b.create(&corev1.Secret{Name: "api-keys", StringData: map[string]string{"research": line + " user=alice\n" + line + " user=bob"}})
	b.says("list", 0, `(.*Invalid: another line has the same key.*\n){2}`)
	b.says("rotate research --user=alice", 1, "revoke it")
	b.succeed("revoke research --user=alice")
	b.expect(nil)
}
