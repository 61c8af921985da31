package infra

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// The labels of Gangway's Pods come from the code that creates them. The kind suite has a test with a real network.
func TestSampleOfNetworkPolicyClosesOnlyTheWayPastTheGateway(t *testing.T) {
	ms := gangwaytesting.Sample().Obj()
	ofRole := func(role string, index int) labels.Set {
		return children.Pod(ms, revision.Template{Roles: ms.Spec.Template.Roles}, "", children.PodID{Role: role, Index: index}).Labels
	}
	service := &aiinfrav1alpha1.VLLMService{Name: "qwen"}
	inNamespace := map[string]labels.Set{
		"prefill": ofRole("prefill", 0), "worker": ofRole("prefill", 1), "decode": ofRole("decode", 0),
		"VLLMService": vllm.Deployment(service).Spec.Template.Labels, "data plane": ofGateway("llm"),
	}
	all := []string{"prefill", "worker", "decode", "VLLMService", "data plane"}
	ofModelServing := []string{"prefill", "worker", "decode", "data plane"}
	noEngine := []string{"data plane"}

	policies := samplePolicies(t, "network-policy")
	for name, from := range map[string]struct {
		namespace string
		labels    labels.Set
		reaches   []string
	}{
		"the data plane":                 {"default", ofGateway("llm"), all},
		"Prometheus":                     {"monitoring", labels.Set{"app.kubernetes.io/name": "prometheus"}, all},
		"prefill":                        {"default", inNamespace["prefill"], ofModelServing},
		"a worker":                       {"default", inNamespace["worker"], ofModelServing},
		"decode":                         {"default", inNamespace["decode"], ofModelServing},
		"an application":                 {"default", nil, noEngine},
		"a Pod beside Prometheus":        {"monitoring", nil, noEngine},
		"another Gateway":                {"default", ofGateway("other"), noEngine},
		"a Gateway in another namespace": {"other", ofGateway("llm"), noEngine},
		"a model in another namespace":   {"other", inNamespace["decode"], noEngine},
		"the control plane":              {"gangway-system", installedPod(t, "gateway/deployment.yaml").Labels, noEngine},
	} {
		for target, to := range inNamespace {
			if got, want := admits(t, policies, from.namespace, from.labels, to, 8000), slices.Contains(from.reaches, target); got != want {
				t.Errorf("%s reaches %s: %t, want %t", name, target, got, want)
			}
		}
	}
}

func TestProxySampleOpensMetricsOnlyToTheControlPlaneAndPrometheus(t *testing.T) {
	policies := samplePolicies(t, "network-policy/gateway")
	controlPlane := installedPod(t, "gateway/deployment.yaml").Labels
	for name, from := range map[string]struct {
		namespace    string
		labels       labels.Set
		readsMetrics bool
	}{
		"the control plane":                     {"gangway-system", controlPlane, true},
		"Prometheus":                            {"monitoring", labels.Set{"app.kubernetes.io/name": "prometheus"}, true},
		"the manager":                           {"gangway-system", installedPod(t, "manager/deployment.yaml").Labels, false},
		"an application":                        {"default", nil, false},
		"a Pod with the control plane's labels": {"default", controlPlane, false},
	} {
		for port, want := range map[int]bool{80: true, 443: true, ir.AdminPort: from.readsMetrics} {
			if got := admits(t, policies, from.namespace, from.labels, ofGateway("llm"), port); got != want {
				t.Errorf("%s reaches port %d: %t, want %t", name, port, got, want)
			}
		}
	}
}

func ofGateway(name string) labels.Set {
	return dataPlane{gateway: &gatewayv1.Gateway{Name: name}}.meta().Labels
}

// samplePolicies returns the policies that `kubectl apply -f` creates from a folder, in the namespace default.
func samplePolicies(t *testing.T, folder string) []networkingv1.NetworkPolicy {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("../../config/samples", folder, "*.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var documents []string
	for _, file := range files {
		sample, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		documents = append(documents, strings.Split(string(sample), "\n---\n")...)
	}
	var policies []networkingv1.NetworkPolicy
	for _, document := range documents {
		policy := networkingv1.NetworkPolicy{Namespace: "default"}
		if err := yaml.UnmarshalStrict([]byte(document), &policy); err != nil {
			t.Fatal(err)
		}
		if err := server.Client.Create(t.Context(), &policy, client.DryRunAll); err != nil {
			t.Fatal(err)
		}
		if slices.Contains(policy.Spec.PolicyTypes, networkingv1.PolicyTypeEgress) {
			t.Errorf("%s limits outgoing connections, such as downloads", policy.Name)
		}
		policies = append(policies, policy)
	}
	return policies
}

// admits reports whether a Pod can connect to a port of a Pod in the namespace of the policies.
func admits(t *testing.T, policies []networkingv1.NetworkPolicy, fromNamespace string, from, to labels.Set, port int) bool {
	t.Helper()
	selects := func(s *metav1.LabelSelector, set labels.Set) bool {
		selector, err := metav1.LabelSelectorAsSelector(s)
		if err != nil {
			t.Fatal(err)
		}
		return selector.Matches(set)
	}
	isIsolated := false
	for _, policy := range policies {
		if !selects(&policy.Spec.PodSelector, to) {
			continue
		}
		isIsolated = true
		isClient := func(peer networkingv1.NetworkPolicyPeer) bool {
			inNamespace := fromNamespace == policy.Namespace
			if peer.NamespaceSelector != nil {
				inNamespace = selects(peer.NamespaceSelector, labels.Set{corev1.LabelMetadataName: fromNamespace})
			}
			return inNamespace && (peer.PodSelector == nil || selects(peer.PodSelector, from))
		}
		isPort := func(p networkingv1.NetworkPolicyPort) bool { return p.Port.IntValue() == port }
		for _, rule := range policy.Spec.Ingress {
			hasPort := len(rule.Ports) == 0 || slices.ContainsFunc(rule.Ports, isPort)
			if hasPort && (len(rule.From) == 0 || slices.ContainsFunc(rule.From, isClient)) {
				return true
			}
		}
	}
	return !isIsolated
}
