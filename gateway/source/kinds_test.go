package source

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/plan/names"
)

// Each translation reads all objects of a kind in one place. Everything else uses a name or an index, so that it does not
// become slower with the size of the cluster.
func TestOnlyTranslationsListObjects(t *testing.T) {
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	var lists []string
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, declaration := range parsed.Decls {
			f, ok := declaration.(*ast.FuncDecl)
			if !ok {
				continue
			}
			ast.Inspect(f, func(n ast.Node) bool {
				if call, ok := n.(*ast.CallExpr); ok {
					if method, ok := call.Fun.(*ast.SelectorExpr); ok && strings.HasPrefix(method.Sel.Name, "List") && !strings.HasPrefix(method.Sel.Name, "Listener") {
						lists = append(lists, f.Name.Name)
					}
				}
				return true
			})
		}
	}
	if want := []string{"objects"}; !slices.Equal(lists, want) {
		t.Errorf("these functions list objects: %v, want %v", lists, want)
	}
}

func TestWithdrawnEndpoints(t *testing.T) {
	slice := func(ready bool, addresses ...string) *discoveryv1.EndpointSlice {
		s := &discoveryv1.EndpointSlice{}
		for _, a := range addresses {
			s.Endpoints = append(s.Endpoints, discoveryv1.Endpoint{Addresses: []string{a}, Conditions: discoveryv1.EndpointConditions{Ready: new(ready)}})
		}
		return s
	}
	for name, test := range map[string]struct {
		before, now *discoveryv1.EndpointSlice
		want        bool
	}{
		"deleted":        {slice(true, "a"), nil, true},
		"one is gone":    {slice(true, "a", "b"), slice(true, "a"), true},
		"not ready":      {slice(true, "a"), slice(false, "a"), true},
		"another":        {slice(true, "a"), slice(true, "a", "b"), false},
		"was not ready":  {slice(false, "a"), slice(true), false},
		"is ready again": {slice(false, "a"), slice(true, "a"), false},
	} {
		if got := endpointGone(test.before, test.now); got != test.want {
			t.Errorf("%s: %t, want %t", name, got, test.want)
		}
	}
}

func TestWithdrawnListeners(t *testing.T) {
	http, https := gatewayv1.Listener{Name: "http"}, gatewayv1.Listener{Name: "https"}
	both := gateway("llm", http, https)
	for name, test := range map[string]struct {
		now  *gatewayv1.Gateway
		want bool
	}{
		"deleted":        {nil, true},
		"one is removed": {gateway("llm", https), true},
		"other order":    {gateway("llm", https, http), false},
	} {
		if got := listenerRemoved(both, test.now); got != test.want {
			t.Errorf("%s: %t, want %t", name, got, test.want)
		}
	}
}

func TestPodIsWithdrawnWithItsLabel(t *testing.T) {
	unlabeled := &corev1.Pod{Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}}}
	labeled := unlabeled.DeepCopy()
	labeled.Labels = map[string]string{names.LabelServing: prefilldecode.Serving}
	if !podGone(labeled, unlabeled) || podGone(unlabeled, labeled) || podGone(unlabeled, unlabeled) {
		t.Error("only the loss of the label is urgent")
	}
}

// An annotation does not change the generation of its route.
func TestANewWeightOrFallbackIsTranslated(t *testing.T) {
	for key, want := range map[string]bool{routerules.AnnotationWeight: true, routerules.AnnotationFallback: true, "example.com/note": false} {
		now := &gatewayv1.HTTPRoute{}
		now.Annotations = map[string]string{key: "1"}
		if got := httpRouteChanged(&gatewayv1.HTTPRoute{}, now); got != want {
			t.Errorf("%s counts as a change: %t, want %t", key, got, want)
		}
	}
}
