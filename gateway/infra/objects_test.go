package infra

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/internal/pod/runasuser"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

var defaults = DefaultParameters("gangway:dev", 2)

func TestObjects(t *testing.T) {
	files, err := filepath.Glob("testdata/*.in.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no input: %v", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			in, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			gatewayYAML, configMapYAML, _ := bytes.Cut(in, []byte("\n---\n"))
			configMapYAML, listenerSetYAML, _ := bytes.Cut(configMapYAML, []byte("\n---\n"))
			gateway, configMap := &gatewayv1.Gateway{}, &corev1.ConfigMap{}
			if err := yaml.UnmarshalStrict(gatewayYAML, gateway); err != nil {
				t.Fatal(err)
			}
			if err := yaml.UnmarshalStrict(configMapYAML, configMap); err != nil {
				t.Fatal(err)
			}
			var listenerSets []gatewayv1.ListenerSet
			if len(listenerSetYAML) > 0 {
				listenerSets = make([]gatewayv1.ListenerSet, 1)
				if err := yaml.UnmarshalStrict(listenerSetYAML, &listenerSets[0]); err != nil {
					t.Fatal(err)
				}
			}
			parameters, errs := ParseParameters(configMap.Data, defaults)
			if len(errs) > 0 {
				t.Fatal(errs.ToAggregate())
			}
			var out []string
			for _, object := range (dataPlane{
				gateway: gateway, listenerSets: listenerSets, parameters: parameters, controlPlaneAddress: "gangway-gateway.gangway-system.svc:18080",
				user:        runasuser.In(&corev1.Namespace{}),
				certificate: map[string][]byte{corev1.TLSCertKey: []byte("certificate"), corev1.TLSPrivateKeyKey: []byte("key"), "ca.crt": []byte("CA")},
			}).objects() {
				gvk, err := apiutil.GVKForObject(object, kubetest.Scheme())
				if err != nil {
					t.Fatal(err)
				}
				object.GetObjectKind().SetGroupVersionKind(gvk)
				text, err := yaml.Marshal(object)
				if err != nil {
					t.Fatal(err)
				}
				out = append(out, string(text))
			}
			gangwaytesting.Golden(t, strings.Replace(file, ".in.", ".out.", 1), []byte(strings.Join(out, "---\n")))
		})
	}
}

func TestInvalidParametersAreNamed(t *testing.T) {
	check := func(errs field.ErrorList, want ...string) {
		t.Helper()
		var got []string
		for _, err := range errs {
			rule, _, _ := strings.Cut(err.Detail, ":")
			got = append(got, err.Field+": "+rule)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("errors (-want +got):\n%s", diff)
		}
	}
	_, errs := ParseParameters(map[string]string{
		"image": "Not An Image", "replicas": "0", "serviceType": "ExternalName", "resources": "request: {cpu: 1}", "replica": "2",
		"proxy": "nginx", "allowedInGateways": "replicas, nodes", "clusterRanges": "1.2.3.4",
	}, defaults)
	check(errs,
		"data[allowedInGateways]: must be a list of "+join(gatewayKeys()),
		"data[clusterRanges]: must be a list of address ranges, for example 10.0.0.0/8, 192.0.2.1/32",
		"data[image]: must be an image name, for example registry.example/gangway",
		"data[proxy]: must be gangway or envoy",
		"data[replica]: is not a parameter; use "+join(classKeys()),
		"data[replicas]: must be a number from 1 to 1000",
		"data[resources]: must be container resources in YAML, for example {requests",
		"data[serviceType]: must be ClusterIP, NodePort or LoadBalancer",
	)
	_, errs = ParseParameters(map[string]string{"proxy": "envoy"}, defaults)
	check(errs, "data[image]: a different proxy requires a different image, for example envoyproxy/envoy")
	_, errs = ParseGatewayParameters(map[string]string{"image": "mine", "replicas": "3"}, defaults)
	check(errs, `data[image]: the GatewayClass does not allow it; its parameter allowedInGateways is "`+join(defaults.OfGateways)+`"`)
}

func TestGatewayParameters(t *testing.T) {
	class, errs := ParseParameters(map[string]string{"replicas": "3", "serviceType": "NodePort", "allowedInGateways": "replicas image"}, defaults)
	if len(errs) > 0 {
		t.Fatal(errs.ToAggregate())
	}
	got, errs := ParseGatewayParameters(map[string]string{"replicas": "5", "image": "mine"}, class)
	if len(errs) > 0 {
		t.Fatal(errs.ToAggregate())
	}
	want := class
	want.Replicas, want.Image = 5, "mine"
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("parameters (-want +got):\n%s", diff)
	}
}
