package serve

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/command"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// interrupted is the exit code that shells use for a command that was stopped with Ctrl-C.
const interrupted = cli.ExitCode(130)

// follow prints a model's progress, and returns the model once it is Ready. It polls once a second instead of watching:
// a startup takes minutes, and polling needs no special handling when the API server restarts.
func (r *runner) follow(ctx context.Context, object *workloadv1alpha1.ModelServing) (*workloadv1alpha1.ModelServing, error) {
	name := cli.ModelServing.Argument(object.Name)
	p := &progress{out: r.Out, columns: command.Columns(r.Out), start: r.Clock.Now()}
	defer p.endLine()
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	for {
		ms := &workloadv1alpha1.ModelServing{}
		err := r.client.Get(ctx, client.ObjectKeyFromObject(object), ms)
		s := cmp.Or(r.failedStartup(ctx, ms), stepOf(ms))
		switch {
		case ctx.Err() != nil:
			p.endLine()
			fmt.Fprintf(r.ErrOut, "Interrupted. %s remains in the cluster.\n%s\n", name, r.nextCommands(object))
			return nil, interrupted
		case apierrors.IsNotFound(err), ms.DeletionTimestamp != nil:
			return nil, fmt.Errorf("%s was deleted before it was Ready", name)
		case apierrors.IsForbidden(err), apierrors.IsUnauthorized(err):
			return nil, fmt.Errorf("follow %s: %w", name, err)
		case err != nil:
			s = step{stage: "Waiting", message: "the API server is not responding"}
		case s.isReady:
			p.show(r.Clock.Now(), s)
			return ms, nil
		}
		isLate := r.timeout > 0 && r.Clock.Since(p.start) > r.timeout
		if isLate || s.needsUser || s.stage == workloadv1alpha1.ReasonWeightsFailed && r.podCannotDownload(ctx, ms) {
			return nil, fmt.Errorf("%s is not Ready: %s; it remains in the cluster; for details, run %s",
				name, words.Printable(s.message), r.kubectl(object.Namespace, "gangway", "why", name))
		}
		p.show(r.Clock.Now(), s)
		select {
		case <-ctx.Done():
		case <-ticker.C:
		}
	}
}

// failedStartup returns a step that reports the failure if a model that uses model swapping failed to start and yielded
// its GPUs. Otherwise it returns the zero step. Such a model is Ready, like any model that is scaled to zero, so the
// failure is read from its HTTPRoute.
func (r *runner) failedStartup(ctx context.Context, ms *workloadv1alpha1.ModelServing) step {
	if !stepOf(ms).isReady || !meta.IsStatusConditionTrue(ms.Status.Conditions, workloadv1alpha1.ConditionAsleep) {
		return step{}
	}
	route := &gatewayv1.HTTPRoute{}
	if err := r.client.Get(ctx, client.ObjectKey{Namespace: ms.Namespace, Name: names.HTTPRoute(ms.Name)}, route); err != nil {
		return step{} // A user who may not read HTTPRoutes sees the failure in the Ready condition's message.
	}
	failure := swapstate.Of(route).Failure
	template := swapstate.HashOfTemplate(revision.PodSettings(ms))
	if failure.Template != template { // The failure belongs to an earlier template. The route reflects an edit only after a short delay.
		return step{}
	}
	return step{message: "it is scaled to zero because its last startup failed: " + failure.Cause, needsUser: true}
}

// podCannotDownload reports whether a Pod's weights download has failed in a way that only the user can fix. The
// model's conditions report this only for a download Job. It returns false during a rollout, because the failing Pod
// may be one that is being replaced. It also returns false if the user may not list Pods. The command then keeps
// waiting, and shows the condition's message.
func (r *runner) podCannotDownload(ctx context.Context, ms *workloadv1alpha1.ModelServing) bool {
	if meta.IsStatusConditionTrue(ms.Status.Conditions, workloadv1alpha1.ConditionUpdateInProgress) {
		return false
	}
	var pods corev1.PodList
	if err := r.client.List(ctx, &pods, client.InNamespace(ms.Namespace), client.MatchingLabels{podmeta.LabelModelServing: ms.Name}); err != nil {
		return false
	}
	return slices.ContainsFunc(pods.Items, func(pod corev1.Pod) bool { return initcontainer.NeedsUser(&pod) })
}

func (r *runner) nextCommands(ms *workloadv1alpha1.ModelServing) string {
	name := cli.ModelServing.Argument(ms.Name)
	return fmt.Sprintf("To watch it: %s\nTo delete it: %s",
		r.kubectl(ms.Namespace, "gangway", "status", name, "--watch"), r.kubectl(ms.Namespace, "delete", name))
}

// step describes how far a model has progressed toward Ready.
type step struct {
	stage, message string
	isReady        bool
	// needsUser is true if waiting will not help, because the user has to fix something.
	needsUser bool
}

// stages maps the common reasons of the Ready condition to the stage names that are printed. Other reasons are printed
// unchanged.
var stages = map[string]string{
	workloadv1alpha1.ReasonWeightsPending: "Downloading",
	workloadv1alpha1.ReasonGroupsCreating: "Scheduling",
	workloadv1alpha1.ReasonGangPending:    "Scheduling",
	workloadv1alpha1.ReasonUnschedulable:  "Scheduling",
	workloadv1alpha1.ReasonPodsNotReady:   "Loading",
	workloadv1alpha1.ReasonRollingUpdate:  "Updating",
	workloadv1alpha1.ReasonRouteNotReady:  "Routing",
}

// These are the failure reasons that only the user can fix, for the conditions Ready, WeightsReady and RouteReady, in
// that order.
var (
	lastingFailures = []string{
		workloadv1alpha1.ReasonInvalidSpec, workloadv1alpha1.ReasonNameConflict, workloadv1alpha1.ReasonRolloutStalled, workloadv1alpha1.ReasonNameNotServed,
		workloadv1alpha1.ReasonNewRevisionFails, workloadv1alpha1.ReasonNewPodFails,
	}
	weightsFailures = []string{
		"ModelNotFound", "RevisionNotFound", "ModelGated", "AccessDenied", "InvalidSecret", "NoWeights", "ClaimNotFound",
		"VolumeFull", "VolumeNotWritable", "ClientMissing", "SeveralQuantizations",
	}
	routeFailures = []string{workloadv1alpha1.ReasonHostConflict, workloadv1alpha1.ReasonRouteShadowed, workloadv1alpha1.ReasonClosedByPolicy}
)

func stepOf(ms *workloadv1alpha1.ModelServing) step {
	conditions := ms.Status.Conditions
	ready := meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionReady)
	if ready == nil || ms.Status.ObservedGeneration != ms.Generation {
		return step{stage: "Waiting", message: "Gangway has not processed the model yet"}
	}
	s := step{stage: ready.Reason, message: ready.Message}
	if ready.Status == metav1.ConditionTrue {
		s.stage, s.isReady = "Ready", true
		return s
	}
	if stage, has := stages[ready.Reason]; has {
		s.stage = stage
	}
	hasReason := func(conditionType string, reasons []string) bool {
		c := meta.FindStatusCondition(conditions, conditionType)
		return c != nil && slices.Contains(reasons, c.Reason)
	}
	switch ready.Reason {
	case workloadv1alpha1.ReasonCrashLooping:
		// During a rollout, the crashing Pods may be the old ones that are being replaced.
		s.needsUser = !meta.IsStatusConditionTrue(conditions, workloadv1alpha1.ConditionUpdateInProgress)
	case workloadv1alpha1.ReasonWeightsFailed:
		s.needsUser = hasReason(workloadv1alpha1.ConditionWeightsReady, weightsFailures)
	case workloadv1alpha1.ReasonRouteNotReady:
		s.needsUser = hasReason(workloadv1alpha1.ConditionRouteReady, routeFailures)
	default:
		s.needsUser = slices.Contains(lastingFailures, ready.Reason)
	}
	return s
}

// progress prints a line whenever a model's step changes. On a terminal, each line overwrites the previous line of the
// same stage.
type progress struct {
	out io.Writer
	// columns is the terminal's width, or 0 if the output is not a terminal.
	columns int
	start   time.Time
	last    step
	// isOpen is true if the last printed line has not been ended with a newline.
	isOpen bool
}

func (p *progress) show(now time.Time, s step) {
	line := []rune(words.Printable(fmt.Sprintf("%6s  %-11s  %s", duration.HumanDuration(now.Sub(p.start)), s.stage, s.message)))
	isNew := s != p.last
	if s.stage != p.last.stage {
		p.endLine()
	}
	p.last = s
	if p.isOpen && (isNew || len(line) < p.columns) {
		fmt.Fprint(p.out, "\r\x1b[K")
		p.isOpen = false
	}
	switch {
	case len(line) < p.columns:
		fmt.Fprint(p.out, string(line))
		p.isOpen = true
	case isNew: // A line that wraps cannot be overwritten. Print it in full, because its end often names the cause.
		fmt.Fprintln(p.out, string(line))
	}
}

func (p *progress) endLine() {
	if p.isOpen {
		fmt.Fprintln(p.out)
	}
	p.isOpen = false
}
