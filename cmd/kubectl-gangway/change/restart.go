package change

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/rollout"
)

const restartLong = `Restart the Pods of a model.

By default, the command adds an annotation to the Pod templates, like kubectl rollout restart. This starts a rolling update,
which replaces the Pods according to the model's rollout settings.

With --role, only that role's template changes. The other roles keep their Pods only if the rollout strategy is
RoleRollingUpdate.

With --group, the command immediately deletes the Pods of one ServingGroup. Gangway recreates them and reports a recovery
from deleted Pods. If you restart a group several times within 10 minutes, the recovery back-off delays the new Pods.`

const restartExample = `  # Restart all ServingGroups with a rolling update
  kubectl gangway restart ms/sample

  # Restart one ServingGroup immediately
  kubectl gangway restart ms/sample --group=1

  # Restart the Deployment of a VLLMService
  kubectl gangway restart vllm/qwen-demo`

// restart holds the flags of kubectl gangway restart.
type restart struct {
	*writer
	// group and role select what to restart. A group of -1 means all ServingGroups, and an empty role means all roles.
	group int
	role  string
}

func newRestart(o *cli.Options) *cobra.Command {
	cmd := &cobra.Command{
		Use:               "restart (ms/NAME | vllm/NAME)",
		Short:             "Restart the Pods of a model, a ServingGroup, or a role",
		Long:              restartLong,
		Example:           restartExample,
		Args:              cli.Arguments(1, "ms/NAME"),
		ValidArgsFunction: o.CompleteNames(cli.ModelServing, cli.VLLMService),
	}
	r := &restart{writer: newWriter(o, cmd)}
	cmd.Flags().IntVar(&r.group, "group", 0, "Restart only the ServingGroup with this ordinal.")
	cmd.Flags().StringVar(&r.role, "role", "", "Restart only this role.")
	cli.CompleteFlag(cmd, "group", completeGroups(o))
	cli.CompleteFlag(cmd, "role", completeRoles(o))
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case !cmd.Flags().Changed("group"):
			r.group = -1
		case r.group < 0:
			return fmt.Errorf("--group=%d is invalid: use 0 or higher", r.group)
		}
		return r.run(cmd.Context(), args[0])
	}
	return cmd
}

func (r *restart) run(ctx context.Context, argument string) error {
	c, err := r.connect()
	if err != nil {
		return err
	}
	obj, err := r.Get(ctx, c, argument, cli.ModelServing, cli.VLLMService)
	if err != nil {
		return err
	}
	switch obj := obj.(type) {
	case *aiinfrav1alpha1.VLLMService:
		if r.group >= 0 || r.role != "" {
			return errOnlyModelServings
		}
		return r.restartDeployment(ctx, c, obj)
	case *workloadv1alpha1.ModelServing:
		if r.role != "" {
			if err := checkRole(obj, r.role); err != nil {
				return err
			}
		}
		if r.group >= 0 {
			return r.restartGroup(ctx, c, obj)
		}
		return r.change(ctx, c, obj, r.withRollout(ctx, c, r.annotate, describeRestart))
	}
	return nil
}

// annotate sets the restart annotation in the Pod templates of the selected roles, which starts a rolling update.
func (r *restart) annotate(ms *workloadv1alpha1.ModelServing, obj *unstructured.Unstructured) (outcome, error) {
	if rollout.IsPaused(&ms.Spec) {
		return outcome{}, fmt.Errorf("its rollouts are paused, so nothing would restart: run %s first", r.kubectl.gangway("resume", ms))
	}
	roles, err := rolesOf(obj)
	if err != nil {
		return outcome{}, err
	}
	for _, role := range roles {
		if r.role != "" && role["name"] != r.role {
			continue
		}
		for _, template := range []string{"entryTemplate", "workerTemplate"} {
			if role[template] == nil {
				continue
			}
			if err := unstructured.SetNestedField(role, r.now(), template, "metadata", "annotations", podmeta.AnnotationRestartedAt); err != nil {
				return outcome{}, err
			}
		}
	}
	done := "restarted"
	if r.role != "" {
		done += " role " + r.role
	}
	return outcome{done: done, reapplied: "will remove the restart annotation, which restarts the Pods again; server-side apply keeps the annotation"}, nil
}

// now returns the current time as the value of the restart annotation. It includes fractions of a second, so that two
// restarts within the same second get different values.
func (r *restart) now() string { return r.Clock.Now().Format(time.RFC3339Nano) }

// restartDeployment restarts the Pods of a VLLMService, normally by annotating the Pod template of its Deployment. That
// works because Gangway preserves the annotations of that template.
func (r *restart) restartDeployment(ctx context.Context, c client.Client, v *aiinfrav1alpha1.VLLMService) error {
	d := &appsv1.Deployment{Namespace: v.Namespace, Name: names.Deployment(v.Name)}
	err := c.Get(ctx, client.ObjectKeyFromObject(d), d)
	if apierrors.IsNotFound(err) {
		return fmt.Errorf("VLLMService %q has no Deployment; see %s", v.Name, r.kubectl(v.Namespace, "gangway", "why", cli.VLLMService.Argument(v.Name)))
	}
	if err != nil {
		return fmt.Errorf("read the Deployment of VLLMService %q: %w", v.Name, err)
	}
	if !metav1.IsControlledBy(d, v) {
		return fmt.Errorf("the Deployment %q does not belong to VLLMService %q; see %s", d.Name, v.Name, r.kubectl(v.Namespace, "get", cli.VLLMService.Argument(v.Name)))
	}
	annotated, path := client.Object(d), []string{"spec", "template", "metadata", "annotations", podmeta.AnnotationRestartedAt}
	result := outcome{done: "restarted"}
	// If the spec sets the restart annotation, it is changed there, because Gangway would reset the Deployment's
	// annotation to the value in the spec.
	if _, isInSpec := v.Spec.PodAnnotations[podmeta.AnnotationRestartedAt]; isInSpec {
		annotated, path = v, []string{"spec", "podAnnotations", podmeta.AnnotationRestartedAt}
		result.reapplied = "will reset the restart annotation, which restarts the Pods again"
	}
	// Admission warns only about changes to the VLLMService, so a restart through the Deployment must print the warning itself.
	isQueued := meta.FindStatusCondition(v.Status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady) != nil
	if annotated == client.Object(d) && isQueued && d.Status.ReadyReplicas > 0 && kueue.StopsFirst(d) {
		fmt.Fprintf(r.ErrOut, "Warning: %s; in spec.strategy.rollingUpdate, %s\n", kueue.WarningReleasesQuota, kueue.KeepQuota)
	}
	return r.change(ctx, c, annotated, func(obj *unstructured.Unstructured) (outcome, error) {
		if d.Spec.Paused {
			return outcome{}, fmt.Errorf("it is paused, so nothing would restart: run %s first", r.kubectl(d.Namespace, "rollout", "resume", "deployment/"+d.Name))
		}
		if annotated == client.Object(d) && canJoinQueue(v, d) {
			if err := joinQueue(obj, v); err != nil {
				return outcome{}, err
			}
		}
		return result, unstructured.SetNestedField(obj.Object, r.now(), path...)
	})
}

// canJoinQueue reports whether the manager would move a restarted Deployment into the model's Kueue queue. It returns
// false for a Deployment that already has a queue label. That case is left to the manager, because Kueue's webhook
// maintains the template of such a Deployment.
func canJoinQueue(v *aiinfrav1alpha1.VLLMService, d *appsv1.Deployment) bool {
	c := meta.FindStatusCondition(v.Status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady)
	queue, _ := kueue.SubmissionOf(v)
	return c != nil && c.Reason == workloadv1alpha1.ReasonOutsideQueue && queue != "" && kueue.QueueOf(d) == ""
}

// joinQueue adds the model's Kueue queue to the Pod template in update, which is the Deployment that is being
// restarted. If the manager added the queue only after the restart, the Deployment would first start a Pod outside the
// quota.
func joinQueue(update *unstructured.Unstructured, v *aiinfrav1alpha1.VLLMService) error {
	var d appsv1.Deployment
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(update.Object, &d); err != nil {
		return fmt.Errorf("decode the Deployment: %w", err)
	}
	// Only the changed fields are written back, because converting to the Go type drops any fields that newer
	// Kubernetes versions have added.
	t := &d.Spec.Template
	queue, priorityClass := kueue.SubmissionOf(v)
	kueue.Submit(&t.ObjectMeta, &t.Spec, queue, priorityClass)
	var gates []any
	for _, gate := range t.Spec.SchedulingGates {
		gates = append(gates, map[string]any{"name": gate.Name})
	}
	return errors.Join(
		unstructured.SetNestedStringMap(update.Object, t.Labels, "spec", "template", "metadata", "labels"),
		unstructured.SetNestedStringMap(update.Object, t.Annotations, "spec", "template", "metadata", "annotations"),
		unstructured.SetNestedSlice(update.Object, gates, "spec", "template", "spec", "schedulingGates"),
	)
}
