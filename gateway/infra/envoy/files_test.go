package envoy

import (
	"errors"
	"path"
	"strings"
	"testing"

	bootstrapv3 "github.com/envoyproxy/go-control-plane/envoy/config/bootstrap/v3"
	_ "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/router/v3"
	hcmv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/network/http_connection_manager/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
	_ "github.com/envoyproxy/go-control-plane/envoy/extensions/upstreams/http/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/anypb"
	"sigs.k8s.io/yaml"
)

// message has the validation that is generated from the definition of its type.
type message interface {
	proto.Message
	ValidateAll() error
}

// parse reads YAML as Envoy does: unknown fields are errors.
func parse[M message](t *testing.T, content string, m M) M {
	t.Helper()
	j, err := yaml.YAMLToJSONStrict([]byte(content))
	if err == nil {
		err = protojson.Unmarshal(j, m)
	}
	if err == nil {
		err = m.ValidateAll()
	}
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func unpack[M message](t *testing.T, packed *anypb.Any, m M) M {
	t.Helper()
	if err := errors.Join(packed.UnmarshalTo(m), m.ValidateAll()); err != nil {
		t.Error(err)
	}
	return m
}

func TestFilesAreValid(t *testing.T) {
	for _, address := range []string{"gangway-gateway.gangway-system.svc:18080", "192.0.2.1:18080", "[2001:db8::1]:18080"} {
		bootstrap := parse(t, Bootstrap(address), &bootstrapv3.Bootstrap{})
		if bootstrap.GetAdmin().GetAddress().GetPipe() == nil {
			t.Error("clients of the Pod can use the admin API")
		}
		for _, listener := range bootstrap.GetStaticResources().GetListeners() {
			unpack(t, listener.GetFilterChains()[0].GetFilters()[0].GetTypedConfig(), &hcmv3.HttpConnectionManager{})
		}
		clusters := bootstrap.GetStaticResources().GetClusters()
		tls := unpack(t, clusters[len(clusters)-1].GetTransportSocket().GetTypedConfig(), &tlsv3.UpstreamTlsContext{}).GetCommonTlsContext()
		for _, source := range []*tlsv3.SdsSecretConfig{tls.GetTlsCertificateSdsSecretConfigs()[0], tls.GetValidationContextSdsSecretConfig()} {
			file := source.GetSdsConfig().GetPathConfigSource().GetPath()
			response := parse(t, string(Secrets(address)[path.Base(file)]), &discoveryv3.DiscoveryResponse{})
			if secret := unpack(t, response.GetResources()[0], &tlsv3.Secret{}); secret.GetName() != source.GetName() {
				t.Errorf("%s has Secret %q, want %q", file, secret.GetName(), source.GetName())
			}
		}
	}
}

func TestBootstrapOfAPodWithIPv6(t *testing.T) {
	expanded := strings.NewReplacer("$(POD_IP)", "2001:db8::2", "$(POD_IPS)", "2001:db8::2,192.0.2.2").Replace(Bootstrap("gateway:18080"))
	bootstrap := parse(t, expanded, &bootstrapv3.Bootstrap{})
	if got := bootstrap.GetStaticResources().GetListeners()[0].GetAddress().GetSocketAddress().GetAddress(); got != "2001:db8::2" {
		t.Errorf("probes are served at %s", got)
	}
	if got := bootstrap.GetNode().GetMetadata().AsMap()["podIPs"]; got != "2001:db8::2,192.0.2.2" {
		t.Errorf("the control plane is told the addresses %v", got)
	}
}

func TestEnvoyAcceptsAllExpressionsThatRE2Compiles(t *testing.T) {
	layer := parse(t, Bootstrap("gateway:18080"), &bootstrapv3.Bootstrap{}).GetLayeredRuntime().GetLayers()[0].GetStaticLayer()
	if limit := layer.GetFields()["re2.max_program_size.error_level"].GetNumberValue(); limit < 700_000 {
		t.Errorf("the limit of the program size is %v", limit)
	}
}
