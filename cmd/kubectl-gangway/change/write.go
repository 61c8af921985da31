package change

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"regexp"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"gomodules.xyz/jsonpatch/v2"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gitops"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/shell"
)

// fieldManager is the name under which the API server records the plugin's changes in managedFields.
const fieldManager = "kubectl-gangway"

// writer changes an object and prints the result. It holds the output and dry-run flags that the mutating commands
// share.
type writer struct {
	*cli.Options
	printFlags *genericclioptions.PrintFlags
	dryRun     string
	kubectl    commandFormatter
}

func newWriter(o *cli.Options, cmd *cobra.Command) *writer {
	w := &writer{Options: o, kubectl: kubectlFor(o), printFlags: genericclioptions.NewPrintFlags("").WithTypeSetter(clientgoscheme.Scheme)}
	w.printFlags.AddFlags(cmd)
	cmd.Flags().VisitAll(func(f *pflag.Flag) { f.Hidden = f.Name != "output" }) // Hide the flags that fine-tune output templates, as kubectl does.
	w.dryRun = "none"
	cli.AddChoiceFlag(cmd, &w.dryRun, "dry-run", "", `With "server", validate the change on the API server without saving it. With "none", save the change.`,
		"none", "server")
	cli.CompleteFlag(cmd, "output", cobra.FixedCompletions(w.printFlags.AllowedFormats(), cobra.ShellCompDirectiveNoFileComp))
	return w
}

// connect validates the output flags and returns a Kubernetes client.
func (w *writer) connect() (client.Client, error) {
	if _, err := w.printFlags.ToPrinter(); err != nil {
		return nil, err
	}
	return w.Client()
}

// commandFormatter formats a kubectl command that a message suggests.
type commandFormatter func(namespace string, args ...string) string

// kubectlFor returns a formatter that repeats the user's connection flags.
func kubectlFor(o *cli.Options) commandFormatter {
	return func(namespace string, args ...string) string { return shell.Kubectl(o, namespace, args...) }
}

// gangway formats a command of this plugin, such as resume, for a ModelServing.
func (kubectl commandFormatter) gangway(command string, ms *workloadv1alpha1.ModelServing) string {
	return kubectl(ms.Namespace, "gangway", command, cli.ModelServing.Argument(ms.Name))
}

// outcome describes the result of a change, for the message that the command prints.
type outcome struct {
	// done names the change in a few words, such as "scaled", in the style of kubectl's output.
	done string
	// next describes what Gangway does next. It is empty if there is nothing to report.
	next string
	// reapplied warns about what happens to the change when the object's manifest is applied again. It is empty if
	// there is nothing to warn about.
	reapplied string
}

const overwritten = "will overwrite this change with the manifest; change the manifest too"

// print prints the object in the format that the output flags select. The default is one line with the object's name
// and the outcome.
func (w *writer) print(obj runtime.Object, result outcome) error {
	text := result.done
	if w.dryRun == "server" {
		text += " (server dry run)"
	}
	if result.next != "" {
		text += ": " + result.next
	}
	w.printFlags.NamePrintFlags.Operation = text
	printer, err := w.printFlags.ToPrinter()
	if err != nil {
		return err
	}
	return printer.PrintObj(obj, w.Out)
}

// edit is a function that modifies an object's spec, and sometimes its metadata. If it changes nothing, the outcome
// says why there is nothing to do.
type edit func(obj *unstructured.Unstructured) (outcome, error)

// change reads an object, applies edit to it, writes it back, and prints the outcome. If another client changes the
// spec in the meantime, the API server rejects the write and change starts again. The object is unstructured, so that
// fields which this program does not know are preserved.
func (w *writer) change(ctx context.Context, c client.Client, existing client.Object, edit edit) error {
	gvk, err := c.GroupVersionKindFor(existing)
	if err != nil {
		return err
	}
	options := &client.PatchOptions{FieldManager: fieldManager, Raw: &metav1.PatchOptions{FieldValidation: metav1.FieldValidationStrict}}
	if w.dryRun == "server" {
		options.DryRun = []string{metav1.DryRunAll}
	}
	var result outcome
	obj := &unstructured.Unstructured{}
	err = retry.OnError(retry.DefaultBackoff, func(err error) bool { return errors.Is(err, errSpecChanged) }, func() error {
		obj = &unstructured.Unstructured{}
		obj.SetGroupVersionKind(gvk)
		if err := c.Get(ctx, client.ObjectKeyFromObject(existing), obj); err != nil {
			return err
		}
		before := obj.DeepCopy()
		if result, err = edit(obj); err != nil || reflect.DeepEqual(before.Object, obj.Object) {
			return err
		}
		return write(ctx, c, before, obj, options)
	})
	if err != nil {
		return fmt.Errorf("%s %q: %w", gvk.Kind, existing.GetName(), explainUnknownField(gvk.Kind, err))
	}
	if tool := appliedBy(obj); tool != "" && result.reapplied != "" {
		fmt.Fprintf(w.ErrOut, "Warning: %s %s\n", tool, result.reapplied)
	}
	return w.print(obj, result)
}

// write saves obj, which is an edited copy of before. It returns errSpecChanged if the spec has changed since before was read. It does
// not compare the resourceVersion, because during a rollout the status changes faster than admission responds.
func write(ctx context.Context, c client.Client, before, obj *unstructured.Unstructured, options *client.PatchOptions) error {
	// The generation check does not protect labels and annotations from concurrent changes, so only the edited ones are
	// sent.
	metadataOf := func(o *unstructured.Unstructured) []byte {
		return []byte(asJSON(map[string]any{"metadata": o.Object["metadata"]}))
	}
	metadataChanges, err := jsonpatch.CreatePatch(metadataOf(before), metadataOf(obj))
	if err != nil {
		return fmt.Errorf("compare the metadata: %w", err)
	}
	uid, generation := obj.GetUID(), obj.GetGeneration()
	patch, err := json.Marshal(append([]jsonpatch.Operation{
		jsonpatch.NewOperation("test", "/metadata/uid", uid),
		jsonpatch.NewOperation("test", "/metadata/generation", generation),
		jsonpatch.NewOperation("replace", "/spec", obj.Object["spec"]),
	}, metadataChanges...))
	if err != nil {
		return fmt.Errorf("encode the patch: %w", err)
	}
	err = c.Patch(ctx, obj, client.RawPatch(types.JSONPatchType, patch), options)
	// The API server has no distinct error reason for a failed JSON Patch test operation, so the object is read again
	// to see whether it has changed.
	if apierrors.IsInvalid(err) && c.Get(ctx, client.ObjectKeyFromObject(obj), obj) == nil &&
		(obj.GetUID() != uid || obj.GetGeneration() != generation) {
		return errSpecChanged
	}
	return err
}

var errSpecChanged = errors.New("another client keeps changing its spec, so nothing was changed: try again")

// editModelServing is an edit that also receives the object decoded as a ModelServing.
type editModelServing func(*workloadv1alpha1.ModelServing, *unstructured.Unstructured) (outcome, error)

// changeModelServing applies edit to the ModelServing named by a command-line argument, saves the result, and prints
// the outcome.
func (w *writer) changeModelServing(ctx context.Context, argument string, edit editModelServing) error {
	c, err := w.connect()
	if err != nil {
		return err
	}
	ms, err := w.GetModelServing(ctx, c, argument)
	if err != nil {
		return err
	}
	return w.change(ctx, c, ms, edit.untyped)
}

func (e editModelServing) untyped(obj *unstructured.Unstructured) (outcome, error) {
	ms, err := decodeModelServing(obj)
	if err != nil {
		return outcome{}, err
	}
	return e(ms, obj)
}

// appliedBy returns the name of the tool that applies obj from a manifest, or "" if there is none.
func appliedBy(obj *unstructured.Unstructured) string {
	return cmp.Or(gitops.Tool(obj), gitops.Applier(obj))
}

// unknownField matches the error that the API server returns for a field that is not in its schema.
var unknownField = regexp.MustCompile(`unknown field "([^"]+)"`)

func explainUnknownField(kind string, err error) error {
	match := unknownField.FindStringSubmatch(err.Error())
	if match == nil {
		return err
	}
	return fmt.Errorf("the cluster's API for %ss does not have the field %s, so nothing was changed: upgrade Gangway and its CRDs", kind, match[1])
}
