package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// One process runs while the Gateway API is installed and then upgraded, until the alpha versions are gone.
func TestReleasesOfTheGatewayAPI(t *testing.T) {
	t.Parallel()
	s, err := kubetest.StartAPIServer(kubetest.APIServerOptions{Without: []kubetest.Optional{kubetest.GatewayAPI}})
	noError(t, err)
	t.Cleanup(func() { noError(t, s.Stop()) })
	p := start(t, s.Environment.KubeConfig, "default", "dataPlane: {image: gangway:test}\nleaderElection: {enabled: false}")
	gangwaytesting.Eventually(t, "ready", p.ready)
	gangwaytesting.Eventually(t, "no polling of missing CRDs", p.isQuiet)

	template, err := os.ReadFile("testdata/all-kinds.yaml")
	noError(t, err)
	// The objects of earlier releases stay, as in a user's cluster. An upgrade drops fields from them without a new generation.
	var earlier []*unstructured.Unstructured
	for _, release := range []struct{ version, channel, grant, policy, tls, tcp string }{
		{"@v1.1.0", "experimental", "v1beta1", "v1alpha3", "v1alpha2", "v1alpha2"},
		{"@v1.2.1", "experimental", "v1beta1", "v1alpha3", "v1alpha2", "v1alpha2"},
		{"@v1.4.0", "experimental", "v1beta1", "v1", "v1alpha3", "v1alpha2"},
		{"@v1.6.3", "experimental", "v1", "v1", "v1", "v1"},
		{"", "experimental", "v1", "v1", "v1", "v1"},
		{"", "standard", "v1", "v1", "v1", "v1"},
	} {
		if between := release.version != "@v1.1.0" && release.channel != "standard"; between && !gangwaytesting.AllVariants() {
			continue
		}
		s.InstallModuleCRDs(t, "sigs.k8s.io/gateway-api"+release.version, "config/crd/"+release.channel)
		text := strings.NewReplacer("$ROUTES", s.Namespace(t, nil), "$BACKENDS", s.Namespace(t, nil),
			"$GRANT", release.grant, "$POLICY", release.policy, "$TLS", release.tls, "$TCP", release.tcp).Replace(string(template))
		var objects []*unstructured.Unstructured
		for document := range strings.SplitSeq(text, "\n---\n") {
			o := &unstructured.Unstructured{}
			noError(t, yaml.Unmarshal([]byte(document), o))
			gangwaytesting.Eventually(t, "create a "+o.GetKind(), func(ctx context.Context) error { return s.Client.Create(ctx, o) })
			objects = append(objects, o)
		}
		for _, o := range slices.Concat(objects, earlier) {
			gangwaytesting.EventuallyWithin(t, 2*time.Minute, o.GetKind()+release.version, func(ctx context.Context) error {
				return errors.Join(s.Client.Get(ctx, client.ObjectKeyFromObject(o), o), isAccepted(o), namesRemovedFields(o))
			})
		}
		earlier = append(earlier, slices.DeleteFunc(objects, func(o *unstructured.Unstructured) bool { return !hadRemovedFields.Has(o.GetKind()) })...)
	}
}

// For a moment after a CRD upgrade, the API server accepts new fields, but drops them from the events of open watches.
func TestFieldsThatAreAppliedRightAfterTheirCRDTakeEffect(t *testing.T) {
	t.Parallel()
	s, err := kubetest.StartAPIServer(kubetest.APIServerOptions{Without: []kubetest.Optional{kubetest.GatewayAPI}})
	noError(t, err)
	t.Cleanup(func() { noError(t, s.Stop()) })
	install := func(version, resource string) {
		s.InstallModuleCRDs(t, "sigs.k8s.io/gateway-api"+version, "config/crd/experimental/gateway.networking.k8s.io_"+resource+".yaml")
	}
	namespace := s.Namespace(t, nil)
	apply := func(kind, spec string) *unstructured.Unstructured {
		o := &unstructured.Unstructured{}
		noError(t, yaml.Unmarshal(fmt.Appendf(nil, "{apiVersion: gateway.networking.k8s.io/v1, kind: %s, metadata: {namespace: %s, name: a}, spec: {%s}}", kind, namespace, spec), o))
		gangwaytesting.Eventually(t, "apply a "+kind, func(ctx context.Context) error {
			return s.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("test"))
		})
		return o
	}
	expect := func(gateway *unstructured.Unstructured, serviceType corev1.ServiceType, isRefused bool) {
		t.Helper()
		gangwaytesting.Eventually(t, "the Service and the listener", func(ctx context.Context) error {
			var services corev1.ServiceList
			err := errors.Join(s.Client.Get(ctx, client.ObjectKeyFromObject(gateway), gateway), s.Client.List(ctx, &services, client.InNamespace(namespace)))
			if err != nil || len(services.Items) != 1 {
				return errors.Join(err, fmt.Errorf("there are %d Services", len(services.Items)))
			}
			return errors.Join(gangwaytesting.Equal(serviceType, services.Items[0].Spec.Type),
				gangwaytesting.Equal(isRefused, strings.Contains(fmt.Sprint(gateway.Object["status"]), "status:False type:Accepted")))
		})
	}
	install("@v1.6.3", "gatewayclasses")
	install("@v1.6.3", "gateways")
	start(t, s.Environment.KubeConfig, "default", "dataPlane: {image: gangway:test}\nleaderElection: {enabled: false}")
	apply("GatewayClass", "controllerName: gangway.dev/gateway-controller")
	expect(apply("Gateway", "gatewayClassName: a, listeners: [{name: a, port: 80, protocol: HTTP}]"), corev1.ServiceTypeLoadBalancer, false)

	install("", "gateways")
	expect(apply("Gateway", `gatewayClassName: a, addresses: [{routability: Cluster}], listeners: [{name: a, port: 80, protocol: HTTP}, {name: b, port: 81, protocol: HTTP,
		filters: {requests: [{type: ExternalAuth, externalAuth: {protocol: HTTP, http: {}, backendRef: {name: a, port: 80}}}]}}]`), corev1.ServiceTypeClusterIP, true)
}

// hadRemovedFields are the kinds that have lost fields. All releases serve them in the same version.
var hadRemovedFields = sets.New("Gateway", "HTTPRoute", "GRPCRoute")

// isAccepted checks the conditions wherever the status of a kind has them.
func isAccepted(o *unstructured.Unstructured) error {
	want := []string{"Accepted", "ResolvedRefs"}
	switch o.GetKind() {
	case "Service", "ReferenceGrant":
		return nil
	case "GatewayClass":
		want[1] = "SupportedVersion"
	}
	for _, condition := range want {
		if status := fmt.Sprint(o.Object["status"]); !strings.Contains(status, "status:True type:"+condition) {
			return fmt.Errorf("%s is not True: %s", condition, status)
		}
	}
	return nil
}

func namesRemovedFields(o *unstructured.Unstructured) error {
	spec, status := fmt.Sprint(o.Object["spec"]), fmt.Sprint(o.Object["status"])
	for _, field := range []string{"frontendValidation", "backendTLS", "idleTimeout"} {
		if want := strings.Contains(spec, field); strings.Contains(status, field+" is not supported") != want {
			return fmt.Errorf("want a status that names %s: %t, got %s", field, want, status)
		}
	}
	if strings.Contains(status, "upgrade Gangway") {
		return fmt.Errorf("a field of a supported version is reported as unknown: %s", status)
	}
	const refusal = "reason:UnsupportedValue status:False type:Accepted"
	if want := strings.Contains(spec, "frontendValidation"); strings.Contains(status, refusal) != want {
		return fmt.Errorf("want a refused listener: %t, got %s", want, status)
	}
	return nil
}

// isQuiet checks that the program sends no request to the API server for some seconds. The metric does not count
// the probes of package cachefreshness.
func (p *program) isQuiet(ctx context.Context) error {
	before, err := gangwaytesting.Get(ctx, "http://"+p.metrics+"/metrics")
	counters := regexp.MustCompile(`rest_client_requests_total\{.*`)
	if !counters.MatchString(before) {
		return errors.Join(err, errors.New("the metrics have no requests"))
	}
	time.Sleep(3 * time.Second)
	after, err := gangwaytesting.Get(ctx, "http://"+p.metrics+"/metrics")
	return errors.Join(err, gangwaytesting.Equal(counters.FindAllString(before, -1), counters.FindAllString(after, -1)))
}
