// Package why implements kubectl gangway why, which explains the state of a model or Pod and what happens next. The
// explanations come from package plan/explain.
package why

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/diagnosis"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/names"
)

const example = `  # Explain what is wrong with a model and what Gangway will do next
  kubectl gangway why ms/sample

  # Explain why a Pod is Pending or why it was recreated
  kubectl gangway why ms/sample sample-0-prefill-0-0`

// Answer is the explanation that the why command prints with -o json and -o yaml.
type Answer struct {
	explain.Answer
	// Missing holds the API server's messages for objects that the user lacks permission to read. The explanation may
	// be incomplete without those objects.
	Missing []string `json:"missing,omitempty"`
}

// NewCommand returns the why command.
func NewCommand(o *cli.Options) *cobra.Command {
	output := ""
	cmd := &cobra.Command{
		Use:   "why (ms/NAME | vllm/NAME) [POD]",
		Short: "Explain the state of a model or Pod and what happens next",
		Long: `Explain how and why a model differs from its spec, what Gangway will do next, and what Gangway is waiting for.

If you specify a Pod, the command explains why the Pod is Pending or not Ready, or why it was deleted or recreated.
This works even if the Pod no longer exists.`,
		Example: example,
		Args:    cli.Arguments(1, "ms/NAME", "POD"),
		RunE: func(cmd *cobra.Command, args []string) error {
			a, err := explanationFor(cmd.Context(), o, args)
			if err != nil {
				return err
			}
			o.NoteMissing(a.Missing, "the explanation may be incomplete")
			return write(o, a, output)
		},
	}
	cli.AddOutputFlag(cmd, &output, "json", "yaml")
	cmd.ValidArgsFunction = func(cmd *cobra.Command, args []string, toComplete string) ([]string, cobra.ShellCompDirective) {
		if len(args) == 1 {
			return completePods(cmd, o, args[0], toComplete)
		}
		return o.CompleteNames(cli.ModelServing, cli.VLLMService)(cmd, args, toComplete)
	}
	return cmd
}

// explanationFor explains the model that the first argument names or, if there is a second argument, one of the model's
// Pods.
func explanationFor(ctx context.Context, o *cli.Options, args []string) (Answer, error) {
	c, err := o.Client()
	if err != nil {
		return Answer{}, err
	}
	observed, err := observe.Read(ctx, o, c, args[0])
	if err != nil {
		return Answer{}, err
	}
	logs, err := diagnosis.NewLogs(o)
	if err != nil {
		return Answer{}, err
	}
	m := evidence.Model(observed)
	diagnosis.CompleteExits(ctx, logs, &m)
	if len(args) == 1 {
		a, err := diagnosis.Of(ctx, c, m)
		return Answer(a), err
	}
	pod := strings.TrimPrefix(strings.TrimPrefix(args[1], "pods/"), "pod/")
	a, known, err := diagnosis.OfPod(ctx, c, m, pod)
	if err == nil && !known {
		return Answer{}, unknownPod(m, pod)
	}
	return Answer(a), err
}

func unknownPod(m evidence.Model, pod string) error {
	var object string
	var pods []string
	if s := m.ModelServing; s != nil {
		object, pods = fmt.Sprintf("ModelServing %q", s.ModelServing.Name), explain.PodNames(*s, m.Now)
	} else {
		object = fmt.Sprintf("VLLMService %q", m.VLLMService.VLLMService.Name)
		for _, p := range m.VLLMService.Pods {
			pods = append(pods, p.Name)
		}
	}
	if len(pods) == 0 {
		return fmt.Errorf("%s has no Pods, and there are no Events about a Pod %q", object, pod)
	}
	return fmt.Errorf("%s has no Pod %q, and there are no Events about one; %s", object, pod, cli.Suggest(pod, pods))
}

func completePods(cmd *cobra.Command, o *cli.Options, argument, toComplete string) ([]string, cobra.ShellCompDirective) {
	return o.Complete(cmd, func(ctx context.Context, c client.Client, namespace string) ([]string, error) {
		kind, name, err := cli.Parse(argument, cli.ModelServing, cli.VLLMService)
		if err != nil {
			return nil, err
		}
		label := names.LabelModelServing
		if kind.Name == cli.VLLMService.Name {
			label = names.LabelVLLMService
		}
		var pods corev1.PodList
		if err := c.List(ctx, &pods, client.InNamespace(namespace), client.MatchingLabels{label: name}); err != nil {
			return nil, err
		}
		var found []string
		for i := range pods.Items {
			if strings.HasPrefix(pods.Items[i].Name, toComplete) {
				found = append(found, pods.Items[i].Name)
			}
		}
		slices.Sort(found)
		return found, nil
	})
}
