package serve

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/fields"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/preview"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
)

// apply creates or updates the model and its supporting objects in the cluster. It does not write anything until a dry
// run has shown that the API server accepts the model.
func (r *runner) apply(ctx context.Context, d decision) error {
	secret, err := r.secretToWrite(ctx, d.Choices)
	if err != nil {
		return err
	}
	needsTemplate, err := r.needsTemplate(ctx, d.template)
	if err != nil {
		return err
	}
	before, after, err := r.tryModel(ctx, &d)
	if err != nil {
		return err
	}
	name, outcome := cli.ModelServing.Argument(d.Name), "created"
	var changes []fields.Change
	if before != nil {
		changes, outcome = compare(before, after), "unchanged"
	}
	if len(changes) > 0 && !r.overwrite {
		return fmt.Errorf("%s already exists and differs in %s: add --overwrite to replace it, or --name to serve a second model", name, describe(changes))
	}
	queueWarnings, err := r.checkKueue(ctx, d)
	if err != nil {
		return err
	}
	if before == nil || len(changes) > 0 {
		if err := r.checkPods(ctx, &d, before, after); err != nil {
			return err
		}
	} else {
		d.Notes = append(d.Notes, queueWarnings...) // If the model is new or changed, the API server's warnings have already reported this.
	}

	r.printChoices(d.Choices)
	r.printNotes(d.Notes)
	if len(changes) > 0 {
		outcome = "configured"
	}
	// The template is created before the plan is printed, so that admission can check the model against it.
	err = r.withTemplate(ctx, d, needsTemplate, func() error {
		if len(changes) > 0 {
			if err := r.printPlan(ctx, before, after, &d.inventory); err != nil {
				return err
			}
		}
		return r.write(ctx, d, secret, before == nil, len(changes) > 0)
	})
	if err != nil {
		return err
	}
	fmt.Fprintln(r.Out, name, outcome)
	return nil
}

// tryModel writes the model in a dry run, and updates d with the earlier choices that an existing model keeps. It
// returns the model before and after the write. before is nil for a new model.
func (r *runner) tryModel(ctx context.Context, d *decision) (before, after *workloadv1alpha1.ModelServing, _ error) {
	dryRun, err := r.dryRunClient(*d)
	if err != nil {
		return nil, nil, err
	}
	before, after, err = r.writeModel(ctx, *d, dryRun)
	if err == nil && before != nil {
		r.keepAffinity(d, before, after)
	}
	return before, after, err
}

// write stores the Secret, if there is one, and then creates or updates the model, unless the model is unchanged.
func (r *runner) write(ctx context.Context, d decision, secret *corev1.Secret, isNew, isChanged bool) (err error) {
	if secret != nil {
		if err := createOrUpdate(ctx, r.client, secret); err != nil {
			return fmt.Errorf("write the Secret %q: %w", secret.Name, err)
		}
		fmt.Fprintf(r.Out, "secret/%s contains your token\n", secret.Name)
	}
	if isNew {
		err = r.client.Create(ctx, withManifest(d.object, d), strict)
	} else if isChanged {
		_, _, err = r.writeModel(ctx, d, r.client)
	}
	if err != nil {
		return fmt.Errorf("write %s: %w", cli.ModelServing.Argument(d.Name), err)
	}
	return nil
}

// checkPods returns an error if the namespace's limits or the nodes' capacity would prevent the model's Pods from
// running. It adds notes to d about anything that the Pods will have to wait for.
func (r *runner) checkPods(ctx context.Context, d *decision, before, after *workloadv1alpha1.ModelServing) error {
	namespaceNotes, err := r.checkNamespace(ctx, *d, before)
	if err != nil {
		return err
	}
	capacityNotes, err := r.checkCapacity(ctx, *d, before, after)
	d.Notes = slices.Concat(d.Notes, namespaceNotes, capacityNotes)
	return err
}

// strict turns on strict field validation, so that a cluster with an earlier release of Gangway rejects an unknown
// field instead of silently dropping it.
const strict = client.FieldValidation(metav1.FieldValidationStrict)

// writeModel creates the model, or replaces the whole spec of an existing one. Merging would leave parts of the
// previous model in the spec. before is nil for a new model.
func (r *runner) writeModel(ctx context.Context, d decision, c client.Client) (before, after *workloadv1alpha1.ModelServing, err error) {
	// Retry, because every status update by the controller causes a conflict.
	err = retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		before = &workloadv1alpha1.ModelServing{}
		switch err := c.Get(ctx, client.ObjectKeyFromObject(d.object), before); {
		case apierrors.IsNotFound(err):
			before, after = nil, withManifest(d.object, d)
			return c.Create(ctx, after, strict)
		case err != nil:
			return err
		case before.DeletionTimestamp != nil:
			return fmt.Errorf("%s is being deleted: wait until it is gone, or add --name", cli.ModelServing.Argument(d.Name))
		}
		after = withManifest(before, d)
		return c.Update(ctx, after, strict)
	})
	return before, after, err
}

// withManifest returns a copy of ms with the spec and the Kueue queue from d's manifest. It also sets kubectl's
// last-applied-configuration annotation, so that a later kubectl apply of an edited manifest can remove fields.
func withManifest(ms *workloadv1alpha1.ModelServing, d decision) *workloadv1alpha1.ModelServing {
	result := ms.DeepCopy()
	result.Spec = *d.object.Spec.DeepCopy()
	if d.Replicas == nil {
		result.Spec.Replicas = ms.Spec.Replicas // Keep the replica count that an autoscaler or the user has set.
	}
	if d.QueueName != "" {
		metav1.SetMetaDataLabel(&result.ObjectMeta, kueue.LabelQueue, d.QueueName)
	} else if d.Queue != nil {
		delete(result.Labels, kueue.LabelQueue)
	}
	delete(result.Annotations, manifest.AnnotationSizedFor)
	if sizedFor := d.SizedFor(); sizedFor != "" {
		metav1.SetMetaDataAnnotation(&result.ObjectMeta, manifest.AnnotationSizedFor, sizedFor)
	}
	record, _ := yaml.YAMLToJSON(d.manifest) // This cannot fail, because d.object was decoded from the manifest.
	metav1.SetMetaDataAnnotation(&result.ObjectMeta, corev1.LastAppliedConfigAnnotation, string(record)+"\n")
	return result
}

func createOrUpdate(ctx context.Context, c client.Client, obj client.Object) error {
	if obj.GetResourceVersion() == "" {
		return c.Create(ctx, obj)
	}
	return c.Update(ctx, obj)
}

func specOf(ms *workloadv1alpha1.ModelServing) map[string]any {
	spec, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&ms.Spec) // This cannot fail, because the spec was decoded from JSON.
	return spec
}

func labelsOf(ms *workloadv1alpha1.ModelServing) map[string]any {
	labels := map[string]any{}
	for key, value := range ms.Labels {
		labels[key] = value
	}
	return labels
}

func compare(before, after *workloadv1alpha1.ModelServing) []fields.Change {
	return slices.Concat(fields.Compare("metadata.labels", labelsOf(before), labelsOf(after)), fields.Compare("spec", specOf(before), specOf(after)))
}

func describe(changes []fields.Change) string {
	var paths []string
	for _, change := range changes {
		paths = append(paths, change.Field)
	}
	return cli.Shorten(paths, 3)
}

// printPlan prints the effects of changing the model from before to after, by running kubectl gangway plan.
func (r *runner) printPlan(ctx context.Context, before, after *workloadv1alpha1.ModelServing, inventory *nodeinventory.Inventory) error {
	metadata := map[string]any{"namespace": after.Namespace, "name": after.Name, "labels": withRemovals(labelsOf(after), labelsOf(before))}
	if sizedFor := after.Annotations[manifest.AnnotationSizedFor]; sizedFor != "" {
		metadata["annotations"] = map[string]any{manifest.AnnotationSizedFor: sizedFor}
	}
	input, err := json.Marshal(map[string]any{
		"apiVersion": workloadv1alpha1.GroupVersion.String(), "kind": workloadv1alpha1.ModelServingKind, "metadata": metadata,
		"spec": withRemovals(specOf(after), specOf(before)),
	})
	if err != nil {
		return fmt.Errorf("encode the model: %w", err)
	}
	options := *r.Options
	options.In = bytes.NewReader(input)
	err = runCommand(ctx, preview.NewCommand(&options, inventory), "--filename=-")
	if _, isChange := errors.AsType[cli.ExitCode](err); isChange {
		return nil
	}
	return err
}

// withRemovals sets a field of the value map to null if only the earlier map has that field, so that kubectl apply
// removes it. It does the same in nested maps, and returns the value map.
func withRemovals(value, earlier map[string]any) map[string]any {
	for key := range earlier {
		inner, isObject := value[key].(map[string]any)
		earlierInner, _ := earlier[key].(map[string]any)
		if isObject {
			withRemovals(inner, earlierInner)
		} else if _, exists := value[key]; !exists {
			value[key] = nil
		}
	}
	return value
}

// runCommand runs another command of the plugin.
func runCommand(ctx context.Context, cmd *cobra.Command, args ...string) error {
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	cmd.SetArgs(args)
	return cmd.ExecuteContext(ctx)
}
