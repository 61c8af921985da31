package life_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/internal/scaletozero"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// This file defines the steps for an autoscaler's schedule windows, and checks invariant 13:
//
//   - While a window is active, the model has the window's replicas, and is running or waiting to be swapped in. The
//     autoscaler's status names the window.
//   - After a window, the replicas stay for scaleDownDelay, and the model does not scale to zero before its idle time
//     has passed.
//   - At other times, and for a model with zero replicas, windows have no effect.
//
// For invariant 5, an active window counts like a request.

const (
	// windowRounds is how many rounds a new window may take to propagate through a RoleScalingAdapter, the autoscaler,
	// the route and the manager.
	windowRounds = 4
	// idleTime is used as scaleToZero.idleSeconds for a model that is not in a team.
	idleTime = time.Minute
)

// windowHistory is what the checks know about the model's schedule windows. It uses absolute times, so that it shares
// no calendar code with the autoscaler.
type windowHistory struct {
	// windows holds the schedule windows in the order of spec.schedules.
	windows []window
	// lastWindow is the window that was last seen to be active, at the time windowAt.
	lastWindow window
	windowAt   time.Time
	// closedAt is the time of the first round after lastWindow ended. That round can be an hour after windowAt.
	closedAt time.Time
	// violatingRounds counts the consecutive rounds in which the model has not followed its schedule.
	violatingRounds int
}

type window struct {
	name     string
	from, to time.Time
	replicas int32
}

func windowSteps() []step {
	return []step{
		{"window", 8, []string{"in=0m for=1m min=3", "in=0m for=10m min=1", "in=1m for=3m min=4", "in=2m for=20m min=2", "in=5m for=90m min=3"}, (*world).addWindow},
		{"drop-windows", 1, nil, func(w *world, _ string) {
			w.windows = nil
			w.editAutoscaler(func(spec *gangwayv1alpha1.ModelAutoscalerSpec) { spec.Schedules = nil })
		}},
		{"delete-autoscaler", 1, nil, func(w *world, _ string) {
			if a := w.autoscaler.object(); a != nil {
				w.tell("kubectl delete modelautoscaler %s", a.Name)
				w.remove(a)
				w.windows = nil
			}
		}},
		{"new-leader", 1, nil, func(w *world, _ string) {
			if w.autoscaler != nil {
				w.tell("# The control plane gets a new leader.")
				w.autoscaler.elect()
			}
		}},
	}
}

// withWindows inserts random steps for schedule windows into script, after the lines that create the models.
func withWindows(script life, random *rand.Rand) life {
	first, subjects := 1, []string{""}
	if strings.HasPrefix(script[0], teamOfModels) {
		first, subjects = slices.IndexFunc(script, func(line string) bool { return strings.HasPrefix(line, "c ") })+1, []string{"a ", "a ", "b "}
	}
	for range 3 {
		script = slices.Insert(script, first+random.IntN(len(script)-first), pick(random, subjects...)+drawStep(windowSteps(), random))
	}
	return script
}

// addWindow adds a schedule window such as "in=1m for=3m min=4" to the model's autoscaler, and first creates the
// autoscaler if necessary.
func (w *world) addWindow(text string) {
	var in, length int
	added := window{name: fmt.Sprint("window-", len(w.windows))}
	must(fmt.Sscanf(text, "in=%dm for=%dm min=%d", &in, &length, &added.replicas))
	// Lives begin at 23:00 in this time zone, so long windows cross midnight.
	zone := must(time.LoadLocation("Atlantic/Azores"))
	added.from = w.now.Truncate(time.Minute).Add(time.Duration(in) * time.Minute).In(zone)
	added.to = added.from.Add(time.Duration(length) * time.Minute)
	w.autoscale("model")
	w.editAutoscaler(func(spec *gangwayv1alpha1.ModelAutoscalerSpec) {
		added.replicas = min(added.replicas, spec.MaxReplicas)
		w.windows = append(w.windows, added)
		spec.Schedules = new(append(ptr.Deref(spec.Schedules, nil), gangwayv1alpha1.ScheduleWindow{
			Name: added.name, Days: []string{added.from.Format("Mon")}, From: added.from.Format("15:04"), To: added.to.Format("15:04"),
			TimeZone: zone.String(), MinReplicas: added.replicas,
		}))
	})
}

// storeWindow updates the route's schedule condition, as the control plane's leader does when an autoscaler's status
// changes.
func (w *world) storeWindow() {
	if w.autoscaler == nil || w.route() == nil {
		return
	}
	if c := must(scaletozero.ScheduleCondition(context.Background(), w.store, modelbackends.OfRoute(w.route()), w.decided)); c != nil {
		c.LastTransitionTime = metav1.NewTime(w.now)
		meta.SetStatusCondition(&w.decided, *c)
	}
}

// decideScaleToZero decides whether a model outside a team is idle and scales to zero, and checks that it does not do
// so too soon after a schedule window.
func (w *world) decideScaleToZero() {
	w.storeWindow()
	report := scaletozero.ProxyReport{State: demand.Active, Replica: "leader"}
	if w.hasNoRequests {
		report.State = demand.Idle
	}
	isIdle := scaletozero.DecideIdle([]scaletozero.ProxyReport{report}, slices.Concat(w.decided, w.scaleToZeroConditions()), idleTime, w.now).Status == metav1.ConditionTrue
	if w.isIdle {
		w.idleAt = w.now
	}
	if isIdle == w.isIdle {
		return
	}
	if isIdle && w.route() != nil && w.Since(w.windowAt) < idleTime {
		w.violate("sleeps too soon: %s has held %s ago", w.lastWindow.name, w.Since(w.windowAt))
	}
	w.isIdle, w.translated = isIdle, 0
}

// dueWindow returns the active schedule window with the most replicas. It returns the zero value if no window is
// active, or if the user has set zero replicas.
func (w *world) dueWindow() (due window) {
	for _, open := range w.windows {
		if !w.now.Before(open.from) && w.now.Before(open.to) && open.replicas > due.replicas && **editable(w.model()).replicas > 0 {
			due = open
		}
	}
	return due
}

// namedWindow returns the name of the schedule window in the autoscaler's status, or "".
func (w *world) namedWindow() string {
	if a := w.autoscaler.object(); a != nil && a.Status.Schedule != nil {
		return a.Status.Schedule.Window
	}
	return ""
}

// checkWindows checks that the model follows its schedule within windowRounds. It runs after each autoscaler pass.
func (w *world) checkWindows() {
	due := w.dueWindow()
	if due.replicas > 0 && w.namedWindow() == due.name {
		w.lastWindow, w.windowAt = due, w.now
	} else if w.closedAt.Before(w.windowAt) {
		w.closedAt = w.now
	}
	violation := w.windowViolation(due)
	w.violatingRounds++
	if violation == "" {
		w.violatingRounds = 0
	}
	if w.violatingRounds > windowRounds {
		w.violate("%s", violation)
	}
}

func (w *world) windowViolation(due window) string {
	if w.namedWindow() != due.name {
		return fmt.Sprintf("wrong window: the status names %q, and not %q", w.namedWindow(), due.name)
	}
	if due.replicas == 0 {
		if w.hasNoRequests && !w.isIdle && w.Since(w.closedAt) > idleTime {
			return "awake without a window: the model has had no request"
		}
		return ""
	}
	_, replicas := w.scaleTarget()
	phase := swapstate.Read(w.decided).Phase
	switch {
	case **replicas < due.replicas:
		return fmt.Sprintf("too few replicas: %s asks for %d, and there are %d", due.name, due.replicas, **replicas)
	case w.isIdle && w.route() != nil && phase != swapstate.Waiting && phase != swapstate.Next:
		return fmt.Sprintf("asleep in a window: %s holds, and the turn is %q", due.name, phase)
	}
	return ""
}

// checkDelayAfterWindow checks that a scale-down keeps the replicas of the last window until the scaleDownDelay has passed.
func (w *world) checkDelayAfterWindow(from, to int32) {
	if to < min(from, w.lastWindow.replicas, w.autoscaler.object().Spec.MaxReplicas) && w.Since(w.windowAt) < scaleDownDelay {
		w.violate("shrinks too soon: %s has held %s ago", w.lastWindow.name, w.Since(w.windowAt))
	}
}

// hasOutlastedWindow reports whether a model that only a schedule window activated is scaling to zero idleSeconds after
// that window. It may do so while it is still loading, because no request is waiting for it. docs/autoscaling.md
// documents this rule.
func (m *teamMember) hasOutlastedWindow() bool {
	onlyWindowAsked := !m.windowAt.Before(m.swapInBeganAt.Add(-lag)) && m.bufferedAt.Before(m.swapInBeganAt) && m.divertedAt.Before(m.swapInBeganAt) && m.usedAt.Before(m.swapInBeganAt)
	return onlyWindowAsked && m.decision().phase == swapstate.None && m.Since(m.windowAt) >= m.scaleToZeroSettings().Idle
}
