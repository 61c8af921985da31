// Command gangway runs the admission webhooks and the controllers of Gangway.
package main

import (
	"context"
	"os"

	"github.com/spf13/cobra"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/gangway-serving/gangway/internal/command"
)

const long = `Gangway serves large language models on Kubernetes.

One process runs admission webhooks and controllers. The webhooks validate ModelServings and VLLMServices,
and add the Pods of a ServingGroup to its gang. The controllers create Pods, Services, PodGroups and
HTTPRoutes. Run two or more replicas: all of them serve the webhooks, and the leader runs the controllers.`

func main() {
	ctx := ctrl.SetupSignalHandler() // a second signal terminates the process immediately
	os.Exit(command.Execute(ctx, newCommand(runManager), os.Args[1:], os.Stdout, os.Stderr))
}

// newCommand returns the gangway command. It calls run with valid options.
func newCommand(run func(context.Context, options) error) *cobra.Command {
	o := defaultOptions()
	return command.New(command.Program{
		Name:  "gangway",
		Short: "Serve large language models on Kubernetes",
		Long:  long,
		Flags: o.flags(),
		Run: func(ctx context.Context) error {
			o.complete()
			if errs := o.validate(); len(errs) > 0 {
				return command.UsageError{Err: errs.ToAggregate()}
			}
			return run(ctx, o)
		},
	})
}
