package change

import (
	"context"
	"strconv"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/plan/names"
)

// completeFromModel returns a shell completion function that reads the ModelServing named by the command's first
// argument, and offers the values that list returns for it.
func completeFromModel(o *cli.Options, list func(context.Context, client.Client, *workloadv1alpha1.ModelServing) ([]string, error)) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
		if len(args) == 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return o.Complete(cmd, func(ctx context.Context, c client.Client, _ string) ([]string, error) {
			ms, err := o.GetModelServing(ctx, c, args[0])
			if err != nil {
				return nil, err
			}
			return list(ctx, c, ms)
		})
	}
}

func completeRoles(o *cli.Options) cobra.CompletionFunc {
	return completeFromModel(o, func(_ context.Context, _ client.Client, ms *workloadv1alpha1.ModelServing) ([]string, error) {
		var all []string
		for i := range ms.Spec.Template.Roles {
			all = append(all, ms.Spec.Template.Roles[i].Name)
		}
		return all, nil
	})
}

// completeGroups returns a shell completion function for ServingGroup ordinals. It reads the ordinals from the Pods,
// because a replacement ServingGroup gets a new ordinal.
func completeGroups(o *cli.Options) cobra.CompletionFunc {
	return completeFromModel(o, func(ctx context.Context, c client.Client, ms *workloadv1alpha1.ModelServing) ([]string, error) {
		pods, err := readPods(ctx, c, ms)
		if err != nil {
			return nil, err
		}
		ordinals := sets.New[int]()
		for i := range pods {
			if ordinal, ok := names.GroupOrdinal(ms.Name, pods[i].Labels[names.LabelGroup]); ok {
				ordinals.Insert(ordinal)
			}
		}
		var all []string
		for _, ordinal := range sets.List(ordinals) {
			all = append(all, strconv.Itoa(ordinal))
		}
		return all, nil
	})
}
