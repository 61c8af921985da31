package main

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// expectDisabled checks that proxy Pods would get exactly these keys as disabled.
func (b keyBed) expectDisabled(want ...string) {
	b.Helper()
	keys, _ := tokenpolicy.ReadKeys(b.data())
	details, err := keys.TakeDetails()
	maps.DeleteFunc(details, func(_ string, key tokenpolicy.Key) bool { return !key.Disabled })
	isMissing := func(key string) bool { return !details[tokenpolicy.Hash(key)].Disabled }
	if err != nil || len(details) != len(want) || slices.ContainsFunc(want, isMissing) {
		b.Errorf("the disabled keys are %+v, want %q: %v", details, want, err)
	}
}

// expectOutput matches stdout, followed by stderr.
func (b keyBed) expectOutput(line, pattern string) {
	b.Helper()
	if got := b.run(line); !regexp.MustCompile(pattern).MatchString(got.Stdout + got.Stderr) {
		b.Errorf("key %s: got %+v, want %s", line, got, pattern)
	}
}

func TestADisabledKeyStaysDisabledUntilItIsEnabled(t *testing.T) {
	b := newKeyBed(t, "api-keys")
	alice, bob := b.succeed("create research --user=alice --expires=90d"), b.succeed("create research --user=bob")
	before := string(b.data()["research"])
	b.expectOutput("disable research --user=alice", `^Disabled 1 key of the user "alice" of research in the Secret \S+\n$`)
	b.expectDisabled(alice)
	b.expectOutput("list", `alice .* Disabled\n.*bob .* Valid\n`)
	b.expectOutput("disable research", `^Disabled 1 key of research .*\nnote: 1 key was already disabled\n$`)
	b.expectDisabled(alice, bob)
	b.expectOutput("enable research", `^Enabled 2 keys of research `)
	if after := string(b.data()["research"]); after != before {
		t.Errorf("the entry has changed from %q to %q", before, after)
	}

	b.succeed("disable research --key=" + alice)
	rotated := b.run("rotate research --user=alice")
	next := strings.TrimSpace(rotated.Stdout)
	if !strings.Contains(rotated.Stderr, "It is disabled, like the key it replaces") {
		t.Errorf("got %+v", rotated)
	}
	b.expectDisabled(alice, next)
	b.succeed("enable research --key=" + next)
	b.expectOutput("rotate research --user=alice", "only some of these keys of research are disabled")
	b.succeed("rotate research --key=" + next)
	b.expectDisabled(alice)
	b.expectOutput("disable reserch", `no key for the client "reserch".*research`)
}

func TestDisableSaysWhatStillAdmitsTheUser(t *testing.T) {
	b := newKeyBed(t, "api-keys")
	for _, line := range []string{"research --user=alice", "support --user=alice", "chat-page --for-users", "batch"} {
		b.succeed("create " + line)
	}
	policy := &gangwayv1alpha1.TokenPolicy{Namespace: b.namespace, Name: "api-keys"}
	const sso = `{"spec": {"jwt": [{"issuer": "https://sso.example.com", "audiences": ["llm"], "allowUnlisted": true}]}}`
	if err := server.Client.Patch(t.Context(), policy, client.RawPatch(types.MergePatchType, []byte(sso))); err != nil {
		t.Fatal(err)
	}
	b.expectOutput("disable research --user=alice",
		`\nnote: the --for-users key of chat-page still .*\nnote: the user "alice" of support still has .*\nnote: the TokenPolicy api-keys still accepts SSO .*\n$`)
	b.expectOutput("disable batch", `^Disabled .*\n$`)
	b.succeed("disable chat-page")
	b.expectOutput("disable support", `^Disabled .*\nnote: .* SSO .*\n$`)
}

func TestDisablingKeysThatWereWrittenByHand(t *testing.T) {
	const plain = "a-plain-key-that-ends-with-1234"
	b := newKeyBed(t, "api-keys")
	entry := "# A comment\n" + plain + "\nsha256 " + tokenpolicy.Hash(plain) + "\nshared\nnot a key\n"
	b.create(&corev1.Secret{Name: "api-keys", StringData: map[string]string{"alice": entry, "bob": "shared"}})
	b.expectOutput("disable alice --key=1234", "^Disabled 2 keys")
	b.expectOutput("disable alice", "(?s)^Disabled 0 keys.*skipped 2 invalid keys")
	b.expectDisabled(plain)
	b.succeed("enable alice")
	if got := string(b.data()["alice"]); got != entry {
		t.Errorf("the entry has changed to %q", got)
	}
}

func TestDisableSaysWhichOtherSecretStillAdmitsTheUser(t *testing.T) {
	b := newKeyBed(t, "api-keys", "other")
	copied := b.succeed("create batch --secret=api-keys")
	b.create(&corev1.Secret{Name: "other", StringData: map[string]string{"nightly": copied}})
	b.expectOutput("disable batch --secret=api-keys", `^Disabled .*\nnote: the same key is still valid for nightly in the Secret \S+/other\b.*\n$`)
	b.expectOutput("disable nightly --secret=other", `^Disabled .*\n$`)

	b.succeed("create research --user=alice --secret=api-keys")
	b.succeed("create research --user=alice --secret=other")
	b.expectOutput("disable research --user=alice --secret=api-keys", `^Disabled .*\nnote: the user "alice" of research still has .* in the Secret \S+/other\n$`)
}

// One disabled line disables a key, so no command may leave only the other line behind.
func TestARepeatedLineDoesNotLiftASuspension(t *testing.T) {
	const plain = "a-plain-key-that-ends-with-1234"
	hashed := "sha256 " + tokenpolicy.Hash(plain)
	for name, entry := range map[string]string{
		"--key matches the enabled line":  plain + "\n" + hashed + " disabled",
		"--key matches the disabled line": plain + " disabled\n" + hashed,
		"the disabled line has expired":   hashed + " ends=1234 expires=2020-01-01T00:00:00Z disabled\n" + plain,
	} {
		t.Run(name, func(t *testing.T) {
			newBed := func() keyBed {
				b := newKeyBed(t, "api-keys")
				b.create(&corev1.Secret{Name: "api-keys", StringData: map[string]string{"alice": entry}})
				return b
			}
			rotated, revoked := newBed(), newBed()
			rotated.expectDisabled(plain, rotated.succeed("rotate alice --key=1234 --expires=never"))
			revoked.succeed("revoke alice --key=1234")
			revoked.expect(nil)
		})
	}
}
