package change

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/shell"
	"github.com/gangway-serving/gangway/internal/kube/scalingadapters"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/rolescaling"
)

func newScale(o *cli.Options) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "scale",
		Short: "Scale a role of a model",
		Long: `To scale one role of a ModelServing, use the role subcommand.

To change the number of ServingGroups, use kubectl scale ms/NAME --replicas=N.`,
		Example: `  kubectl gangway scale role ms/sample decode --replicas=6`,
		Args:    cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return fmt.Errorf("to scale a role, use %s role ms/NAME ROLE --replicas=N; to change the number of ServingGroups, use kubectl scale ms/NAME --replicas=N",
				cmd.CommandPath())
		},
	}
	cmd.FParseErrWhitelist.UnknownFlags = true // Accept --replicas here, so that the user gets the error that names the right command.
	cmd.AddCommand(newScaleRole(o))
	return cmd
}

func newScaleRole(o *cli.Options) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "role ms/NAME ROLE --replicas=N",
		Short: "Set the number of replicas of a role in each ServingGroup",
		Long: `Set the number of replicas of a role in each ServingGroup of a ModelServing. The Pods of other role replicas keep running.
Rollout limits do not apply to scaling.`,
		Example: `  kubectl gangway scale role ms/sample decode --replicas=6

  # Scale only if the role currently has 4 replicas
  kubectl gangway scale role ms/sample decode --current-replicas=4 --replicas=6`,
		Args: cli.Arguments(2, "ms/NAME", "ROLE"),
	}
	var replicas, current int32
	w := newWriter(o, cmd)
	cmd.Flags().Int32Var(&replicas, "replicas", 0, "The new number of replicas. Required.")
	cmd.Flags().Int32Var(&current, "current-replicas", 0, "Scale only if the role currently has this number of replicas.")
	cmd.ValidArgsFunction = func(cmd *cobra.Command, args []string, toComplete string) ([]string, cobra.ShellCompDirective) {
		if len(args) == 1 {
			return completeRoles(o)(cmd, args, toComplete)
		}
		return o.CompleteNames(cli.ModelServing)(cmd, args, toComplete)
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case !cmd.Flags().Changed("replicas"):
			return errors.New("--replicas is missing: add the new number of replicas")
		case replicas < 0:
			return fmt.Errorf("--replicas=%d is invalid: use 0 or higher", replicas)
		}
		expected := new(current)
		if !cmd.Flags().Changed("current-replicas") {
			expected = nil
		}
		return w.changeModelServing(cmd.Context(), args[0], func(ms *workloadv1alpha1.ModelServing, obj *unstructured.Unstructured) (outcome, error) {
			if err := checkNoAdapter(cmd.Context(), o, ms, args[1]); err != nil {
				return outcome{}, err
			}
			return scaleRole(ms, obj, args[1], replicas, expected)
		})
	}
	return cmd
}

// checkNoAdapter returns an error if a RoleScalingAdapter scales the role, because changing the role's replicas in the
// spec would then have no effect.
func checkNoAdapter(ctx context.Context, o *cli.Options, ms *workloadv1alpha1.ModelServing, role string) error {
	c, err := o.Client()
	if err != nil {
		return err
	}
	all, err := scalingadapters.Of(ctx, c, client.ObjectKeyFromObject(ms))
	if err != nil && !apierrors.IsForbidden(err) { // A user who cannot list adapters still gets the webhook's warning.
		return err
	}
	for _, d := range rolescaling.Compute(ms, all) {
		if d.Adapter.Spec.Role == role {
			return fmt.Errorf("RoleScalingAdapter %q scales role %q, so nothing was changed: use %s, or delete the adapter",
				d.Adapter.Name, role, shell.Kubectl(o, ms.Namespace, "scale", "rsa/"+d.Adapter.Name))
		}
	}
	return nil
}

// scaleRole sets the number of replicas of the named role in obj. If expected is not nil, it fails unless the role
// currently has that many replicas.
func scaleRole(ms *workloadv1alpha1.ModelServing, obj *unstructured.Unstructured, name string, replicas int32, expected *int32) (outcome, error) {
	if err := checkRole(ms, name); err != nil {
		return outcome{}, err
	}
	roles, err := rolesOf(obj)
	if err != nil {
		return outcome{}, err
	}
	for i := range ms.Spec.Template.Roles {
		role := &ms.Spec.Template.Roles[i]
		if role.Name != name {
			continue
		}
		before := ptr.Deref(role.Replicas, 1)
		switch {
		case expected != nil && *expected != before:
			return outcome{}, fmt.Errorf("role %q has %s instead of %d: nothing was changed", name, words.Count(int(before), "replica"), *expected)
		case before == replicas:
			return outcome{done: fmt.Sprintf("already has %s of role %s", words.Count(int(replicas), "replica"), name)}, nil
		}
		roles[i]["replicas"] = int64(replicas)
		return outcome{"scaled", fmt.Sprintf("role %s has %d instead of %s in each ServingGroup", name, replicas, words.Count(int(before), "replica")), overwritten}, nil
	}
	return outcome{}, nil
}

// checkRole returns an error if the ModelServing has no role with the given name. The error suggests the existing
// roles.
func checkRole(ms *workloadv1alpha1.ModelServing, name string) error {
	var all []string
	for i := range ms.Spec.Template.Roles {
		if all = append(all, ms.Spec.Template.Roles[i].Name); ms.Spec.Template.Roles[i].Name == name {
			return nil
		}
	}
	return fmt.Errorf("ModelServing %q has no role %q; %s", ms.Name, name, cli.Suggest(name, all))
}
