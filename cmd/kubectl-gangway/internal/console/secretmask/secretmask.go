// Package secretmask keeps the keys and tokens of a model off the page, which is often shown to others. It has the rules of kubectl
// gangway bundle.
package secretmask

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/bundle/redact"
	"github.com/gangway-serving/gangway/internal/engine"
)

// Filter removes secrets. It is not safe for concurrent use.
type Filter struct{ *redact.Redactor }

// Of returns a Filter that knows the secrets in the variables and arguments of a Pod, and so finds them in any other text.
func Of(pod *corev1.PodSpec) Filter {
	f := Filter{redact.New()}
	for _, c := range slices.Concat(pod.InitContainers, pod.Containers) {
		for _, v := range c.Env {
			f.Object(&unstructured.Unstructured{Object: map[string]any{"name": v.Name, "value": v.Value}})
		}
		f.Words(slices.Concat(c.Command, c.Args))
	}
	f.Words(engine.Read(pod).Arguments().Words) // These have the values of variables, and the flags in a script.
	return f
}

// Words returns a command line without its secrets.
func (f Filter) Words(words []string) []string {
	list := make([]any, len(words))
	for i, word := range words {
		list[i] = word
	}
	f.Object(&unstructured.Unstructured{Object: map[string]any{"args": list}})
	cleaned := make([]string, len(words))
	for i, word := range list {
		cleaned[i] = f.Text(word.(string))
	}
	return cleaned
}
