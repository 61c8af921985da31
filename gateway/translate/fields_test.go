package translate

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
)

// notForTranslation are the fields that need not change the configuration of data planes.
var notForTranslation = sets.New(
	// gateway/infra reads these.
	"GatewayClassSpec.ParametersRef", "ParametersReference.Group", "ParametersReference.Kind", "ParametersReference.Name", "ParametersReference.Namespace",
	"GatewaySpec.Addresses", "GatewaySpecAddress.Type", "GatewaySpecAddress.Value", "GatewaySpecAddress.Routability",
	"GatewaySpec.Infrastructure", "GatewayInfrastructure.Labels", "GatewayInfrastructure.Annotations", "GatewayInfrastructure.ParametersRef",
	"LocalParametersReference.Group", "LocalParametersReference.Kind", "LocalParametersReference.Name",
	// These only describe.
	"GatewayClassSpec.Description", "HTTPRouteRule.Name", "GRPCRouteRule.Name", "TLSRouteRule.Name", "TCPRouteRule.Name", "UDPRouteRule.Name",
	// The CRDs require that these name the other field that is set.
	"HTTPRouteFilter.Type", "GRPCRouteFilter.Type", "HTTPPathModifier.Type", "SubjectAltName.Type",
)

// A field is translated if a change of it changes the configuration in one of the test cases. A new version of the Gateway
// API fails here until its fields are translated or reported.
func TestEachFieldIsTranslatedOrUnsupported(t *testing.T) {
	open, unsupported := sets.New[string](), unsupportedFields(t)
	for list := range reflect.TypeFor[input.Resources]().Fields() {
		if list.Type.Kind() != reflect.Slice {
			continue
		}
		if item := list.Type.Elem(); item.Kind() == reflect.Pointer && isOfGatewayAPI(item.Elem()) {
			kind := item.Elem()
			spec, _ := kind.FieldByName("Spec")
			addFields(open, spec.Type, "", unsupported[kind.Name()])
		}
	}
	if unknown := notForTranslation.Difference(open); len(unknown) > 0 {
		t.Errorf("the Gateway API does not have %v", sets.List(unknown))
	}
	open = open.Difference(notForTranslation)
	for _, common := range []string{"testdata/cluster.yaml", "testdata/rules/services.yaml"} {
		files, err := filepath.Glob(filepath.Dir(common) + "/*.in.yaml")
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range files {
			r := readResources(t, common, file)
			before := configuration(t, r)
			visitFields(reflect.ValueOf(r), func(name string, v reflect.Value) {
				if !open.Has(name) {
					return
				}
				original := reflect.ValueOf(v.Interface())
				defer v.Set(original)
				for _, other := range []reflect.Value{reflect.Zero(v.Type()), someValue(v.Type())} {
					v.Set(other)
					if configuration(t, r) != before {
						open.Delete(name)
					}
				}
			})
		}
	}
	for _, name := range sets.List(open) {
		t.Errorf("%s has no effect in any test case: translate it, or report it and add it to testdata/unsupported-fields.yaml", name)
	}
}

func TestUnsupportedFieldsAreReported(t *testing.T) {
	result := New(Options{ControllerName: controllerName}).Translate(readResources(t, "testdata/cluster.yaml", "testdata/unsupported-fields-are-reported.in.yaml"))
	status := map[string]string{"BackendTLSPolicy": fmt.Sprint(result.BackendTLSPolicies)}
	// The paths in a listener's conditions are relative to the listener.
	ofListener := func(conditions []metav1.Condition) string {
		return "; spec.listeners." + meta.FindStatusCondition(conditions, "Accepted").Message
	}
	for _, s := range result.Gateways {
		status[objectindex.Gateway] += fmt.Sprint(s.Conditions)
		for _, l := range s.Listeners {
			status[objectindex.Gateway] += ofListener(l.Conditions)
		}
	}
	for _, s := range result.ListenerSets {
		status[objectindex.ListenerSet] += fmt.Sprint(s.Conditions)
		for _, l := range s.Listeners {
			status[objectindex.ListenerSet] += ofListener(l.Conditions)
		}
	}
	for name, parents := range result.Routes {
		status[name.Kind] += fmt.Sprint(parents)
	}
	for kind, paths := range unsupportedFields(t) {
		for _, path := range paths {
			// Some messages name the type of a filter instead of its field.
			message := `(?i)spec\.` + strings.ReplaceAll(path, ".", `(\[\d+\])?(\.|: |\.type: ")`) + `[^;]* not supported`
			if !regexp.MustCompile(message).MatchString(status[kind]) {
				t.Errorf("the status of the %s does not report spec.%s: %s", kind, path, status[kind])
			}
		}
	}
}

func unsupportedFields(t *testing.T) (byKind map[string][]string) {
	t.Helper()
	data, err := os.ReadFile("testdata/unsupported-fields.yaml")
	if err == nil {
		err = yaml.UnmarshalStrict(data, &byKind)
	}
	if err != nil {
		t.Fatal(err)
	}
	return byKind
}

func isOfGatewayAPI(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && t.PkgPath() == reflect.TypeFor[gatewayv1.Gateway]().PkgPath()
}

// addFields adds TYPE.FIELD for all fields in a type, except for some paths and what is below them.
func addFields(names sets.Set[string], t reflect.Type, path string, except []string) {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice || t.Kind() == reflect.Map {
		t = t.Elem()
	}
	if !isOfGatewayAPI(t) {
		return
	}
	for f := range t.Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if path := strings.Trim(path+"."+name, "."); !slices.Contains(except, path) {
			names.Insert(t.Name() + "." + f.Name)
			addFields(names, f.Type, path, except)
		}
	}
}

// visitFields calls visit with TYPE.FIELD for all fields of the Gateway API's objects in Resources.
func visitFields(v reflect.Value, visit func(string, reflect.Value)) {
	switch {
	case v.Kind() == reflect.Pointer && !v.IsNil():
		visitFields(v.Elem(), visit)
	case v.Kind() == reflect.Slice:
		for i := range v.Len() {
			visitFields(v.Index(i), visit)
		}
	case isOfGatewayAPI(v.Type()) || v.Type() == reflect.TypeFor[input.Resources]():
		for f, value := range v.Fields() {
			visit(v.Type().Name()+"."+f.Name, value)
			visitFields(value, visit)
		}
	}
}

// someValue returns a value that no test case has.
func someValue(t reflect.Type) reflect.Value {
	v := reflect.New(t).Elem()
	switch {
	case t.Kind() == reflect.Pointer:
		v.Set(someValue(t.Elem()).Addr())
	case t.Kind() == reflect.Slice:
		v.Set(reflect.Append(v, someValue(t.Elem())))
	case t.Kind() == reflect.String:
		v.SetString("changed")
	case v.CanInt():
		v.SetInt(77)
	}
	return v
}

// configuration returns what data planes get, and the rules of routes without a Gateway.
func configuration(t *testing.T, r *input.Resources) string {
	t.Helper()
	all := map[string]any{}
	translator := New(Options{ControllerName: controllerName})
	allBackends := backends.New(translator.cluster)
	for name, s := range translator.Translate(r).Snapshots {
		all[name.String()] = s
	}
	for i, name := range translatetest.RouteNames(r) {
		var rules []*ir.Route
		for _, rule := range routes.Read(translator.cluster, allBackends, name).Rules {
			rules = append(rules, rule.Route)
		}
		all[fmt.Sprint(i)] = rules
	}
	data, err := json.Marshal(all)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}
