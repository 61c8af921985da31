// Package cli provides what all kubectl gangway commands share: flags, Kubernetes clients, argument parsing, shell
// completion, error messages, tables and colors.
package cli

import (
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/cli-runtime/pkg/printers"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/internal/command"
)

// Options holds what every command needs: the I/O streams, the cluster connection flags and a clock.
type Options struct {
	genericiooptions.IOStreams
	// Config holds kubectl's standard connection flags, such as --context and --namespace.
	Config *genericclioptions.ConfigFlags
	Clock  clock.PassiveClock
}

// dialer connects to the API server with a short timeout. The default of 30 seconds is too long for an interactive
// command.
var dialer = &net.Dialer{Timeout: 5 * time.Second, KeepAlive: 30 * time.Second}

// NewOptions returns options that read the user's kubeconfig.
func NewOptions(streams genericiooptions.IOStreams) *Options {
	warnings := rest.NewWarningWriter(streams.ErrOut, rest.WarningWriterOptions{Deduplicate: true, Color: printers.AllowsColorOutput(streams.ErrOut)})
	config := genericclioptions.NewConfigFlags(true).WithWrapConfigFn(func(cfg *rest.Config) *rest.Config {
		cfg.UserAgent = "kubectl-gangway/" + command.BuildVersion().Module
		cfg.QPS = -1 // No client-side rate limit, because API Priority and Fairness applies.
		cfg.WarningHandler = warnings
		cfg.Dial = dialer.DialContext
		return cfg
	}).WithWarningPrinter(streams)
	return &Options{IOStreams: streams, Config: config, Clock: clock.RealClock{}}
}

// shownFlags lists the kubectl connection flags that appear in each command's help. The other connection flags are
// hidden there. The command "kubectl options" prints the full list.
var shownFlags = []string{"namespace", "context", "kubeconfig"}

// AddFlags adds kubectl's standard connection flags to cmd and its subcommands.
func (o *Options) AddFlags(cmd *cobra.Command) {
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	o.Config.AddFlags(flags)
	flags.VisitAll(func(f *pflag.Flag) { f.Hidden = !slices.Contains(shownFlags, f.Name) })
	cmd.PersistentFlags().AddFlagSet(flags)
	o.completeFlags(cmd)
}

// Client returns a Kubernetes client for all types that Gangway reads or writes. Creating the client does not contact
// the API server.
func (o *Options) Client() (client.WithWatch, error) {
	cfg, err := o.Config.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig: %w", err)
	}
	mapper, err := o.Config.ToRESTMapper()
	if err != nil {
		return nil, fmt.Errorf("read the APIs of the cluster: %w", err)
	}
	scheme, err := gather.NewScheme()
	if err != nil {
		return nil, err
	}
	return client.NewWithWatch(cfg, client.Options{Scheme: scheme, Mapper: mapper})
}

// Namespace returns the value of --namespace or, if that flag is not set, the namespace of the kubeconfig context.
func (o *Options) Namespace() (string, error) {
	namespace, _, err := o.Config.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return "", fmt.Errorf("read the kubeconfig: %w", err)
	}
	return namespace, nil
}
