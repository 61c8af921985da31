package change

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/words"
)

const historyExample = `  # List all revisions and what changed in each
  kubectl gangway history ms/sample

  # Print the template of one revision as a manifest fragment
  kubectl gangway history ms/sample --revision=2`

func newHistory(o *cli.Options) *cobra.Command {
	var number int64
	var output string
	cmd := &cobra.Command{
		Use:   "history ms/NAME",
		Short: "Show the revision history of a model",
		Long: `Show the revision history of a ModelServing. Each revision is a template that Gangway stores so that you can roll back.

The "update" revision matches the spec. The "current" revision runs in the ServingGroups that are not updated yet.
To see every change in each revision, use -o wide.`,
		Example:           historyExample,
		Args:              cli.Arguments(1, "ms/NAME"),
		ValidArgsFunction: o.CompleteNames(cli.ModelServing),
	}
	cmd.Flags().Int64Var(&number, "revision", 0, "Print the template of this revision as YAML, or as JSON with -o json.")
	cli.AddOutputFlag(cmd, &output, "json", "yaml", "name", "wide")
	cli.CompleteFlag(cmd, "revision", completeRevisions(o))
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		one := cmd.Flags().Changed("revision")
		if one && (output == "name" || output == "wide") {
			return fmt.Errorf("--output=%s cannot be used with --revision: use yaml or json", output)
		}
		c, err := o.Client()
		if err != nil {
			return err
		}
		h, err := readHistory(cmd.Context(), o, c, args[0])
		if err != nil {
			return err
		}
		if one {
			return h.printRevision(o, number, output)
		}
		return h.print(cmd.Context(), o, c, output)
	}
	return cmd
}

func (h *history) print(ctx context.Context, o *cli.Options, c client.Client, output string) error {
	if output == "name" {
		for _, r := range h.revisions {
			fmt.Fprintln(o.Out, "controllerrevision.apps/"+r.Name)
		}
		return nil
	}
	pods, err := readPods(ctx, c, h.ms)
	if err != nil {
		return err
	}
	if h.update == nil {
		fmt.Fprintln(o.ErrOut, "note: Gangway has not stored the latest spec as a revision yet")
	}
	revisions := h.describe(pods)
	if output == "json" || output == "yaml" {
		return cli.Encode(o.Out, output, map[string]any{"revisions": revisions})
	}
	printRevisions(o.Out, o.Clock, revisions, output == "wide")
	return nil
}

// printRevision prints the template of the revision with the given number, by default as YAML.
func (h *history) printRevision(o *cli.Options, number int64, output string) error {
	r, err := h.find(number)
	if err != nil {
		return err
	}
	m, err := manifest(r)
	if err != nil {
		return err
	}
	return cli.Encode(o.Out, cmp.Or(output, "yaml"), m)
}

// shownChanges limits how many changes are listed for each revision, unless -o wide is set.
const shownChanges = 3

func printRevisions(out io.Writer, now clock.PassiveClock, revisions []Revision, wide bool) {
	table := cli.Table{cli.Cells("REVISION", "NAME", "AGE", "USE", "GROUPS", "PODS", "CHANGES")}
	for i := range revisions {
		r := &revisions[i]
		var use []string
		if r.Current {
			use = append(use, "current")
		}
		if r.Update {
			use = append(use, "update")
		}
		changes := r.Changes
		if !wide {
			changes = words.Limit(changes, shownChanges, "%d more")
		}
		table.Add(cli.Cells(fmt.Sprint(r.Number), r.Name, duration.HumanDuration(now.Since(r.Created.Time)),
			strings.Join(use, ","), fmt.Sprint(r.ServingGroups), fmt.Sprint(r.Pods), strings.Join(changes, "; "))...)
	}
	table.Write(out, 0)
}

// completeRevisions returns a shell completion function that offers the revision numbers of the ModelServing named by
// the first argument.
func completeRevisions(o *cli.Options) cobra.CompletionFunc {
	return completeFromModel(o, func(ctx context.Context, c client.Client, ms *workloadv1alpha1.ModelServing) ([]string, error) {
		h, err := readRevisions(ctx, c, ms, kubectlFor(o))
		if err != nil {
			return nil, err
		}
		var all []string
		for _, r := range h.describe(nil) {
			all = append(all, cobra.CompletionWithDesc(fmt.Sprint(r.Number), strings.Join(r.Changes, "; ")))
		}
		return all, nil
	})
}
