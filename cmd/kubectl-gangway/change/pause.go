package change

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gitops"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/rollout"
)

func newPause(o *cli.Options) *cobra.Command {
	return newPauseCommand(o, &cobra.Command{
		Use:   "pause ms/NAME",
		Short: "Pause rolling updates of a model",
		Long: `Pause rolling updates of a ModelServing. A rollout in progress stops before its next step, and template changes do not
start a new rollout. Scaling and failure recovery continue.`,
		Example: `  kubectl gangway pause ms/sample`,
	}, func(ms *workloadv1alpha1.ModelServing, obj *unstructured.Unstructured) (outcome, error) {
		if rollout.IsPaused(&ms.Spec) {
			return outcome{done: "already paused"}, nil
		}
		return outcome{"paused", describePause(ms, kubectlFor(o)), ifInManifest(obj)}, unstructured.SetNestedField(obj.Object, true, "spec", "rolloutStrategy", "paused")
	})
}

// describePause returns the message to print after a model has been paused. If a rollout is in progress and
// status.nameSplit is not set, the message warns that a scale-down can remove a canary. It warns even if no canary
// exists yet, because the rollout may have just freed capacity for the canary.
func describePause(ms *workloadv1alpha1.ModelServing, kubectl commandFormatter) string {
	text := "Pods are not updated until you run " + kubectl.gangway("resume", ms)
	if ms.Status.CurrentRevision != ms.Status.UpdateRevision && ms.Status.NameSplit == nil {
		text += "; if a scale-down removes a canary, it is not recreated, so with an autoscaler, raise minReplicas or use a partition instead"
	}
	return text
}

func newResume(o *cli.Options) *cobra.Command {
	return newPauseCommand(o, &cobra.Command{
		Use:     "resume ms/NAME",
		Short:   "Resume rolling updates of a model",
		Long:    "Resume rolling updates of a ModelServing that you paused with kubectl gangway pause.",
		Example: `  kubectl gangway resume ms/sample`,
	}, func(ms *workloadv1alpha1.ModelServing, obj *unstructured.Unstructured) (outcome, error) {
		if !rollout.IsPaused(&ms.Spec) {
			return outcome{done: "not paused", next: describeHold(ms)}, nil
		}
		unstructured.RemoveNestedField(obj.Object, "spec", "rolloutStrategy", "paused")
		next := "the rollout continues"
		if ms.Status.UpdatedReplicas >= ms.Status.Replicas && ms.Status.ObservedGeneration == ms.Generation {
			next = "all ServingGroups are up to date"
		}
		return outcome{"resumed", cmp.Or(describeHold(ms), next), ifInManifest(obj)}, nil
	})
}

// describeHold explains why a rollout is held because of failing requests, and how to continue it. It returns "" if
// there is no such hold. Resuming a rollout does not end a hold.
func describeHold(ms *workloadv1alpha1.ModelServing) string {
	for _, judged := range ms.Status.JudgedRevisions {
		switch {
		case judged.Revision != ms.Status.UpdateRevision:
		case judged.Failure != nil:
			return "the rollout is held because revision " + judged.Revision + " is failing requests; " + modelinfo.AdviceForFailingRevision(ms)
		case judged.Suspects != nil && len(judged.Suspects.Pods) > 0:
			var causes []string
			for _, suspect := range judged.Suspects.Pods {
				causes = append(causes, "Pod "+suspect.Name+" is failing requests; "+modelinfo.AdviceForSuspect(&suspect, ms.Namespace))
			}
			return "the rollout is held because " + strings.Join(causes, "; in addition, ")
		}
	}
	return ""
}

// ifInManifest returns the warning that reapplying the manifest overwrites the change, if the object's manifest sets
// spec.rolloutStrategy.paused. Otherwise it returns "", because applying the manifest does not change that field.
// Client-side apply stores its manifest in an annotation, and other tools appear as the field's manager.
func ifInManifest(obj *unstructured.Unstructured) string {
	has := func(raw []byte, path string) bool {
		var object map[string]any
		return json.Unmarshal(raw, &object) == nil && valueAt(object, path) != nil
	}
	appliesField := func(entry metav1.ManagedFieldsEntry) bool {
		isTool := gitops.Tool(&metav1.ObjectMeta{ManagedFields: []metav1.ManagedFieldsEntry{entry}}) != ""
		return (isTool || entry.Operation == metav1.ManagedFieldsOperationApply) &&
			entry.FieldsV1 != nil && has(entry.FieldsV1.GetRawBytes(), "f:spec.f:rolloutStrategy.f:paused")
	}
	lastApplied := []byte(obj.GetAnnotations()[corev1.LastAppliedConfigAnnotation])
	if has(lastApplied, "spec.rolloutStrategy.paused") || slices.ContainsFunc(obj.GetManagedFields(), appliesField) {
		return overwritten
	}
	return ""
}

func newPauseCommand(o *cli.Options, cmd *cobra.Command, edit editModelServing) *cobra.Command {
	w := newWriter(o, cmd)
	cmd.Args = cli.Arguments(1, "ms/NAME")
	cmd.ValidArgsFunction = o.CompleteNames(cli.ModelServing)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return w.changeModelServing(cmd.Context(), args[0], edit)
	}
	return cmd
}
