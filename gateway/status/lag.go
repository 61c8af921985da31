package status

import (
	"context"
	"fmt"
	"path"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/words"
)

const (
	// lagTolerance is how long a data plane may keep an outdated configuration before the status says so. An ordinary
	// change takes two seconds to show in its Lease, and a move to another replica of the control plane some more.
	lagTolerance = 30 * time.Second
	// maxLaggingNames limits the Pods that a message names.
	maxLaggingNames = 5
)

// outdatedDataPlane is a data plane with a version that is not the current one.
type outdatedDataPlane struct{ pod, version string }

// lag has the outdated data planes of a Gateway, with the times at which they were first seen so. The time starts anew with
// each version: while changes never pause, a data plane that follows them is always a moment behind.
type lag map[outdatedDataPlane]time.Time

// update returns the lag of the data planes that are outdated now. Those that were not before get the time given.
func (l lag) update(planes []outdatedDataPlane, seen time.Time) lag {
	next := lag{}
	for _, p := range planes {
		since, known := l[p]
		if !known {
			since = seen
		}
		next[p] = since
	}
	return next
}

// overdue returns the sorted Pods that have used up the lagTolerance, and the time until the next one has, or 0.
func (l lag) overdue(now time.Time) (pods []string, next time.Duration) {
	for p, since := range l {
		left := lagTolerance - now.Sub(since)
		if left <= 0 {
			pods = append(pods, p.pod)
		} else {
			next = sooner(next, left)
		}
	}
	slices.Sort(pods)
	return pods, next
}

// sooner returns the shorter of two delays, of which 0 means never.
func sooner(a, b time.Duration) time.Duration {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}

// lagConditions returns the condition DataPlanesBehind if a Gateway has it, and when to look again, or 0.
func (w *Writer) lagConditions(ctx context.Context, g *gatewayv1.Gateway) ([]metav1.Condition, time.Duration, error) {
	name := client.ObjectKeyFromObject(g)
	planes, err := w.loads.Of(ctx, name)
	if err != nil {
		return nil, 0, fmt.Errorf("read the proxy Pods: %w", err)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	current := w.history.current(name)
	var behind []outdatedDataPlane
	for _, p := range planes {
		// Only Ready Pods get requests.
		if p.IsReady() && current != "" && p.Version != current {
			behind = append(behind, outdatedDataPlane{path.Base(p.Name), p.Version})
		}
	}
	seen := time.Now()
	last, known := w.lags[name]
	if !known && meta.IsStatusConditionTrue(g.Status.Conditions, conditions.DataPlanesBehind) {
		// The previous leader has already waited.
		seen = seen.Add(-lagTolerance)
	}
	w.lags[name] = last.update(behind, seen)
	pods, next := w.lags[name].overdue(time.Now())
	if len(pods) == 0 {
		return nil, next, nil
	}
	return []metav1.Condition{dataPlanesBehind(g, pods)}, next, nil
}

// dataPlanesBehind names no version, so that further changes cause no further writes.
func dataPlanesBehind(g *gatewayv1.Gateway, pods []string) metav1.Condition {
	names := words.Abridge(pods, maxLaggingNames)
	return metav1.Condition{
		Type:   conditions.DataPlanesBehind,
		Status: metav1.ConditionTrue,
		Reason: conditions.ReasonOutdatedConfiguration,
		Message: fmt.Sprintf("These proxy Pods have had an outdated configuration for more than %s, "+
			"so changes to routes, servers and API keys are not in effect on them: %s", lagTolerance, names),
		ObservedGeneration: g.Generation,
	}
}
