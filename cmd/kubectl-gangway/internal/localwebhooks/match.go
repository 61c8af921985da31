package localwebhooks

import (
	"fmt"
	"slices"
	"sync"

	"github.com/google/cel-go/cel"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/gangway-serving/gangway/config"
)

// defaultNamespace is where Gangway is usually installed. The webhooks skip that namespace.
const defaultNamespace = "gangway-system"

// hook is one webhook from a mutating or validating webhook configuration, with its namespace selector and match
// conditions compiled.
type hook struct {
	admissionregistrationv1.MutatingWebhook
	isMutating bool
	namespaces labels.Selector
	conditions []cel.Program
}

var installedWebhooks = sync.OnceValues(func() (hooks []hook, _ error) {
	configurations, err := config.WebhookConfigurations(defaultNamespace)
	if err != nil {
		return nil, err
	}
	env, err := cel.NewEnv(cel.Variable("object", cel.DynType), cel.Variable("oldObject", cel.DynType), cel.Variable("request", cel.DynType))
	if err != nil {
		return nil, err
	}
	for _, configuration := range configurations {
		for _, w := range config.Webhooks(configuration) {
			h := hook{MutatingWebhook: w}
			_, h.isMutating = configuration.(*admissionregistrationv1.MutatingWebhookConfiguration)
			if err := h.compile(env); err != nil {
				return nil, fmt.Errorf("read the configuration of the webhook %s: %w", w.Name, err)
			}
			hooks = append(hooks, h)
		}
	}
	return hooks, nil
})

func (h *hook) compile(env *cel.Env) (err error) {
	for _, condition := range h.MatchConditions {
		ast, issues := env.Compile(condition.Expression)
		if issues.Err() != nil {
			return issues.Err()
		}
		program, err := env.Program(ast)
		if err != nil {
			return err
		}
		h.conditions = append(h.conditions, program)
	}
	h.namespaces, err = metav1.LabelSelectorAsSelector(h.NamespaceSelector)
	return err
}

// matches reports whether the API server would call the webhook for the request.
func (h *hook) matches(r Request) bool {
	resource, _ := meta.UnsafeGuessKindToResource(r.Object.GroupVersionKind()) // The guess is right for all of Gangway's kinds.
	hasRule := slices.ContainsFunc(h.Rules, func(rule admissionregistrationv1.RuleWithOperations) bool {
		return slices.Contains(rule.APIGroups, resource.Group) && slices.Contains(rule.Resources, resource.Resource) &&
			slices.Contains(rule.Operations, admissionregistrationv1.OperationType(r.operation()))
	})
	if !hasRule || !h.namespaces.Matches(labels.Set{corev1.LabelMetadataName: r.Object.GetNamespace()}) {
		return false
	}
	// The request variable can be empty, because Gangway's match conditions read it only for Pods, HTTPRoutes and the
	// scale subresource.
	variables := map[string]any{"object": r.Object.Object, "oldObject": nil, "request": map[string]any{}}
	if r.Old != nil {
		variables["oldObject"] = r.Old.Object
	}
	// Evaluating a condition fails only for a malformed object, which schema validation rejects later.
	return !slices.ContainsFunc(h.conditions, func(condition cel.Program) bool {
		result, _, err := condition.Eval(variables)
		return err != nil || result.Value() != true
	})
}
