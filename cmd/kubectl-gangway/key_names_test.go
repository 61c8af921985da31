package main

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func TestKeyCommandsFindAnAddressInAnyCase(t *testing.T) {
	b := newKeyBed(t, "api-keys")
	// Release 0.7.0 stored such names when a script read them from a Windows file.
	lines := "sha256 " + tokenpolicy.Hash("sk-first") + " user=%EF%BB%BFAlice.Meyer@Example.com%0D\r\n" +
		"sha256 " + tokenpolicy.Hash("sk-unexpanded") + " user=%7B%7BUSER%7D%7D\r\n"
	b.create(&corev1.Secret{Name: "api-keys", StringData: map[string]string{"research": lines}})
	b.succeed("create research --user=\ufeffALICE.MEYER@example.com")
	bob := b.succeed("create research --user=bob@example.com")
	b.says("list --user=alice.meyer@example.com", 0, `^CLIENT.*\n.*Alice.Meyer@Example.com.*\nresearch +ALICE.MEYER@example.com .*\n$`)
	b.succeed("rotate research --user=alice.meyer@example.com")
	b.says("revoke research --user=alice.meyer@example.com", 0, `^Revoked 3 keys .*\n$`)

	b.says("create research --user={{LIBRECHAT_USER_EMAIL}}", 1, "unexpanded placeholder")
	b.succeed("revoke research --user={{USER}}")
	b.expect(map[string]time.Duration{bob: never})
}

func TestKeyCommandsSuggestNearMatchesButNeverRevokeThem(t *testing.T) {
	b := newKeyBed(t, "api-keys")
	kept := map[string]time.Duration{}
	for _, flag := range []string{"--for-users", "--user=Carl", "--user=alice.meyer@example.com", "--user=bob@example.com"} {
		kept[b.succeed("create research "+flag)] = never
	}
	for _, name := range []string{"alice.meier@example.com", "Alice.Meyer", "alice.meyer@example.org", "alice.meyer.example.com"} {
		b.says("revoke research --user="+name, 1, `; did you mean "alice.meyer@example.com"\?\s+note: .*in the application`)
		b.says("list --user="+name, 0, `No keys found.\nnote: did you mean "alice.meyer@example.com"\?`)
	}
	b.says("list --user=carl -o json", 0, `did you mean "Carl"`)
	b.says("list --user=dave@example.com", 0, `^No keys found.\n$`)
	b.says("list reserch", 0, `did you mean the client "research"`)

	b.succeed("create research --user=carl")
	b.says("list --user=carl", 0, `keys also exist for "Carl"`)
	b.says("revoke research --user=carl", 0, `(?s)keys also exist for "Carl".*Revoked 1 key `)
	b.expect(kept)
}
