package translate

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const controllerName = "gangway.example/gateway"

// TestTranslate translates the objects of each testdata/*.in.yaml. The name of the file says what it shows.
func TestTranslate(t *testing.T) {
	files, err := filepath.Glob("testdata/*.in.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no test cases: %v", err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(file, ".in.yaml")
		t.Run(filepath.Base(name), func(t *testing.T) {
			result := New(Options{ControllerName: controllerName}).Translate(readResources(t, "testdata/cluster.yaml", file))
			gangwaytesting.Golden(t, name+".out.yaml", describe(t, result))
		})
	}
}

// describe returns a Result in a short form: each condition has one line.
func describe(t *testing.T, r *Result) []byte {
	t.Helper()
	type listenerStatus struct {
		Kinds      []gatewayv1.RouteGroupKind `json:"supportedKinds,omitempty"`
		Attached   int32                      `json:"attachedRoutes"`
		Conditions []string                   `json:"conditions"`
	}
	type gatewayResult struct {
		Conditions           []string                  `json:"conditions"`
		Listeners            map[string]listenerStatus `json:"listeners"`
		AttachedListenerSets *int32                    `json:"attachedListenerSets,omitempty"`
		Snapshot             *ir.Snapshot              `json:"snapshot,omitempty"`
	}
	type parentStatus struct {
		Ref        gatewayv1.ParentReference `json:"parentRef"`
		Conditions []string                  `json:"conditions"`
	}
	var out struct {
		Gateways     map[string]gatewayResult  `json:"gateways"`
		ListenerSets map[string]gatewayResult  `json:"listenerSets,omitempty"`
		Routes       map[string][]parentStatus `json:"routes"`
		// Policies have the conditions for each Gateway.
		Policies map[string]map[string][]string `json:"policies,omitempty"`
		Pools    map[string][]parentStatus      `json:"inferencePools,omitempty"`
	}
	out.Gateways, out.ListenerSets, out.Routes = map[string]gatewayResult{}, map[string]gatewayResult{}, map[string][]parentStatus{}
	for name, status := range r.ListenerSets {
		s := gatewayResult{Conditions: lines(status.Conditions), Listeners: map[string]listenerStatus{}}
		for _, l := range status.Listeners {
			s.Listeners[string(l.Name)] = listenerStatus{l.SupportedKinds, l.AttachedRoutes, lines(l.Conditions)}
		}
		out.ListenerSets[name.String()] = s
	}
	for name, status := range r.Gateways {
		g := gatewayResult{
			Conditions: lines(status.Conditions), Listeners: map[string]listenerStatus{},
			AttachedListenerSets: status.AttachedListenerSets, Snapshot: r.Snapshots[name],
		}
		for _, l := range status.Listeners {
			g.Listeners[string(l.Name)] = listenerStatus{l.SupportedKinds, l.AttachedRoutes, lines(l.Conditions)}
		}
		out.Gateways[name.String()] = g
	}
	for route, parents := range r.Routes {
		name := route.NamespacedName
		if route.Kind != objectindex.HTTPRoute {
			name.Namespace = route.Kind + " " + name.Namespace
		}
		for _, p := range parents {
			if p.ControllerName != controllerName {
				t.Errorf("HTTPRoute %s: the status has the controllerName %q", name, p.ControllerName)
			}
			out.Routes[name.String()] = append(out.Routes[name.String()], parentStatus{p.ParentRef, lines(p.Conditions)})
		}
	}
	out.Policies = map[string]map[string][]string{}
	for policy, ancestors := range r.Policies {
		name := policy.Kind + " " + policy.String()
		out.Policies[name] = map[string][]string{}
		for _, a := range ancestors {
			out.Policies[name][string(*a.AncestorRef.Namespace)+"/"+string(a.AncestorRef.Name)] = lines(a.Conditions)
		}
	}
	out.Pools = map[string][]parentStatus{}
	for name, parents := range r.InferencePools {
		for _, p := range parents {
			out.Pools[name.String()] = append(out.Pools[name.String()], parentStatus{p.ParentRef, lines(p.Conditions)})
		}
	}
	data, err := yaml.Marshal(out)
	if err != nil {
		t.Fatal(err)
	}
	return regexp.MustCompile(`(certificate|key|authorities): LS0t\S*`).ReplaceAll(data, []byte("$1: PEM"))
}

func lines(conditions []metav1.Condition) []string {
	list := make([]string, len(conditions))
	for i, c := range conditions {
		list[i] = fmt.Sprintf("%s=%s %s: %s", c.Type, c.Status, c.Reason, c.Message)
	}
	return list
}
