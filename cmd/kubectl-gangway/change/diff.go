package change

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/pmezard/go-difflib/difflib"
	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/plan/names"
)

// envExternalDiff is the environment variable that selects an external diff program, as it does for kubectl diff.
const envExternalDiff = "KUBECTL_EXTERNAL_DIFF"

const diffLong = `Show the differences between two revisions of a ModelServing.

During a rollout, the default is to compare the current revision (ServingGroups that are not updated yet) with the update
revision (the spec). If no rollout is in progress, the default is to compare the previous revision with the spec.

To use another diff program, set the KUBECTL_EXTERNAL_DIFF environment variable, as you would for kubectl diff.

The exit code is 0 if there are no differences, 1 if there are differences, and 2 if an error occurs.`

const diffExample = `  # Show the changes in the current or most recent rollout
  kubectl gangway diff ms/sample

  # Show how kubectl gangway undo ms/sample --to-revision=2 would change the template
  kubectl gangway diff ms/sample --to-revision=2`

func newDiff(o *cli.Options) *cobra.Command {
	var from, to int64
	cmd := &cobra.Command{
		Use:               "diff ms/NAME [--revision=FROM] [--to-revision=TO]",
		Short:             "Show the differences between two revisions of a model",
		Long:              diffLong,
		Example:           diffExample,
		Args:              cli.Arguments(1, "ms/NAME"),
		ValidArgsFunction: o.CompleteNames(cli.ModelServing),
		RunE: func(cmd *cobra.Command, args []string) error {
			return runDiff(cmd.Context(), o, args[0], from, to)
		},
	}
	cmd.Flags().Int64Var(&from, "revision", 0, "Revision to compare from. Default: the spec's revision if --to-revision is set, "+
		"otherwise the current or previous revision.")
	cmd.Flags().Int64Var(&to, "to-revision", 0, "Revision to compare to. Default: the spec's revision.")
	cli.CompleteFlag(cmd, "revision", completeRevisions(o))
	cli.CompleteFlag(cmd, "to-revision", completeRevisions(o))
	return cli.ErrorsExitWith2(cmd)
}

func runDiff(ctx context.Context, o *cli.Options, argument string, from, to int64) error {
	c, err := o.Client()
	if err != nil {
		return err
	}
	h, err := readHistory(ctx, o, c, argument)
	if err != nil {
		return err
	}
	a, b, err := h.pair(from, to)
	if err != nil {
		return err
	}
	sides := [2]diffSide{{ControllerRevision: a}, {ControllerRevision: b}}
	for i := range sides {
		m, err := manifest(sides[i].ControllerRevision)
		if err != nil {
			return err
		}
		text, err := yaml.Marshal(m)
		if err != nil {
			return fmt.Errorf("print ControllerRevision %q: %w", sides[i].Name, err)
		}
		sides[i].text = string(text)
	}
	if a == b {
		fmt.Fprintf(o.ErrOut, "note: there is nothing to compare: both sides are revision %d\n", b.Revision)
		return nil
	}
	if sides[0].text == sides[1].text {
		fmt.Fprintf(o.ErrOut, "note: revisions %d and %d have the same template\n", a.Revision, b.Revision)
		return nil
	}
	if program := strings.Fields(os.Getenv(envExternalDiff)); len(program) > 0 {
		return externalDiff(ctx, o, program, h.ms.Name+".yaml", sides)
	}
	text, err := difflib.GetUnifiedDiffString(difflib.UnifiedDiff{
		A: difflib.SplitLines(strings.TrimSuffix(sides[0].text, "\n")), FromFile: sides[0].title(),
		B: difflib.SplitLines(strings.TrimSuffix(sides[1].text, "\n")), ToFile: sides[1].title(),
		Context: 3,
	})
	if err != nil {
		return fmt.Errorf("compare the revisions: %w", err)
	}
	fmt.Fprint(o.Out, colorDiff(o.Style(), text))
	return cli.ExitCode(1)
}

// diffSide is one of the two revisions of a comparison, with its template in YAML.
type diffSide struct {
	*appsv1.ControllerRevision
	text string
}

func (s diffSide) title() string { return fmt.Sprintf("revision %d (%s)", s.Revision, s.Name) }

// pair returns the two revisions to compare, given their numbers. A number of 0 selects the default for that side.
func (h *history) pair(from, to int64) (a, b *appsv1.ControllerRevision, err error) {
	b = h.update
	if to != 0 {
		if b, err = h.find(to); err != nil {
			return nil, nil, err
		}
	}
	switch {
	case from != 0:
		if a, err = h.find(from); err != nil {
			return nil, nil, err
		}
	case to != 0:
		a = h.update
	default:
		if a = h.byName(names.RevisionName(h.ms.Name, h.ms.Status.CurrentRevision)); a == nil || a == b {
			a = cmp.Or(h.previous(), b)
		}
	}
	switch {
	case len(h.revisions) == 0:
		return nil, nil, h.errNoRevisions()
	case a == nil || b == nil:
		return nil, nil, fmt.Errorf("the latest spec of ModelServing %q is not stored as a revision yet: add --revision and --to-revision", h.ms.Name)
	}
	return a, b, nil
}

func (h *history) byName(name string) *appsv1.ControllerRevision {
	for _, r := range h.revisions {
		if r.Name == name {
			return r
		}
	}
	return nil
}

// externalDiff runs an external diff program on two temporary directories that each contain one revision's file, as
// kubectl diff does.
func externalDiff(ctx context.Context, o *cli.Options, program []string, file string, sides [2]diffSide) error {
	root, err := os.MkdirTemp("", "kubectl-gangway-diff-")
	if err != nil {
		return fmt.Errorf("create the files for %s: %w", program[0], err)
	}
	defer os.RemoveAll(root) //nolint:errcheck // The directory is temporary.
	args := program[1:]
	for _, s := range sides {
		dir := filepath.Join(root, fmt.Sprintf("revision-%d", s.Revision))
		if err := errors.Join(os.Mkdir(dir, 0o700), os.WriteFile(filepath.Join(dir, file), []byte(s.text), 0o600)); err != nil {
			return fmt.Errorf("create the files for %s: %w", program[0], err)
		}
		args = append(args, dir)
	}
	cmd := exec.CommandContext(ctx, program[0], args...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = o.In, o.Out, o.ErrOut
	err = cmd.Run()
	if exit := (*exec.ExitError)(nil); errors.As(err, &exit) && exit.ExitCode() == 1 {
		return cli.ExitCode(1)
	}
	if err != nil {
		return fmt.Errorf("run %s of %s: %w", program[0], envExternalDiff, err)
	}
	return nil
}

// colorDiff colors the lines of a unified diff.
func colorDiff(style cli.Styles, text string) string {
	var out strings.Builder
	for line := range strings.Lines(text) {
		content := strings.TrimSuffix(line, "\n")
		switch {
		case strings.HasPrefix(line, "---"), strings.HasPrefix(line, "+++"):
			content = style.Bold(content)
		case strings.HasPrefix(line, "@@"):
			content = style.Dim(content)
		case strings.HasPrefix(line, "-"):
			content = style.Bad(content)
		case strings.HasPrefix(line, "+"):
			content = style.Good(content)
		}
		out.WriteString(content + "\n")
	}
	return out.String()
}
