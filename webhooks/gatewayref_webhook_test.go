package webhooks_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/webhooks"
)

var errNotYet = errors.New("not yet")

func qwen() *aiinfrav1alpha1.VLLMService {
	v := &aiinfrav1alpha1.VLLMService{}
	v.Name = "qwen"
	v.Spec.Image, v.Spec.ModelPath, v.Spec.ModelName = "vllm/vllm-openai:v0.33.0", "/data/models/qwen", "qwen"
	v.Spec.Storage = aiinfrav1alpha1.Storage{PVCName: "models", MountPath: "/data/models"}
	v.Spec.Resources.Limits = corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("1")}
	return v
}

// createGateway creates a Gateway with the name llm. It has the listeners http and https for *.example.com, open
// without a hostname, and tcp.
func createGateway(t *testing.T, cluster *testCluster, ns string, allowed *gatewayv1.AllowedRoutes) *gatewayv1.Gateway {
	t.Helper()
	g := &gatewayv1.Gateway{Name: "llm", Namespace: ns}
	g.Spec.GatewayClassName = "test"
	host := ptr.To(gatewayv1.Hostname("*.example.com"))
	g.Spec.Listeners = []gatewayv1.Listener{
		{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType, Hostname: host, AllowedRoutes: allowed},
		{Name: "https", Port: 443, Protocol: gatewayv1.HTTPSProtocolType, Hostname: host, AllowedRoutes: allowed, TLS: &gatewayv1.ListenerTLSConfig{
			CertificateRefs: []gatewayv1.SecretObjectReference{{Name: "cert"}},
		}},
		{Name: "open", Port: 8080, Protocol: gatewayv1.HTTPProtocolType, AllowedRoutes: allowed},
		{Name: "tcp", Port: 9000, Protocol: gatewayv1.TCPProtocolType, AllowedRoutes: allowed},
	}
	if err := cluster.Client.Create(t.Context(), g); err != nil {
		t.Fatal(err)
	}
	return g
}

func routed(ns, gatewayNamespace, section, host string) *workloadv1alpha1.ModelServing {
	ms := in(ns, valid("sample"))
	ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "llm", Namespace: gatewayNamespace, SectionName: section, Host: host}
	return ms
}

func TestGatewayRefIsValidated(t *testing.T) {
	cluster := sharedCluster(t)
	c, warnings := cluster.recordingClient(t, "")
	infra := cluster.Namespace(t, nil)
	createGateway(t, cluster, infra, nil) // The default of allowedRoutes is the namespace of the Gateway.

	for _, tc := range []struct {
		name            string
		ns              string
		section, host   string
		invalid, warned string
	}{
		{name: "host that matches the hostname", ns: infra, section: "http", host: "llm.example.com"},
		{name: "wildcard that matches the hostname", ns: infra, section: "http", host: "*.models.example.com"},
		{name: "HTTPS", ns: infra, section: "https", host: "llm.example.com"},
		{name: "listener without a hostname", ns: infra, section: "open", host: "any.where"},
		{name: "host that does not match the hostname", ns: infra, section: "http", host: "llm.other.com", invalid: "spec.gatewayRef.host"},
		{name: "domain of the wildcard", ns: infra, section: "http", host: "example.com", invalid: "spec.gatewayRef.host"},
		{name: "TCP listener", ns: infra, section: "tcp", host: "llm.example.com", invalid: "spec.gatewayRef.sectionName"},
		{
			name: "listener that does not exist", ns: infra, section: "grpc", host: "llm.example.com",
			warned: `it has "http" (HTTP, port 80), "https" (HTTPS, port 443), "open" (HTTP, port 8080), "tcp" (TCP, port 9000)`,
		},
		{name: "another namespace", ns: cluster.Namespace(t, nil), section: "http", host: "llm.example.com", invalid: "spec.gatewayRef.sectionName"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			err := warnings.dryRunInTime(t, c, routed(tc.ns, infra, tc.section, tc.host))
			got := warnings.take()
			switch {
			case tc.invalid != "":
				expectInvalid(t, err, tc.invalid)
			case err != nil:
				t.Errorf("rejected: %v", err)
			case tc.warned != "" && (len(got) != 1 || !strings.Contains(got[0], tc.warned)):
				t.Errorf("want one warning with %s, got %q", tc.warned, got)
			case tc.warned == "" && len(got) > 0:
				t.Errorf("unexpected warnings: %q", got)
			}
		})
	}
}

func TestGatewayThatCannotExistIsNotCalledUnread(t *testing.T) {
	cluster := sharedCluster(t)
	c, warnings := cluster.recordingClient(t, "")
	ns := cluster.Namespace(t, nil)
	for _, tc := range []struct{ namespace, name, invalid string }{
		{"", "infra/llm", "name"}, {"", "..", "name"}, {"", "", "name"}, {"infra/llm", "llm", "namespace"},
	} {
		ms, v := routed(ns, tc.namespace, "http", "llm.example.com"), qwen()
		ms.Spec.GatewayRef.Name, v.Namespace = tc.name, ns
		v.Spec.GatewayRef = &aiinfrav1alpha1.GatewayReference{Name: tc.name, Namespace: tc.namespace, SectionName: "http", Host: "llm.example.com"}
		for _, model := range []client.Object{ms, v} {
			// It fails if the warning that the Gateway could not be read stays.
			expectInvalid(t, warnings.dryRunInTime(t, c, model), "spec.gatewayRef."+tc.invalid)
		}
	}
}

func TestGatewayRefIsValidatedWhileCacheIsStale(t *testing.T) {
	cluster := sharedCluster(t)
	c, warnings := cluster.recordingClient(t, "")
	cluster.pauseCache(t)
	for i := range 3 {
		infra, ns := cluster.Namespace(t, nil), cluster.Namespace(t, nil)
		selector := &gatewayv1.AllowedRoutes{Namespaces: &gatewayv1.RouteNamespaces{
			From:     ptr.To(gatewayv1.NamespacesFromSelector),
			Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"models": "yes"}},
		}}
		createGateway(t, cluster, infra, selector)
		ms := routed(ns, infra, "http", fmt.Sprintf("llm-%d.example.com", i))
		err := c.Create(t.Context(), ms.DeepCopy())
		expectInvalid(t, err, "spec.gatewayRef.sectionName")

		labelled := &corev1.Namespace{Name: ns}
		patch := client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"labels":{"models":"yes"}}}`))
		if err := c.Patch(t.Context(), labelled, patch); err != nil {
			t.Fatal(err)
		}
		warnings.take()
		if err := c.Create(t.Context(), ms); err != nil {
			t.Fatalf("rejected after the namespace got the label: %v", err)
		}
		if got := warnings.take(); len(got) > 0 {
			t.Fatalf("unexpected warnings: %q", got)
		}
	}
}

func TestObjectOfDeletedGatewayCanBeUpdated(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	c, warnings := cluster.recordingClient(t, "")
	g := createGateway(t, cluster, ns, nil)
	ms := routed(ns, "", "http", "llm.example.com")
	ms.Finalizers = []string{"example.com/keep"}
	if err := c.Create(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	if err := c.Delete(t.Context(), g); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the cache has the deletion", func(context.Context) error {
		ms.Spec.Template.RestartGracePeriodSeconds = new(ptr.Deref(ms.Spec.Template.RestartGracePeriodSeconds, 0) + 1)
		if err := c.Update(t.Context(), ms); err != nil {
			return err
		}
		for _, w := range warnings.take() {
			if strings.Contains(w, "does not exist") {
				return nil
			}
		}
		return errNotYet
	})
	ms.Finalizers = nil
	if err := c.Update(t.Context(), ms); err != nil {
		t.Errorf("remove a finalizer: %v", err)
	}
}

func TestHostOfAnotherObjectIsWarning(t *testing.T) {
	cluster := sharedCluster(t)
	infra, other := cluster.Namespace(t, nil), cluster.Namespace(t, nil)
	all := &gatewayv1.AllowedRoutes{Namespaces: &gatewayv1.RouteNamespaces{From: ptr.To(gatewayv1.NamespacesFromAll)}}
	createGateway(t, cluster, infra, all)
	c, warnings := cluster.recordingClient(t, "")
	first := routed(other, infra, "http", "shared.example.com")
	if err := c.Create(t.Context(), first); err != nil {
		t.Fatal(err)
	}
	v := in(infra, qwen())
	v.Spec.GatewayRef = &aiinfrav1alpha1.GatewayReference{Name: "llm", SectionName: "http", Host: "shared.example.com"}
	gangwaytesting.Eventually(t, "the warning about the host", func(context.Context) error {
		warnings.take()
		if err := c.Create(t.Context(), v.DeepCopy(), client.DryRunAll); err != nil {
			return err
		}
		want := []string{`spec.gatewayRef.host: another object uses the same host and listener, and the first to claim the host receives the traffic; "shared.example.com" is already used by an object in another namespace: use another host or listener, or set models and ask its owner to add "` + infra + `" to gatewayRef.allowedNamespaces`}
		if diff := cmp.Diff(want, warnings.take()); diff != "" {
			return errors.New(diff)
		}
		return nil
	})
	// The object itself does not conflict.
	first.Spec.Replicas = ptr.To[int32](3)
	if err := c.Update(t.Context(), first); err != nil {
		t.Fatal(err)
	}
	if got := warnings.take(); len(got) > 0 {
		t.Errorf("unexpected warnings: %q", got)
	}
}

// TestGatewayIsHiddenWithoutPermission checks that the response does not depend on the Gateway if the requester is
// not allowed to get it.
func TestGatewayIsHiddenWithoutPermission(t *testing.T) {
	cluster := sharedCluster(t)
	ns, infra := cluster.Namespace(t, nil), cluster.Namespace(t, nil)
	createGateway(t, cluster, infra, nil)
	createModelServings := rbacv1.PolicyRule{APIGroups: []string{workloadv1alpha1.GroupName}, Resources: []string{"modelservings"}, Verbs: []string{"create"}}
	createPods := rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"pods"}, Verbs: []string{"create"}}
	getGateways := rbacv1.PolicyRule{APIGroups: []string{gatewayv1.GroupName}, Resources: []string{"gateways"}, Verbs: []string{"get"}}
	allow(t, cluster, ns, "denied", createModelServings, createPods)
	allow(t, cluster, ns, "allowed", createModelServings, createPods)
	allow(t, cluster, infra, "allowed", getGateways)

	response := func(c client.Client, warnings *warningRecorder, ms *workloadv1alpha1.ModelServing) string {
		warnings.take()
		err := c.Create(t.Context(), ms.DeepCopy(), client.DryRunAll)
		return fmt.Sprintf("%v %q", err, warnings.take())
	}
	denied, deniedWarnings := cluster.recordingClient(t, "denied")
	allowed, allowedWarnings := cluster.recordingClient(t, "allowed")
	existing := routed(ns, infra, "http", "llm.example.com")
	missing := routed(ns, infra, "http", "llm.example.com")
	missing.Spec.GatewayRef.Name = "nothing"

	// New permissions take effect with a delay.
	gangwaytesting.Eventually(t, "the permission applies", func(context.Context) error {
		if got := response(allowed, allowedWarnings, existing); !strings.Contains(got, "does not include namespace") {
			return fmt.Errorf("response with permission: %s", got)
		}
		if got := response(allowed, allowedWarnings, missing); !strings.Contains(got, "does not exist") {
			return fmt.Errorf("response with permission: %s", got)
		}
		return nil
	})
	gangwaytesting.Eventually(t, "the Gateway is hidden", func(context.Context) error {
		for _, ms := range []*workloadv1alpha1.ModelServing{existing, missing} {
			if got := response(denied, deniedWarnings, ms); got != "<nil> []" {
				return fmt.Errorf("response without permission: %s", got)
			}
		}
		return nil
	})

	// A conflict does not depend on the Gateway, and the status would report it anyway.
	rival := routed(infra, infra, "http", "*.example.com")
	rival.Name = "confidential"
	if err := cluster.Client.Create(t.Context(), rival); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the conflict is reported without details", func(context.Context) error {
		got := response(denied, deniedWarnings, existing)
		if !strings.Contains(got, "an object in another namespace") || strings.Contains(got, rival.Name) || strings.Contains(got, infra) || strings.Contains(got, "*.") {
			return fmt.Errorf("response without permission: %s", got)
		}
		return nil
	})
}

// TestObjectsOutsideWatchedNamespaces checks that the webhooks read objects that the manager's cache does not
// contain.
func TestObjectsOutsideWatchedNamespaces(t *testing.T) {
	cluster := sharedCluster(t)
	if err := cluster.halt(); err != nil {
		t.Fatal(err)
	}
	ns, infra := cluster.Namespace(t, nil), cluster.Namespace(t, nil)
	cluster.watched = map[string]cache.Config{ns: {}}
	t.Cleanup(func() {
		cluster.watched = nil
		if err := errors.Join(cluster.halt(), cluster.start()); err != nil {
			t.Fatal(err)
		}
	})
	if err := cluster.start(); err != nil {
		t.Fatal(err)
	}
	createGateway(t, cluster, infra, nil)
	expectInvalid(t, cluster.Client.Create(t.Context(), routed(ns, infra, "http", "llm.example.com")), "spec.gatewayRef.sectionName")

	ms := in(infra, valid("sample"))
	if err := cluster.Client.Create(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	pod := groupPod(ms, "sample-0-prefill-0-0")
	if err := cluster.Client.Create(t.Context(), pod); err != nil {
		t.Fatal(err)
	}
	if pod.Spec.SchedulerName != "volcano" {
		t.Errorf("scheduler %q", pod.Spec.SchedulerName)
	}
}

func TestRequireGateway(t *testing.T) {
	cluster := sharedCluster(t)
	require := func(gateway bool) {
		cluster.opts.RequireGateway = gateway
		if err := errors.Join(cluster.halt(), cluster.start()); err != nil {
			t.Fatal(err)
		}
	}
	require(true)
	defer require(false)
	ns := cluster.Namespace(t, nil)
	ms := routed(ns, "", "http", "llm.example.com")
	// The first request starts the informer for Gateways. If that takes too long, the object is accepted.
	gangwaytesting.Eventually(t, "the Gateway is required", func(ctx context.Context) error {
		if err := cluster.Client.Create(ctx, ms.DeepCopy(), client.DryRunAll); err == nil {
			return errNotYet
		}
		return nil
	})
	expectInvalid(t, cluster.Client.Create(t.Context(), ms.DeepCopy()), "spec.gatewayRef.name")
	createGateway(t, cluster, ns, nil)
	if err := cluster.Client.Create(t.Context(), ms); err != nil {
		t.Errorf("rejected although the Gateway exists: %v", err)
	}
}

// TestOptionalAPIs checks that objects are accepted with a warning if the Gateway API and Volcano are not installed,
// and that the warnings end without a restart after the installation.
func TestOptionalAPIs(t *testing.T) {
	cluster, err := startCluster(kubetest.APIServerOptions{Without: []kubetest.Optional{kubetest.Volcano, kubetest.GatewayAPI}}, webhooks.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := cluster.close(); err != nil {
			t.Error(err)
		}
	})
	ns := cluster.Namespace(t, nil)
	c, warnings := cluster.recordingClient(t, "")
	ms := routed(ns, "", "http", "llm.example.com")
	want := []string{
		"spec.schedulerName: Volcano is not installed, so the Pods stay Pending; install Volcano, or specify another scheduler",
		"spec.gatewayRef: the Gateway API is not installed, so Gangway cannot create an HTTPRoute; install it: Gangway then creates the HTTPRoute",
	}
	// The first request starts informers, and leaves out what it does not know in time.
	gangwaytesting.Eventually(t, "both warnings", func(ctx context.Context) error {
		return errors.Join(c.Create(ctx, ms.DeepCopy(), client.DryRunAll), gangwaytesting.Equal(want, warnings.take()))
	})

	cluster.InstallCRDs(t, kubetest.Volcano)
	cluster.InstallCRDs(t, kubetest.GatewayAPI)
	createGateway(t, cluster, ns, nil)
	gangwaytesting.Eventually(t, "the new APIs are noticed", func(context.Context) error {
		if err := c.Create(t.Context(), ms.DeepCopy(), client.DryRunAll); err != nil {
			return err
		}
		if got := warnings.take(); len(got) > 0 {
			return fmt.Errorf("unexpected warnings: %q", got)
		}
		return nil
	})
}

func TestTheHTTPRouteOfAUserMakesAFallbackKnown(t *testing.T) {
	cluster := sharedCluster(t)
	c, warnings := cluster.recordingClient(t, "")
	ns, stranger := cluster.Namespace(t, nil), cluster.Namespace(t, nil)
	createGateway(t, cluster, ns, nil)
	for _, tc := range []struct {
		name, namespace string
		host            gatewayv1.Hostname
		section         gatewayv1.SectionName
		isKnown         bool
	}{
		{"same-host", ns, "llm.example.com", "http", true},
		{"wider-host", ns, "*.example.com", "http", true},
		{"other-host", ns, "other.example.com", "http", false},
		{"other-listener", ns, "llm.example.com", "open", false},
		{"other-namespace", stranger, "llm.example.com", "http", false},
	} {
		r := &gatewayv1.HTTPRoute{Namespace: tc.namespace, Name: tc.name}
		r.Spec.ParentRefs = []gatewayv1.ParentReference{{Namespace: new(gatewayv1.Namespace(ns)), Name: "llm", SectionName: &tc.section}}
		r.Spec.Hostnames = []gatewayv1.Hostname{tc.host}
		r.Spec.Rules = []gatewayv1.HTTPRouteRule{{Matches: []gatewayv1.HTTPRouteMatch{{Headers: []gatewayv1.HTTPHeaderMatch{{Name: "X-Gateway-Model-Name", Value: tc.name}}}}}}
		if err := cluster.Client.Create(t.Context(), r); err != nil {
			t.Fatal(err)
		}
		ms, v := routed(ns, ns, "http", "llm.example.com"), qwen()
		ms.Spec.GatewayRef.Fallback = tc.name
		v.Namespace, v.Spec.GatewayRef = ns, &aiinfrav1alpha1.GatewayReference{Name: "llm", SectionName: "http", Host: "llm.example.com", Fallback: tc.name}
		for _, model := range []client.Object{ms, v} {
			err := warnings.dryRunInTime(t, c, model)
			got := strings.Join(warnings.take(), "\n")
			if err != nil || strings.Contains(got, "the fallback has no effect") == tc.isKnown {
				t.Errorf("%s: a %T gets %v and the warnings %q", tc.name, model, err, got)
			}
		}
	}
}
