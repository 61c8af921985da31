package aliaspolicydiff

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

// pathsOf reconstructs the gatewayRef.paths from which a model's HTTPRoute was generated.
func pathsOf(r *gatewayv1.HTTPRoute) []string {
	if r.Annotations[routerules.AnnotationOperatorPaths] == routerules.Open {
		return []string{routerules.AllPaths}
	}
	paths := sets.New[string]()
	for _, rule := range r.Spec.Rules {
		for _, match := range rule.Matches {
			if match.Path != nil && match.Path.Value != nil {
				paths.Insert(*match.Path.Value)
			}
		}
	}
	return sets.List(paths.Delete("/")) // Without the annotation, a match on "/" means that the gatewayRef does not list any paths.
}

func (p pair) checkPaths() string {
	extra := p.open.pathsBeyond(p.strict)
	if extra == "" {
		return ""
	}
	fix := fmt.Sprintf("set gatewayRef.paths of %q to [%s]", p.open.id.Name, strings.Join(p.strict.paths, ", "))
	if len(p.strict.paths) == 0 {
		fix = fmt.Sprintf("remove gatewayRef.paths from %q", p.open.id.Name)
	}
	return fmt.Sprintf("%s serves %s that %s blocks: %s", p.open, extra, p.strict, fix)
}

// pathsBeyond describes the paths that m serves and other blocks, for a message. It returns "" if there are none.
func (m *Model) pathsBeyond(other *Model) string {
	switch {
	case slices.Contains(other.paths, routerules.AllPaths):
		return ""
	case slices.Contains(m.paths, routerules.AllPaths):
		return "operator paths"
	case len(m.paths) == 0 && len(other.paths) > 0:
		return "paths"
	}
	for _, path := range m.paths {
		if !other.serves(path) {
			return "paths at " + path
		}
	}
	return ""
}

// serves reports whether a model's route forwards a path. An operator path (an endpoint that controls or inspects the
// engine, such as /sleep) is forwarded only if an entry in gatewayRef.paths names it.
func (m *Model) serves(path string) bool {
	operatorPath := inference.OperatorPath("", path)
	if len(m.paths) == 0 {
		return operatorPath == ""
	}
	return slices.ContainsFunc(m.paths, func(prefix string) bool {
		isBelow := strings.HasPrefix(path+"/", strings.TrimSuffix(prefix, "/")+"/")
		return isBelow && (operatorPath == "" || operatorPath == inference.OperatorPath("", prefix))
	})
}
