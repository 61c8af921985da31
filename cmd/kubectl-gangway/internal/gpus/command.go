// Package gpus implements kubectl gangway gpus, which shows the free GPUs of a cluster and the workloads that use or
// wait for GPUs. Package allocation does the counting.
package gpus

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/allocation"
)

const example = `  # Show free, allocated, and requested GPUs
  kubectl gangway gpus

  # Show the details for each node
  kubectl gangway gpus -o wide`

// NewCommand returns the gpus command.
func NewCommand(o *cli.Options) *cobra.Command {
	var output string
	cmd := &cobra.Command{
		Use:   "gpus",
		Short: "Show free GPUs and the workloads that are using or waiting for GPUs",
		Long: `For each GPU type in the cluster, show how many GPUs are free and how many of those a single Pod can use. The output also
lists the workloads that hold GPUs, the models that are idle, and the workloads that are waiting for GPUs. Pods that
Gangway does not manage are included.

If you do not have permission to list Pods in all namespaces, the command counts only the Pods in your namespace and cannot
show how many GPUs are free.`,
		Example:           example,
		Args:              cli.Arguments(0),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := o.Client()
			if err != nil {
				return err
			}
			namespace, err := o.Namespace()
			if err != nil {
				return err
			}
			counted, err := Read(cmd.Context(), c, namespace)
			if err != nil {
				return err
			}
			return write(o, output, counted)
		},
	}
	cli.AddOutputFlag(cmd, &output, "json", "yaml", "wide")
	return cmd
}

func write(o *cli.Options, output string, c allocation.Report) error {
	for _, gap := range c.Gaps {
		fmt.Fprintln(o.ErrOut, "note:", gap)
	}
	if output == "json" || output == "yaml" {
		return cli.Encode(o.Out, output, c)
	}
	p := printer{style: o.Style(), now: o.Clock.Now(), isWide: output == "wide"}
	p.report(c)
	_, err := p.WriteTo(o.Out)
	return err
}
