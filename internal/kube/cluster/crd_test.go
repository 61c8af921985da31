package cluster

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

func TestVersionOfCRD(t *testing.T) {
	const (
		established = "status: {conditions: [{type: Established, status: 'True'}]}\n"
		v1          = "spec: {versions: [{name: v1, served: true, schema: {openAPIV3Schema: {properties: {spec: {properties: {b: {}, a: {}}}}}}}]}\n"
	)
	for _, tt := range []struct {
		name, manifest string
		want           CRDVersion
	}{
		{"established", established + v1, CRDVersion{Installed: true, Available: true, SpecFields: []string{"a", "b"}}},
		{"just created", v1, CRDVersion{Installed: true}},
		{"being deleted", established + v1 + "metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}", CRDVersion{Installed: true}},
		{"too old", established + "spec: {versions: [{name: v1beta1, served: true}]}", CRDVersion{}},
		{"not served", established + "spec: {versions: [{name: v1, served: false}]}", CRDVersion{}},
	} {
		crd := &apiextensionsv1.CustomResourceDefinition{}
		if err := yaml.UnmarshalStrict([]byte(tt.manifest), crd); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(tt.want, versionOf(crd, "v1")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", tt.name, diff)
		}
	}
}
