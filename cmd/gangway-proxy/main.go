// Command gangway-proxy is the data plane of Gangway's own Gateways. It does not access the Kubernetes API.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"
	_ "golang.org/x/crypto/x509roots/fallback" // The image has no CA certificates.

	"github.com/gangway-serving/gangway/internal/command"
)

const long = `A proxy in the data plane of one Gateway.

It receives its configuration from gangway-gateway over xDS and forwards HTTP requests to model servers.
While the control plane is unavailable, the proxy keeps using its last configuration.`

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, syscall.SIGINT)
	context.AfterFunc(ctx, stop) // A second signal terminates the process immediately.
	os.Exit(command.Execute(ctx, newCommand(runProxy), os.Args[1:], os.Stdout, os.Stderr))
}

// newCommand returns the gangway-proxy command. It calls run with valid options.
func newCommand(run func(context.Context, options) error) *cobra.Command {
	o := defaultOptions()
	return command.New(command.Program{
		Name:  "gangway-proxy",
		Short: "Run a proxy of a Gateway's data plane",
		Long:  long,
		Flags: o.flags(),
		Run: func(ctx context.Context) error {
			if errs := o.validate(); len(errs) > 0 {
				return command.UsageError{Err: errs.ToAggregate()}
			}
			return run(ctx, o)
		},
	})
}
