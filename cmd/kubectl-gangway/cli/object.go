package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// Kind is a Kubernetes kind whose objects the commands accept as an argument.
type Kind struct {
	// Name is the kind's name as it appears in messages, such as ModelServing.
	Name string
	// aliases are the resource names that select the kind in an argument, such as ms. The first alias is used in
	// output.
	aliases []string
	object  func() client.Object
	list    func() client.ObjectList
}

// ModelServing and VLLMService are the kinds that the commands accept.
var (
	ModelServing = Kind{
		Name: workloadv1alpha1.ModelServingKind, aliases: []string{"ms", "modelserving", "modelservings"},
		object: func() client.Object { return &workloadv1alpha1.ModelServing{} },
		list:   func() client.ObjectList { return &workloadv1alpha1.ModelServingList{} },
	}
	VLLMService = Kind{
		Name: aiinfrav1alpha1.VLLMServiceKind, aliases: []string{"vllm", "vllmservice", "vllmservices"},
		object: func() client.Object { return &aiinfrav1alpha1.VLLMService{} },
		list:   func() client.ObjectList { return &aiinfrav1alpha1.VLLMServiceList{} },
	}
)

// Argument returns the command-line argument that refers to the named object, such as ms/sample.
func (k Kind) Argument(name string) string { return k.aliases[0] + "/" + name }

// Parse returns the kind and the object name in a command-line argument such as ms/NAME or vllm/NAME. A bare NAME
// refers to the first accepted kind.
func Parse(argument string, accepted ...Kind) (Kind, string, error) {
	resource, name, found := strings.Cut(argument, "/")
	if !found {
		resource, name = accepted[0].aliases[0], argument
	}
	resource, _, _ = strings.Cut(strings.ToLower(resource), ".") // Drop the API group, as in modelservings.workload.serving.volcano.sh.
	for _, k := range accepted {
		if slices.Contains(k.aliases, resource) && name != "" && !strings.Contains(name, "/") {
			return k, name, nil
		}
	}
	want := make([]string, len(accepted))
	for i, k := range accepted {
		want[i] = k.Argument("NAME")
	}
	return Kind{}, "", fmt.Errorf("%q is not a valid object name for this command: use %s", argument, strings.Join(want, " or "))
}

// Get reads the object named by a command-line argument, in the namespace that --namespace or the kubeconfig selects.
// See Parse for the argument's format.
func (o *Options) Get(ctx context.Context, c client.Client, argument string, accepted ...Kind) (client.Object, error) {
	kind, name, err := Parse(argument, accepted...)
	if err != nil {
		return nil, err
	}
	namespace, err := o.Namespace()
	if err != nil {
		return nil, err
	}
	obj := kind.object()
	err = c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, obj)
	if apierrors.IsNotFound(err) && !isMissingAPI(err) {
		return nil, notFoundError{notFound(ctx, c, kind, namespace, name)}
	}
	if err != nil {
		return nil, fmt.Errorf("get %s %q in namespace %q: %w", kind.Name, name, namespace, err)
	}
	return obj, nil
}

// GetModelServing reads the ModelServing named by a command-line argument. It rejects arguments that name another kind.
func (o *Options) GetModelServing(ctx context.Context, c client.Client, argument string) (*workloadv1alpha1.ModelServing, error) {
	obj, err := o.Get(ctx, c, argument, ModelServing)
	if err != nil {
		return nil, err
	}
	return obj.(*workloadv1alpha1.ModelServing), nil
}

// notFoundError is the error that Get returns for an object that does not exist.
type notFoundError struct{ error }

// IsNotFound reports whether err is the error that Options.Get returns for an object that does not exist.
func IsNotFound(err error) bool {
	var target notFoundError
	return errors.As(err, &target)
}

// notFound returns the error for a missing object. If it can, it points to the object that the user probably meant: an
// object with the same name in another namespace, or with a similar name in this namespace.
func notFound(ctx context.Context, c client.Client, kind Kind, namespace, name string) error {
	message := fmt.Sprintf("there is no %s %q in namespace %q", kind.Name, name, namespace)
	list := kind.list()
	// If the user cannot list objects across all namespaces, the suggestions come from the given namespace only.
	if err := c.List(ctx, list); err != nil {
		if err := c.List(ctx, list, client.InNamespace(namespace)); err != nil {
			return errors.New(message)
		}
	}
	var here, elsewhere []string
	_ = meta.EachListItem(list, func(item runtime.Object) error {
		obj := item.(client.Object)
		switch {
		case obj.GetNamespace() == namespace:
			here = append(here, obj.GetName())
		case obj.GetName() == name:
			elsewhere = append(elsewhere, obj.GetNamespace())
		}
		return nil
	})
	switch {
	case len(elsewhere) > 0:
		return fmt.Errorf("%s; there is one in namespace %q: add --namespace=%s", message, elsewhere[0], elsewhere[0])
	case len(here) > 0:
		return fmt.Errorf("%s; %s", message, Suggest(name, here))
	default:
		return fmt.Errorf("%s, which has no %ss", message, kind.Name)
	}
}
