package main

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	corev1apply "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// keyBed is a namespace with a TokenPolicy for each of some Secrets, which do not exist yet.
type keyBed struct {
	*testing.T
	namespace string
}

func newKeyBed(t *testing.T, secrets ...string) keyBed {
	b := keyBed{t, server.Namespace(t, nil)}
	target := gatewayv1.LocalPolicyTargetReference{Group: gatewayv1.GroupName, Kind: "Gateway", Name: "llm"}
	for _, name := range secrets {
		b.create(&gangwayv1alpha1.TokenPolicy{Name: name, Spec: gangwayv1alpha1.TokenPolicySpec{
			TargetRefs: []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{LocalPolicyTargetReference: target}},
			APIKeys:    &gangwayv1alpha1.TokenPolicyKeys{Secret: name},
		}})
	}
	return b
}

func (b keyBed) create(o client.Object) {
	b.Helper()
	o.SetNamespace(b.namespace)
	if err := server.Client.Create(b.Context(), o); err != nil {
		b.Fatal(err)
	}
}

func (b keyBed) run(line string) outcome {
	return run(b.T, append(strings.Fields("key "+line), "-n", b.namespace)...)
}

// succeed returns stdout without its last line break.
func (b keyBed) succeed(line string) string {
	b.Helper()
	got := b.run(line)
	if got.Code != 0 {
		b.Errorf("key %s: %+v", line, got)
	}
	return strings.TrimSuffix(got.Stdout, "\n")
}

func (b keyBed) data() map[string][]byte {
	b.Helper()
	secret := &corev1.Secret{}
	if err := server.Client.Get(b.Context(), client.ObjectKey{Namespace: b.namespace, Name: "api-keys"}, secret); err != nil {
		b.Fatal(err)
	}
	return secret.Data
}

const never = time.Duration(-1)

// expect checks all keys that a data plane would get, and in how many hours each expires.
func (b keyBed) expect(want map[string]time.Duration) {
	b.Helper()
	keys, problems := tokenpolicy.ReadKeys(b.data())
	details, err := keys.TakeDetails()
	if err != nil || problems != nil || len(keys) != len(want) {
		b.Fatalf("got %d keys, want %d: %v, %q", len(keys), len(want), err, problems)
	}
	for key, lifetime := range want {
		got, hash := never, tokenpolicy.Hash(key)
		if at := details[hash].Expires; !at.IsZero() {
			got = time.Until(at).Round(time.Hour)
		}
		if keys[hash] == "" || got != lifetime {
			b.Errorf("the key %s has the client %q and expires in %s, want %s", key, keys[hash], got, lifetime)
		}
	}
}

func TestTheLifeOfAKey(t *testing.T) {
	const day = 24 * time.Hour
	b := newKeyBed(t, "api-keys")
	first, bob := b.succeed("create alice --expires=90d"), b.succeed("create bob")
	b.expect(map[string]time.Duration{first: 90 * day, bob: never})
	if stored := string(b.data()["alice"]); !regexp.MustCompile(`^sk-[0-9a-f]{48}$`).MatchString(first) || strings.Contains(stored, first[3:20]) {
		t.Errorf("the key is %q, and the Secret has %q", first, stored)
	}

	second := b.succeed("rotate alice")
	b.expect(map[string]time.Duration{first: day, second: 90 * day, bob: never})
	third := b.succeed("rotate alice --overlap=7d --expires=never")
	b.expect(map[string]time.Duration{first: day, second: 7 * day, third: never, bob: never})
	b.succeed("revoke alice --key=" + second)
	fourth := b.succeed("rotate alice --overlap=0 --expires=12h --key=" + third)
	b.expect(map[string]time.Duration{first: day, third: 0, fourth: 12 * time.Hour, bob: never})

	row := func(client, key, expires, status string) string {
		return fmt.Sprintf(`%s +\.\.\.%s +\d{4}-\d\d-\d\d +%s +%s`, client, key[len(key)-4:], expires, status)
	}
	const minute = `[-\d]+ \d\d:\d\d UTC`
	want := strings.Join([]string{
		"^CLIENT +KEY +CREATED +EXPIRES +STATUS",
		row("alice", first, minute, "Valid"), row("alice", third, minute, "Expired"), row("alice", fourth, minute, "Valid"), row("bob", bob, "never", "Valid$"),
	}, "\n")
	if got := b.succeed("list"); !regexp.MustCompile(want).MatchString(got) {
		t.Errorf("the list is\n%s\nwant\n%s", got, want)
	}

	b.succeed("revoke alice")
	b.expect(map[string]time.Duration{bob: never})
	b.succeed("revoke bob --key=..." + bob[len(bob)-4:])
	b.expect(nil)
}

func TestKeyNamesTheToolThatWritesTheSecretAgain(t *testing.T) {
	type marks = map[string]string
	b := newKeyBed(t)
	for i, tc := range []struct {
		labels, annotations marks
		manager, want       string
	}{
		{labels: marks{"reconcile.external-secrets.io/managed": "true", "app.kubernetes.io/managed-by": "Helm"}, want: "External Secrets"},
		{annotations: marks{"reconcile.external-secrets.io/data-hash": "0", "argocd.argoproj.io/tracking-id": "a"}, want: "External Secrets"},
		{manager: "externalsecrets.external-secrets.io/keys", want: "External Secrets"},
		{annotations: marks{"sealedsecrets.bitnami.com/skip-set-owner-references": "true"}, want: "Sealed Secrets"},
		{annotations: marks{"sealedsecrets.bitnami.com/patch": "true"}, want: "Sealed Secrets"},
		{annotations: marks{"argocd.argoproj.io/tracking-id": "a"}, want: "Argo CD"},
		{manager: "argocd-controller", want: "Argo CD"},
		{labels: marks{"kustomize.toolkit.fluxcd.io/name": "a"}, want: "Flux"},
		{labels: marks{"helm.toolkit.fluxcd.io/name": "a"}, annotations: marks{"meta.helm.sh/release-name": "a"}, want: "Flux"},
		{annotations: marks{"meta.helm.sh/release-name": "a"}, want: "Helm"},
		{annotations: marks{corev1.LastAppliedConfigAnnotation: "{}"}, want: "a manifest"},
		{labels: marks{"app.kubernetes.io/instance": "llm"}, manager: "kubectl-create"},
	} {
		secret := &corev1.Secret{
			Namespace: b.namespace, Name: fmt.Sprint("keys-", i), Labels: tc.labels, Annotations: tc.annotations,
			StringData: marks{"alice": "sk-alice"},
		}
		if err := server.Client.Create(t.Context(), secret, client.FieldOwner(tc.manager)); err != nil {
			t.Fatal(err)
		}
		got := b.run("revoke alice --secret=" + secret.Name)
		_, note, _ := strings.Cut(got.Stderr, "comes from ")
		if source, _, _ := strings.Cut(note, ", which can revert"); source != tc.want || got.Code != 0 {
			t.Errorf("%+v: got %+v", tc, got)
		}
	}
}

func TestRevokeNamesAManifestThatHadOnlyThisKey(t *testing.T) {
	b := newKeyBed(t, "api-keys")
	manifest := corev1apply.Secret("api-keys", b.namespace).WithData(map[string][]byte{"alice": []byte("sk-alice")})
	if err := server.Client.Apply(t.Context(), manifest, client.FieldOwner("kubectl")); err != nil {
		t.Fatal(err)
	}
	got := b.run("revoke alice")
	if !strings.Contains(got.Stderr, "comes from a manifest") {
		t.Errorf("got %+v", got)
	}
}

func TestKeysThatWereWrittenByHand(t *testing.T) {
	const alice, bob = "sk-0123456789abcdefghijklmnop", "hunter2"
	b := newKeyBed(t, "api-keys")
	b.create(&corev1.Secret{
		Name: "api-keys", Labels: map[string]string{"app.kubernetes.io/managed-by": "Helm"},
		StringData: map[string]string{"alice": "\uFEFF# laptop\r\n" + alice + "\r\n", "bob": bob},
	})
	if got := b.succeed("list") + b.succeed("list -o json"); !strings.Contains(got, "...mnop") || strings.Contains(got, "0123") || strings.Contains(got, "ter2") {
		t.Errorf("the list shows too much or too little of the keys:\n%s", got)
	}
	got := b.run("rotate alice")
	b.expect(map[string]time.Duration{alice: 24 * time.Hour, strings.TrimSpace(got.Stdout): never, bob: never})
	if data := b.data(); !strings.HasPrefix(string(data["alice"]), "# laptop\nsha256 ") || string(data["bob"]) != bob {
		t.Errorf("the Secret has %q", data)
	}
	if !strings.Contains(got.Stderr, "comes from Helm, which can revert this change") {
		t.Errorf("stderr: %s", got.Stderr)
	}
}

func TestKeysThatAreCreatedAtOnceAreAllKept(t *testing.T) {
	b := newKeyBed(t, "api-keys")
	keys := make([]string, 12)
	var commands sync.WaitGroup
	for i := range keys {
		commands.Go(func() { keys[i] = b.succeed(fmt.Sprint("create client-", i%3)) })
	}
	commands.Wait()
	want := map[string]time.Duration{}
	for _, key := range keys {
		want[key] = never
	}
	b.expect(want)
	if clients := slices.Collect(maps.Keys(b.data())); len(want) != len(keys) || len(clients) != 3 {
		t.Errorf("got %d different keys for the clients %q", len(want), clients)
	}
}

func TestMistakesWithKeys(t *testing.T) {
	b := newKeyBed(t, "api-keys")
	key := b.succeed("create alice")
	b.create(&corev1.Secret{Name: "frozen", Immutable: new(true)})
	b.create(&corev1.Secret{Name: "release", Type: "helm.sh/release.v1"})
	b.create(&corev1.Secret{Name: "full", StringData: map[string]string{"a": strings.Repeat("a", corev1.MaxSecretSize)}})
	for line, want := range map[string]string{
		"rotat alice":                       `did you mean "rotate"?`,
		"create":                            "CLIENT is missing",
		"create alice@example.com":          "use up to 253 letters, digits",
		"create alice --expires=3mo":        "--expires=3mo is invalid: use a duration such as 90d",
		"create alice --expires=90":         "--expires=90 is invalid",
		"create alice --expires=0":          "is not in the future",
		"create alice --expires=2020-01-01": "is not in the future",
		"create alice --expires=999999999d": "is invalid",
		"rotate alice --overlap=-1h":        "--overlap=-1h is invalid",
		"rotate alcie":                      `did you mean "alice"?`,
		"revoke alice --key=sk-of-another":  "--key does not match any key of alice",
		"revoke alice --key=":               "omit the flag to select all keys",
		"revoke alice --secret=missing":     "has no key for the client",
		"list --secret=missing":             "does not exist",
		"create alice --secret=frozen":      "is immutable",
		"create alice --secret=release":     "cannot hold API keys",
		"create alice --secret=full":        "is full",
		"create alice --as=jane":            `cannot list resource "tokenpolicies"`,
		"list --as=jane --secret=api-keys":  `the ClusterRole "edit"`,
	} {
		b.run(line).expectError(t, []string{line}, 1, want)
	}
	b.expect(map[string]time.Duration{key: never})

	newKeyBed(t).run("create alice").expectError(t, nil, 1, "no TokenPolicy in the namespace", "add --namespace=", "--secret=api-keys")
	several := newKeyBed(t, "api-keys", "partners")
	several.run("create alice").expectError(t, nil, 1, "set --secret to one of api-keys, partners")
	several.succeed("create alice --secret=api-keys")
	several.succeed("create acme --secret=partners")
	if got := several.succeed("list"); !regexp.MustCompile(`\napi-keys +alice .*\npartners +acme `).MatchString(got) {
		t.Errorf("the list is\n%s", got)
	}
}
