// Package bundle implements kubectl gangway debug, which writes a support bundle: a single archive with the objects,
// Events and logs that are needed to analyze a problem.
package bundle

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/client-go/kubernetes"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/status"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/why"
	"github.com/gangway-serving/gangway/internal/words"
)

const example = `  # Collect data about a model and the Gangway installation
  kubectl gangway debug ms/sample

  # Collect data about the installation only
  kubectl gangway debug`

// reports lists the commands whose output is included in the bundle, each with the name of its file.
var reports = []struct {
	name    string
	command func(*cli.Options) *cobra.Command
}{
	{"status.txt", status.NewCommand},
	{"why.txt", why.NewCommand},
}

// NewCommand returns the kubectl gangway debug command.
func NewCommand(o *cli.Options) *cobra.Command {
	file := ""
	cmd := &cobra.Command{
		Use:   "debug [ms/NAME | vllm/NAME]",
		Short: "Collect objects, Events, and logs in a support bundle, with secrets redacted",
		Long: `Write a support bundle (a .tar.gz file) for troubleshooting. The bundle contains a model's objects and Events, logs from
its Pods and from Gangway, and the versions of the installed components.

The command does not read Secrets. It also redacts the values of environment variables, arguments, and annotations with
names such as TOKEN, PASSWORD, or KEY. If you are missing a permission, the command continues, and the bundle lists what
could not be collected.`,
		Example:           example,
		Args:              cli.Arguments(0, "ms/NAME"),
		ValidArgsFunction: o.CompleteNames(cli.ModelServing, cli.VLLMService),
		RunE:              func(cmd *cobra.Command, args []string) error { return run(cmd.Context(), o, file, args) },
	}
	cmd.Flags().StringVarP(&file, "file", "f", "", "Name of the file to create. Default: gangway-debug-NAME.tar.gz in the working directory.")
	return cmd
}

func run(ctx context.Context, o *cli.Options, file string, args []string) error {
	c, err := o.Client()
	if err != nil {
		return err
	}
	cfg, err := o.Config.ToRESTConfig()
	if err != nil {
		return fmt.Errorf("read the kubeconfig: %w", err)
	}
	logs, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		return err
	}
	b := newBundle(c, logs, o.Clock)
	name := "gangway-debug"
	if len(args) > 0 {
		obj, err := o.Get(ctx, c, args[0], cli.ModelServing, cli.VLLMService)
		if err != nil {
			return err
		}
		name += "-" + obj.GetName()
		b.collectModel(ctx, obj)
		b.runReports(ctx, o, args)
	}
	b.collectInstallation(ctx)
	if ctx.Err() != nil {
		return ctx.Err()
	}

	out, err := create(file, name)
	if err != nil {
		return err
	}
	size, err := b.writeTo(ctx, out, name)
	if err = errors.Join(err, out.Close()); err != nil {
		return errors.Join(fmt.Errorf("write %s: %w", out.Name(), err), os.Remove(out.Name()))
	}
	b.summarize(o.Out, out.Name(), size)
	return nil
}

// create creates the output file. If file is empty, it uses name.tar.gz, with a number added if that name is taken. It
// never overwrites a file, because comparing two bundles of the same model shows what has changed.
func create(file, name string) (*os.File, error) {
	const mode = os.O_CREATE | os.O_EXCL | os.O_WRONLY
	if file != "" {
		out, err := os.OpenFile(file, mode, 0o600)
		if errors.Is(err, fs.ErrExist) {
			return nil, fmt.Errorf("--file=%s already exists: delete it or choose another name", file)
		}
		return out, err
	}
	for n := 1; ; n++ {
		file := name + ".tar.gz"
		if n > 1 {
			file = fmt.Sprintf("%s-%d.tar.gz", name, n)
		}
		out, err := os.OpenFile(file, mode, 0o600)
		if !errors.Is(err, fs.ErrExist) {
			return out, err
		}
	}
}

// runReports runs kubectl gangway status and why for the model that args names, and adds their output to the bundle.
func (b *bundle) runReports(ctx context.Context, o *cli.Options, args []string) {
	for _, report := range reports {
		var out strings.Builder
		options := *o
		options.Out, options.ErrOut = &out, &out
		cmd := report.command(&options)
		cmd.SilenceErrors, cmd.SilenceUsage = true, true
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		cmd.SetArgs(args)
		if err := cmd.ExecuteContext(ctx); err != nil {
			b.addUnreadable(report.name, err)
			continue
		}
		b.add(report.name, out.String())
	}
}

// summarize prints what the user should know before sharing the file.
func (b *bundle) summarize(out io.Writer, file string, size int64) {
	fmt.Fprintf(out, "Wrote %s (%s).\n", file, resource.NewQuantity((size+1023)/1024*1024, resource.BinarySI))
	section := func(title string, lines []string) {
		if len(lines) == 0 {
			return
		}
		fmt.Fprintf(out, "\n%s\n", title)
		for _, line := range words.Limit(lines, maxLines, "and %d more: see README.txt in the bundle") {
			fmt.Fprintln(out, "  "+line)
		}
	}
	section("Redacted because they look like secrets:", b.redactor.Removed())
	section("Not collected:", b.unreadable)
	section("Shortened:", b.shortened)
	fmt.Fprintf(out, "\nThe bundle contains specs, Events, and logs. Review them before you share it: tar -xzf %s\n", file)
}

// maxLines limits how many lines the command prints for each section of its summary.
const maxLines = 10
