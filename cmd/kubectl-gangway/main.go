// Command kubectl-gangway is a plugin of kubectl for the models that Gangway runs.
package main

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/bundle"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/change"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gateway"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/key"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/preview"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/status"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/why"
	"github.com/gangway-serving/gangway/internal/command"
)

const long = `Deploy, inspect, troubleshoot, and update the models that Gangway serves on Kubernetes.

Refer to objects as you do in kubectl: ms/NAME is a ModelServing, and vllm/NAME is a VLLMService. The standard kubectl
connection flags also work. To list them, run kubectl options.`

func main() {
	// The commands print what users need to know. The log of the client libraries would add lines to it.
	klog.SetLogger(logr.Discard())
	ctrl.SetLogger(logr.Discard())
	args := os.Args[1:]
	if strings.HasPrefix(filepath.Base(os.Args[0]), cli.CompletionProgram) {
		args = cli.CompletionArguments(args)
	}
	streams := genericiooptions.IOStreams{In: os.Stdin, Out: os.Stdout, ErrOut: os.Stderr}
	os.Exit(cli.Execute(ctrl.SetupSignalHandler(), newCommand(cli.NewOptions(streams)), args, os.Stderr))
}

// newCommand returns kubectl gangway with all of its subcommands.
func newCommand(o *cli.Options) *cobra.Command {
	cmd := &cobra.Command{
		Use:           "kubectl gangway",
		Short:         "Deploy and manage LLM inference with Gangway",
		Long:          long,
		Version:       command.BuildVersion().String(),
		SilenceErrors: true,
		SilenceUsage:  true,
		Annotations:   map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl gangway"},
		// kubectl completes the arguments of its plugins. A script of the plugin would replace kubectl's own.
		CompletionOptions: cobra.CompletionOptions{DisableDefaultCmd: true},
	}
	cmd.SetOut(o.Out)
	cmd.SetErr(o.ErrOut)
	o.AddFlags(cmd)
	cmd.AddCommand(
		serve.NewCommand(o),
		status.NewCommand(o),
		why.NewCommand(o),
		gpus.NewCommand(o),
		console.NewCommand(o),
		preview.NewCommand(o),
		bundle.NewCommand(o),
		gateway.NewCommand(o),
		gateway.NewTop(o),
		key.NewCommand(o),
		gateway.NewUsage(o),
	)
	cmd.AddCommand(change.NewCommands(o)...)
	return cmd
}
