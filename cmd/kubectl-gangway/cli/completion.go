package cli

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// CompletionProgram is the executable name under which kubectl runs the plugin to get shell completions.
const CompletionProgram = "kubectl_complete-gangway"

// completionTimeout limits how long shell completion waits for the API server.
const completionTimeout = 5 * time.Second

// CompletionArguments turns the arguments of a completion request from kubectl into a call of cobra's hidden completion
// command.
func CompletionArguments(args []string) []string {
	return append([]string{cobra.ShellCompRequestCmd}, args...)
}

// CompleteNames returns a shell completion function for a command whose first argument names an object of one of the
// accepted kinds.
func (o *Options) CompleteNames(accepted ...Kind) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, toComplete string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return o.Complete(cmd, func(ctx context.Context, c client.Client, namespace string) ([]string, error) {
			return completeArgument(ctx, c, namespace, toComplete, accepted)
		})
	}
}

// Complete returns the shell completion choices that list reads from the cluster. It returns no choices if the cluster
// cannot be reached or list fails.
func (o *Options) Complete(cmd *cobra.Command, list func(ctx context.Context, c client.Client, namespace string) ([]string, error)) ([]string, cobra.ShellCompDirective) {
	ctx, cancel := context.WithTimeout(cmd.Context(), completionTimeout)
	defer cancel()
	c, err := o.Client()
	if err != nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	namespace, err := o.Namespace()
	if err != nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	choices, err := list(ctx, c, namespace)
	if err != nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return choices, cobra.ShellCompDirectiveNoFileComp
}

// completeArgument returns the object arguments that start with toComplete. They have the form ms/NAME, or just NAME
// for the first accepted kind.
func completeArgument(ctx context.Context, c client.Client, namespace, toComplete string, accepted []Kind) ([]string, error) {
	var choices []string
	for i, kind := range accepted {
		prefixes := []string{kind.Argument("")}
		if resource, _, found := strings.Cut(toComplete, "/"); found {
			if !slices.Contains(kind.aliases, strings.ToLower(resource)) {
				continue
			}
			prefixes = []string{resource + "/"}
		} else if i == 0 && toComplete != "" {
			prefixes = append(prefixes, "")
		}
		found, err := listNames(ctx, c, kind, namespace)
		if err != nil && len(accepted) == 1 {
			return nil, err
		}
		for _, prefix := range prefixes {
			for _, name := range found {
				if strings.HasPrefix(prefix+name, toComplete) {
					choices = append(choices, prefix+name)
				}
			}
		}
	}
	return choices, nil
}

// listNames returns the names of the objects of a kind in a namespace. It reads only their metadata.
func listNames(ctx context.Context, c client.Client, kind Kind, namespace string) ([]string, error) {
	gvk, err := c.GroupVersionKindFor(kind.list())
	if err != nil {
		return nil, err
	}
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(gvk)
	if err := c.List(ctx, list, client.InNamespace(namespace)); err != nil {
		return nil, err
	}
	all := make([]string, 0, len(list.Items))
	for i := range list.Items {
		all = append(all, list.Items[i].Name)
	}
	return all, nil
}

// completeFlags registers shell completion for kubectl's --namespace, --context, --cluster and --user flags.
func (o *Options) completeFlags(cmd *cobra.Command) {
	CompleteFlag(cmd, "namespace", func(cmd *cobra.Command, _ []string, toComplete string) ([]string, cobra.ShellCompDirective) {
		return o.Complete(cmd, func(ctx context.Context, c client.Client, _ string) ([]string, error) {
			list := &metav1.PartialObjectMetadataList{}
			list.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("NamespaceList"))
			err := c.List(ctx, list)
			var choices []string
			for i := range list.Items {
				choices = append(choices, list.Items[i].Name)
			}
			return withPrefix(choices, toComplete), err
		})
	})
	fromKubeconfig := func(keys func(api.Config) []string) cobra.CompletionFunc {
		return func(_ *cobra.Command, _ []string, toComplete string) ([]string, cobra.ShellCompDirective) {
			config, err := o.Config.ToRawKubeConfigLoader().RawConfig()
			if err != nil {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return withPrefix(keys(config), toComplete), cobra.ShellCompDirectiveNoFileComp
		}
	}
	CompleteFlag(cmd, "context", fromKubeconfig(func(c api.Config) []string { return sortedKeys(c.Contexts) }))
	CompleteFlag(cmd, "cluster", fromKubeconfig(func(c api.Config) []string { return sortedKeys(c.Clusters) }))
	CompleteFlag(cmd, "user", fromKubeconfig(func(c api.Config) []string { return sortedKeys(c.AuthInfos) }))
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

func withPrefix(choices []string, prefix string) []string {
	return slices.DeleteFunc(choices, func(choice string) bool { return !strings.HasPrefix(choice, prefix) })
}
