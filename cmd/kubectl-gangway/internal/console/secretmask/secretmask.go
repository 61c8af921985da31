// Package secretmask hides a model's keys and tokens on the console's pages, which users often show to other people. It
// uses the same rules as the support bundle of kubectl gangway debug.
package secretmask

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/bundle/redact"
	"github.com/gangway-serving/gangway/internal/engine"
)

// Filter masks secrets in text and command lines. It is not safe for concurrent use.
type Filter struct{ *redact.Redactor }

// Of returns a Filter that has learned the secrets in a Pod's environment variables and arguments, so that it can also
// mask them in any other text.
func Of(pod *corev1.PodSpec) Filter {
	f := Filter{redact.New()}
	for _, c := range slices.Concat(pod.InitContainers, pod.Containers) {
		for _, v := range c.Env {
			f.Object(&unstructured.Unstructured{Object: map[string]any{"name": v.Name, "value": v.Value}})
		}
		f.Words(slices.Concat(c.Command, c.Args))
	}
	f.Words(engine.Read(pod).Arguments().Words) // These words have variables expanded, and include the flags inside a shell script.
	return f
}

// Words returns a copy of a command line with its secrets masked.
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
