package main

import (
	"context"
	"errors"
	"regexp"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/gpustest"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// allowList lets a user list resources in a namespace, or in all for "".
func allowList(t *testing.T, user, namespace string, resources ...string) {
	t.Helper()
	named := metav1.ObjectMeta{Namespace: namespace, Name: user + "-" + namespace + "-lists"}
	role := &rbacv1.ClusterRole{Name: named.Name, Rules: []rbacv1.PolicyRule{{APIGroups: []string{"*"}, Resources: resources, Verbs: []string{"list"}}}}
	ref, subjects := rbacv1.RoleRef{Kind: "ClusterRole", Name: role.Name}, []rbacv1.Subject{{Kind: "User", Name: user}}
	var binding client.Object = &rbacv1.RoleBinding{ObjectMeta: named, RoleRef: ref, Subjects: subjects}
	if namespace == "" {
		binding = &rbacv1.ClusterRoleBinding{ObjectMeta: named, RoleRef: ref, Subjects: subjects}
	}
	if err := errors.Join(server.Client.Create(t.Context(), role), server.Client.Create(t.Context(), binding)); err != nil {
		t.Fatal(err)
	}
	server.AwaitPermission(t, user, namespace, resources[0])
}

func TestGPUsShowsEachUserWhatTheyMayKnow(t *testing.T) {
	c := gpustest.Small()
	c.ModelWaitingForSwap("research", "secret", "1")
	for _, name := range []string{"chat", "research"} {
		server.Store(t, &corev1.Namespace{Name: name})
	}
	for _, obj := range c.Objects() {
		server.Store(t, obj)
	}
	t.Cleanup(func() {
		if err := server.Client.DeleteAllOf(context.Background(), &corev1.Node{}); err != nil {
			t.Error(err)
		}
	})
	models := []string{"modelservings", "vllmservices", "httproutes"}
	allowList(t, "tenant", "chat", append([]string{"pods"}, models...)...)
	allowList(t, "tenant-with-nodes", "chat", "pods")
	allowList(t, "tenant-with-nodes", "", append([]string{"nodes"}, models...)...)
	allowList(t, "viewer", "", "pods")
	allowList(t, "only-nodes", "", "nodes")

	const own = `ms/llama-70b chat 12 2 ms/qwen3-coder chat 2 1 idle vllm/embeddings chat 2 2 WAITING .* ms/(deepseek|mistral) .* ms/(deepseek|mistral)`
	for user, want := range map[string]struct {
		stdout, stderr string
		seesOthers     bool
	}{
		"":                  {`HBM3 \(nvidia.com/gpu\) 32 20 7 5 4 HELD .* job/finetune research 4 1 .* idle .* ms/secret`, `^$`, true},
		"tenant":            {`POD nvidia.com/gpu unknown at least 16 unknown unknown HELD .* ` + own, `do not have permission to list nodes note: only namespace chat is counted[^:]*$`, false},
		"tenant-with-nodes": {`HBM3 \(nvidia.com/gpu\) 32 at least 16 unknown unknown HELD .* ` + own + `.* gpu-2 8 unknown gpu-3`, `unknown .* only namespace chat`, false},
		"viewer":            {`nvidia.com/gpu unknown 20 unknown unknown .* job/finetune`, `do not have permission to list nodes note: more models may be idle .* modelservings, vllmservices, httproutes$`, true},
		"only-nodes":        {`HBM3 \(nvidia.com/gpu\) 32 at least 0 unknown unknown NODE`, `Pods are not counted`, false},
		"nobody":            {`^No GPU information is available`, `do not have permission to list nodes note: Pods are not counted`, false},
	} {
		got := run(t, "gpus", "-n", "chat", "-o", "wide", "--as="+user)
		matches := func(pattern, text string) bool {
			return regexp.MustCompile(pattern).MatchString(strings.Join(strings.Fields(text), " "))
		}
		if got.Code != 0 || !matches(want.stdout, got.Stdout) || !matches(want.stderr, got.Stderr) {
			t.Errorf("user %q: exit code %d, want %+v:\n%s%s", user, got.Code, want, got.Stderr, got.Stdout)
		}
		asJSON := run(t, "gpus", "-n", "chat", "-o", "json", "--as="+user).Stdout
		if err := gangwaytesting.Equal(want.seesOthers, matches("research|finetune|sweep|secret", got.Stdout+got.Stderr+asJSON)); err != nil {
			t.Errorf("user %q sees names of another namespace: %v", user, err)
		}
		if user != "" && matches(`"(free|largestPod)": \d`, asJSON) {
			t.Errorf("user %q gets a count of free GPUs:\n%s", user, asJSON)
		}
	}
}
