package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// createSample creates the ModelServing "sample" in a new namespace, which it returns.
func createSample(t *testing.T) string {
	t.Helper()
	ms := gangwaytesting.Sample().Namespace(server.Namespace(t, nil)).UID("").Generation(0).Obj()
	if err := server.Client.Create(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	return ms.Namespace
}

func TestUnknownNames(t *testing.T) {
	ns := createSample(t)
	for _, c := range commands() {
		args, ok := c.with("ms/NAME", "ms/sampel")
		if !ok {
			continue
		}
		run(t, append(args, "-n", ns)...).expectError(t, args, c.errorCode(), `"sampel"`, `did you mean "sample"?`)
		args, _ = c.with("ms/NAME", "ms/sample")
		run(t, append(args, "-n", "default")...).expectError(t, args, c.errorCode(), "add --namespace=test-")
	}
}

func TestMissingPermissions(t *testing.T) {
	ns := createSample(t)
	for _, c := range commands() {
		args, ok := c.with("ms/NAME", "ms/sample")
		if !ok {
			continue
		}
		run(t, append(args, "-n", ns, "--as=jane")...).expectError(t, args, c.errorCode(),
			`User "jane" cannot get resource "modelservings"`, `the ClusterRole "view"`)
	}

	role := &rbacv1.Role{Namespace: ns, Name: "reader", Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"get", "list"}},
	}}
	binding := &rbacv1.RoleBinding{
		Namespace: ns, Name: "reader",
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "reader"},
		Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: "reader"}},
	}
	if err := errors.Join(server.Client.Create(t.Context(), role), server.Client.Create(t.Context(), binding)); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the permissions of reader", func(context.Context) error {
		if got := run(t, "history", "ms/sample", "-n", ns, "--as=reader"); got.Code != 0 {
			return errors.New(got.Stderr)
		}
		return nil
	})
	for _, args := range [][]string{{"pause", "ms/sample"}, {"restart", "ms/sample"}, {"scale", "role", "ms/sample", "decode", "--replicas=7"}} {
		run(t, append(args, "-n", ns, "--as=reader")...).expectError(t, args, 1, `User "reader" cannot patch resource "modelservings"`, `the ClusterRole "edit"`)
	}
}

func TestMistypedCommandLines(t *testing.T) {
	cases := map[string]struct {
		args []string
		code int
		want string
	}{
		"a command":              {[]string{"histroy", "ms/sample"}, 1, `unknown command "histroy"; did you mean "history"?`},
		"a command of nothing":   {[]string{"xxxxxxxxxxxxxx"}, 1, `unknown command "xxxxxxxxxxxxxx"; use one of `},
		"a flag":                 {[]string{"undo", "ms/sample", "--to-revison=2"}, 1, "unknown flag: --to-revison; did you mean --to-revision?"},
		"a flag of the cluster":  {[]string{"history", "ms/sample", "--namspace=a"}, 1, "unknown flag: --namspace; did you mean --namespace?"},
		"the value of a flag":    {[]string{"undo", "ms/sample", "--to-revision=last"}, 1, "--to-revision=last is invalid: use a whole number"},
		"a flag of diff":         {[]string{"diff", "ms/sample", "--revison=2"}, 2, "did you mean --revision?"},
		"no name":                {[]string{"restart"}, 1, "ms/NAME is missing: kubectl gangway restart (ms/NAME | vllm/NAME)"},
		"no role":                {[]string{"scale", "role", "ms/sample", "--replicas=1"}, 1, "ROLE is missing"},
		"no subcommand of scale": {[]string{"scale", "ms/sample", "--replicas=1"}, 1, "kubectl scale ms/NAME --replicas=N"},
		"no replicas":            {[]string{"scale", "role", "ms/sample", "decode"}, 1, "--replicas is missing"},
		"a file as argument":     {[]string{"plan", "model.yaml"}, 1, `unexpected argument "model.yaml": kubectl gangway plan (-f FILENAME`},
		"two names":              {[]string{"pause", "ms", "sample"}, 1, `unexpected argument "sample": kubectl gangway pause ms/NAME`},
		"another kind":           {[]string{"pause", "deployment/sample"}, 1, `use ms/NAME`},
		"an output format":       {[]string{"pause", "ms/sample", "-o", "xml"}, 1, `"xml"`},
		"a large number":         {[]string{"scale", "role", "ms/sample", "decode", "--replicas=9999999999"}, 1, "--replicas=9999999999 is invalid: the number is too large"},
		"a dry run":              {[]string{"pause", "ms/sample", "--dry-run=client"}, 1, "--dry-run=client is invalid: use one of none, server"},
		"a context":              {[]string{"history", "ms/sample", "--context=prod"}, 1, `context "prod" does not exist`},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) { run(t, tc.args...).expectError(t, tc.args, tc.code, tc.want) })
	}
}

func TestUnknownParts(t *testing.T) {
	ns := createSample(t)
	cases := map[string]struct {
		args []string
		code int
		want string
	}{
		"a role to scale":           {[]string{"scale", "role", "ms/sample", "decod", "--replicas=1"}, 1, `no role "decod"; did you mean "decode"?`},
		"other current replicas":    {[]string{"scale", "role", "ms/sample", "decode", "--replicas=1", "--current-replicas=2"}, 1, "4 replicas instead of 2"},
		"a role to restart":         {[]string{"restart", "ms/sample", "--role=x"}, 1, `use one of prefill, decode`},
		"a ServingGroup to restart": {[]string{"restart", "ms/sample", "--group=7"}, 1, `ServingGroup "sample-7" has no running Pods`},
		"revisions":                 {[]string{"undo", "ms/sample", "--to-revision=7"}, 1, "has no revisions"},
		"no earlier revision":       {[]string{"undo", "ms/sample"}, 1, "has no revisions"},
		"revisions to compare":      {[]string{"diff", "ms/sample"}, 2, "has no revisions"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) { run(t, append(tc.args, "-n", ns)...).expectError(t, tc.args, tc.code, tc.want) })
	}
}

func TestFilesWithoutModels(t *testing.T) {
	dir := t.TempDir()
	for name, content := range map[string]string{
		"configmap.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n",
		"broken.yaml":    "apiVersion: {\n",
		"empty.yaml":     "",
		"text.txt":       "hello",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range commands() {
		for _, file := range []string{"configmap.yaml", "broken.yaml", "empty.yaml", "text.txt", "missing.yaml"} {
			if args, ok := c.with("FILENAME", filepath.Join(dir, file)); ok {
				run(t, args...).expectError(t, args, c.errorCode())
			}
		}
	}
}

// The log of the client libraries is part of the output of a program, so these tests start one.
func TestWithoutACluster(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("HOME", dir)
	t.Setenv("KUBECONFIG", filepath.Join(dir, "missing"))
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	for _, c := range commands() {
		args, ok := c.with("ms/NAME", "ms/sample")
		if !ok {
			continue
		}
		runProgram(t, args...).expectError(t, args, c.errorCode(), "there is no kubeconfig", "set KUBECONFIG or --kubeconfig")
	}
	args := []string{"history", "ms/sample", "--server=https://127.0.0.1:1"}
	runProgram(t, args...).expectError(t, args, 1, "cannot connect to the API server https://127.0.0.1:1: connection refused")
}

// An API server without the backend of an aggregated API reports errors for it.
func TestUnavailableAPIs(t *testing.T) {
	ns := createSample(t)
	service := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService",
		"metadata": map[string]any{"name": "v1beta1.metrics.k8s.io"},
		"spec": map[string]any{
			"group": "metrics.k8s.io", "version": "v1beta1", "groupPriorityMinimum": int64(100), "versionPriority": int64(100),
			"insecureSkipTLSVerify": true, "service": map[string]any{"namespace": ns, "name": "missing"},
		},
	}}
	if err := server.Client.Create(t.Context(), service); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := server.Client.Delete(context.Background(), service); err != nil {
			t.Error(err)
		}
	})
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	if err := os.WriteFile(kubeconfig, server.Environment.KubeConfig, 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("HOME", t.TempDir())
	got := runProgram(t, "resume", "ms/sample", "-n", ns, "--kubeconfig="+kubeconfig)
	want := outcome{Stdout: "modelserving.workload.serving.volcano.sh/sample not paused\n"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("output (-want +got):\n%s", diff)
	}
	got = runProgram(t, "resume", "ms/sampel", "-n", ns, "--kubeconfig="+kubeconfig)
	got.expectError(t, []string{"resume", "ms/sampel"}, 1, `did you mean "sample"?`)
}

func runProgram(t *testing.T, args ...string) outcome {
	t.Helper()
	p := gangwaytesting.StartProgram(t, args...)
	code := 0
	if err := <-p.Ended; err != nil {
		code = 1
		if exit := (interface{ ExitCode() int })(nil); errors.As(err, &exit) {
			code = exit.ExitCode()
		}
	}
	return outcome{code, p.Stdout.String(), p.Stderr.String()}
}
