// Package status implements kubectl gangway status, which shows the health of one model or lists all models. For a
// single model, it shows what the planner concludes from the current objects. The causes and next steps come from
// package plan/explain.
package status

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
	"github.com/gangway-serving/gangway/internal/command"
)

const example = `  # List all models in the namespace
  kubectl gangway status

  # Show a model's problems and what happens next
  kubectl gangway status ms/sample

  # Watch a rolling update
  kubectl gangway status ms/sample --watch`

// runner holds the flags and the client for one invocation of the status command.
type runner struct {
	*cli.Options
	client                    client.WithWatch
	output                    string
	all, allNamespaces, watch bool
}

// NewCommand returns the status command.
func NewCommand(o *cli.Options) *cobra.Command {
	r := runner{Options: o}
	cmd := &cobra.Command{
		Use:   "status [ms/NAME | vllm/NAME]",
		Short: "Show the status of one model and its components, or list all models",
		Long: `Show whether a model is healthy, what is wrong with it, and what Gangway will do next. The output includes the state of the
model's ServingGroups, Pods, and other objects. Components that are healthy or in the same state are summarized.

Without an argument, the command prints one line for each model.`,
		Example:           example,
		Args:              cli.Arguments(0, "ms/NAME"),
		ValidArgsFunction: o.CompleteNames(cli.ModelServing, cli.VLLMService),
		RunE: func(cmd *cobra.Command, args []string) error {
			if r.allNamespaces && len(args) > 0 {
				return errors.New("--all-namespaces cannot be used with a model name: remove one of them")
			}
			r.all = r.all || r.output == "wide"
			var err error
			if r.client, err = o.Client(); err != nil {
				return err
			}
			if r.watch {
				return r.follow(cmd.Context(), args)
			}
			v, err := r.view(cmd.Context(), args)
			if err != nil {
				return err
			}
			v.writeNotes()
			return v.write(o.Out)
		},
	}
	cli.AddOutputFlag(cmd, &r.output, "json", "yaml", "name", "wide")
	cmd.Flags().BoolVar(&r.all, "all", false, "Show all components of the model, including healthy ones. Same as --output=wide.")
	cmd.Flags().BoolVarP(&r.allNamespaces, "all-namespaces", "A", false, "List models in all namespaces.")
	cmd.Flags().BoolVarP(&r.watch, "watch", "w", false, "Watch for changes until you interrupt the command or the model is deleted.")
	return cmd
}

// view is the data that the command prints: either one model or a list of models.
type view struct {
	*runner
	models []modelstatus.Model
	isList bool
	// namespace is the namespace of a list. It is empty for all namespaces.
	namespace string
	// missing holds the API server's messages for objects that the user lacks permission to read.
	missing []string
}

func (r *runner) view(ctx context.Context, args []string) (view, error) {
	if len(args) > 0 {
		m, err := r.read(ctx, args[0])
		return view{runner: r, models: []modelstatus.Model{m}, missing: m.Missing}, err
	}
	namespace := ""
	if !r.allNamespaces {
		var err error
		if namespace, err = r.Namespace(); err != nil {
			return view{}, err
		}
	}
	models, missing, err := r.readAll(ctx, namespace)
	return view{runner: r, models: models, isList: true, namespace: namespace, missing: missing}, err
}

// writeNotes explains on standard error why the output is empty or incomplete.
func (v view) writeNotes() {
	if len(v.models) == 0 && v.output != "json" && v.output != "yaml" {
		where := fmt.Sprintf("namespace %q has", v.namespace)
		if v.namespace == "" {
			where = "the cluster has"
		}
		fmt.Fprintln(v.ErrOut, where, "no models")
	}
	v.NoteMissing(v.missing, "the output may be incomplete")
}

func (v view) write(w io.Writer) error {
	p := printer{Writer: &bytes.Buffer{}, options: v.Options, style: v.Style(), now: v.Clock.Now(), all: v.all, width: command.Columns(v.Out)}
	switch {
	case v.output == "name":
		for _, m := range v.models {
			fmt.Fprintln(p, modelstatus.Argument(&m))
		}
	case v.output == "json" || v.output == "yaml":
		if v.isList {
			return cli.Encode(w, v.output, append([]modelstatus.Model{}, v.models...))
		}
		return cli.Encode(w, v.output, v.models[0])
	case !v.isList:
		p.model(&v.models[0])
	case len(v.models) > 0:
		p.list(v.models, v.allNamespaces)
	}
	_, err := p.Writer.(*bytes.Buffer).WriteTo(w)
	return err
}
