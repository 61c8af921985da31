package main

import (
	"context"
	"fmt"
	"net"
	"os/exec"
	"regexp"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestKeysAreDisabledAndListedAsUnused(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	g, store, admin := newGatewayWithModels(t), redistest.Start(t), gangwaytesting.FreeAddress(t)
	key := g.keyCommand()
	controlPlane := start(t, server.Environment.KubeConfig, g.namespace,
		fmt.Sprintf("controllerName: example.com/%s\nadmin: {bindAddress: %q}", g.namespace, admin), "--insecure")
	gangwaytesting.Eventually(t, "the control plane is ready", controlPlane.ready)
	lists := g.keyLister(admin)
	idle, suspended := key("create", "idle"), key("create", "suspended", "--expires=90d")
	recording, _ := g.startProxyPod(controlPlane.xds, "--rate-limit-store="+store.URL)
	gangwaytesting.Eventually(t, "use is unknown without usage tracking", lists("--unused-for=1s", `(?s)add usage: {}.*No keys found.*3 keys is unknown`))

	g.patchPolicy(`{"usage": {}}`)
	gangwaytesting.Eventually(t, "the plain key works", recording.answer(firstKey, "", isServed))
	gangwaytesting.Eventually(t, "two keys are unused", lists("--unused-for=3s", `^CLIENT.*\nidle .* Valid\nsuspended .* Valid\n$`))

	withoutValkey, pod := g.startProxyPod(controlPlane.xds)
	both := slices.Concat(withoutValkey, recording)
	gangwaytesting.Eventually(t, "both Pods accept the key", both.answer(suspended, "small", isServed))
	key("disable", "suspended")
	gangwaytesting.Eventually(t, "both Pods reject it", both.answer(suspended, "small", `^401 .*"disabled_api_key"`))
	noError(t, withoutValkey.answer(idle, "small", isServed)(t.Context()))
	gangwaytesting.Eventually(t, "use is unknown while a Pod does not record it", lists("--unused-for=1s", `(?s)is unknown.*no Valkey.*No keys found`))

	recordedSince := func() string { return store.Do(t, "HGET", "gangway:usage:keys:{"+g.namespace+"/llm}", "since") }
	before := recordedSince()
	gangwaytesting.Eventually(t, "that Pod interrupts the record", func(context.Context) error {
		return gangwaytesting.Equal(true, recordedSince() > before)
	})
	noError(t, server.Client.Delete(t.Context(), pod, client.GracePeriodSeconds(0)))
	gangwaytesting.Eventually(t, "the record continues",
		lists("--output=wide", `^CLIENT.* LAST USED .*\nalice .* \d{4}-\d\d-\d\d +Valid.*\nidle .*\nsuspended .* Disabled\n$`))
	key("enable", "suspended")
	gangwaytesting.Eventually(t, "both Pods accept the key again", both.answer(suspended, "small", isServed))
}

// startProxyPod starts a proxy with a Pod object, through which the control plane finds its admin port.
func (g *guardedGateway) startProxyPod(controlPlane string, flags ...string) (dataPlanes, *corev1.Pod) {
	g.dataPlanes++
	address := fmt.Sprintf("127.0.98.%d", g.dataPlanes)
	pod := &corev1.Pod{
		Namespace: g.namespace, Name: fmt.Sprint("pod-", g.dataPlanes),
		Labels: map[string]string{names.LabelGateway: "llm", names.LabelManagedBy: names.ManagedByGangway},
		Spec:   corev1.PodSpec{Containers: []corev1.Container{{Name: "proxy", Image: "proxy"}}},
	}
	noError(g.t, server.Client.Create(g.t.Context(), pod))
	pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, PodIP: address}
	noError(g.t, server.Client.Status().Update(g.t.Context(), pod))
	startProgram(g.t, g.program, append(flags, "--control-plane="+controlPlane, "--address="+address,
		fmt.Sprintf("--admin-bind-address=%s:%d", address, ir.AdminPort), "--node="+g.namespace+"/llm/"+pod.Name)...)
	return dataPlanes{{url: "http://" + net.JoinHostPort(address, g.port)}}, pod
}

// keyLister returns a function that checks all output of kubectl gangway key list, which uses ServiceAccount tokens.
func (g *guardedGateway) keyLister(admin string) func(flag, pattern string) func(context.Context) error {
	viewer, role := metav1.ObjectMeta{Namespace: g.namespace, Name: "gangway-gateway-viewer"}, metav1.ObjectMeta{Name: g.namespace}
	for _, o := range []client.Object{
		&corev1.ServiceAccount{ObjectMeta: viewer},
		// This control plane does not provision proxy Pods, so it does not create their ServiceAccount.
		&corev1.ServiceAccount{Namespace: g.namespace, Name: names.DataPlane("llm", g.namespace), Labels: map[string]string{
			names.LabelGateway: "llm", names.LabelGatewayClass: g.namespace, names.LabelManagedBy: names.ManagedByGangway,
		}},
		&rbacv1.ClusterRole{ObjectMeta: role, Rules: []rbacv1.PolicyRule{{NonResourceURLs: []string{"/v1/policies"}, Verbs: []string{"get"}}}},
		&rbacv1.ClusterRoleBinding{
			ObjectMeta: role, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: role.Name},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: viewer.Namespace, Name: viewer.Name}},
		},
	} {
		noError(g.t, server.Client.Create(g.t.Context(), o))
	}
	plugin := buildProgram(g.t, "kubectl-gangway")
	args := []string{
		"key", "list", "--namespace=" + g.namespace, "--gangway-namespace=" + g.namespace, "--admin-url=http://" + admin,
		"--kubeconfig=" + write(g.t, server.Environment.KubeConfig), "--cache-dir=" + g.t.TempDir(),
	}
	return func(flag, pattern string) func(context.Context) error {
		return func(ctx context.Context) error {
			out, err := exec.CommandContext(ctx, plugin, append(args, flag)...).CombinedOutput()
			if err != nil {
				return fmt.Errorf("%w: %s", err, out)
			}
			if !regexp.MustCompile(pattern).Match(out) {
				return fmt.Errorf("got %s, want %s", out, pattern)
			}
			g.t.Logf("key list %s\n%s", flag, out)
			return nil
		}
	}
}
