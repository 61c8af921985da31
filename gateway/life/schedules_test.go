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

// This file has promise 13, and the steps for windows:
//   - During a window, the model has its replicas, and is awake or in the line for a turn. The status names the window.
//   - After a window, the replicas stay for scaleDownDelay, and the model stays awake for its idle time.
//   - At other times, and with zero replicas, no window has an effect.
//
// For promise 5, a window counts like a request.

const (
	// windowRounds is how long a new window takes to pass an adapter, the autoscaler, the route and the manager.
	windowRounds = 4
	// idleTime stands for the idleSeconds of a model that is in no team.
	idleTime = time.Minute
)

// timetable is what the judge knows of windows. It has plain times, and so shares no calendar with the autoscaler.
type timetable struct {
	// windows are in the order of spec.schedules.
	windows []window
	// lastWindow is the window that has held at windowAt.
	lastWindow window
	windowAt   time.Time
	// closedAt is the time of the first round after lastWindow. That round can be an hour after windowAt.
	closedAt time.Time
	// faultyRounds is for how long the model has not followed its windows.
	faultyRounds int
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

// withWindows inserts steps for windows into a script, after the lines that create the models.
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

// addWindow also adds an autoscaler if the model has none.
func (w *world) addWindow(text string) {
	var in, length int
	added := window{name: fmt.Sprint("window-", len(w.windows))}
	must(fmt.Sscanf(text, "in=%dm for=%dm min=%d", &in, &length, &added.replicas))
	// The lives begin at 23:00 in this zone, so long windows cross its midnight.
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

// storeWindow does what the leader does when the status of an autoscaler changes.
func (w *world) storeWindow() {
	if w.autoscaler == nil || w.route() == nil {
		return
	}
	if c := must(scaletozero.ScheduleCondition(context.Background(), w.store, modelbackends.OfRoute(w.route()), w.decided)); c != nil {
		c.LastTransitionTime = metav1.NewTime(w.now)
		meta.SetStatusCondition(&w.decided, *c)
	}
}

// decideSleep lets a model that is in no team sleep or wake.
func (w *world) decideSleep() {
	w.storeWindow()
	plane := scaletozero.ProxyReport{State: demand.Active, Replica: "leader"}
	if w.hasNoRequests {
		plane.State = demand.Idle
	}
	isIdle := scaletozero.DecideIdle([]scaletozero.ProxyReport{plane}, slices.Concat(w.decided, w.sleepConditions()), idleTime, w.now).Status == metav1.ConditionTrue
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

// dueWindow returns the zero value if no window is open, or the user has stopped the model.
func (w *world) dueWindow() (due window) {
	for _, open := range w.windows {
		if !w.now.Before(open.from) && w.now.Before(open.to) && open.replicas > due.replicas && **editable(w.model()).replicas > 0 {
			due = open
		}
	}
	return due
}

// namedWindow returns the window in the status of the autoscaler, or "".
func (w *world) namedWindow() string {
	if a := w.autoscaler.object(); a != nil && a.Status.Schedule != nil {
		return a.Status.Schedule.Window
	}
	return ""
}

// checkWindows follows each pass of the autoscaler.
func (w *world) checkWindows() {
	due := w.dueWindow()
	if due.replicas > 0 && w.namedWindow() == due.name {
		w.lastWindow, w.windowAt = due, w.now
	} else if w.closedAt.Before(w.windowAt) {
		w.closedAt = w.now
	}
	fault := w.windowFault(due)
	w.faultyRounds++
	if fault == "" {
		w.faultyRounds = 0
	}
	if w.faultyRounds > windowRounds {
		w.violate("%s", fault)
	}
}

func (w *world) windowFault(due window) string {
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

// hasOutlastedWindow reports whether a model that only a window has woken falls asleep idleSeconds after that window. It may do so
// while it still loads, because nobody waits for it. docs/autoscaling.md has that rule.
func (m *member) hasOutlastedWindow() bool {
	onlyWindowAsked := !m.windowAt.Before(m.turnAt.Add(-lag)) && m.heldAt.Before(m.turnAt) && m.divertedAt.Before(m.turnAt) && m.usedAt.Before(m.turnAt)
	return onlyWindowAsked && m.standing().phase == swapstate.None && m.Since(m.windowAt) >= m.sleepSettings().Idle
}
