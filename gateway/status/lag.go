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
	// lagTolerance is how long a proxy Pod may keep an outdated configuration before the status reports it. An ordinary
	// change takes two seconds to appear in the Pod's Lease, and a move to another control plane replica takes somewhat
	// longer.
	lagTolerance = 30 * time.Second
	// maxLaggingNames is the maximum number of Pods that the DataPlanesBehind message names.
	maxLaggingNames = 5
)

// outdatedDataPlane is a proxy Pod, with the outdated configuration version that it runs.
type outdatedDataPlane struct{ pod, version string }

// lag maps a Gateway's outdated proxy Pods to the time at which each was first seen with its outdated version. The
// clock restarts with each version, because during continuous changes, a Pod that keeps up is always slightly behind.
type lag map[outdatedDataPlane]time.Time

// update returns a new lag for the proxy Pods that are currently outdated. A Pod that was already outdated with the
// same version keeps its time. For the other Pods, the time is the seen argument.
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

// overdue returns the sorted names of the Pods that have been outdated for at least lagTolerance. next is the time
// until another Pod becomes overdue, or 0 if none will.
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

// sooner returns the shorter of two delays, where 0 means never.
func sooner(a, b time.Duration) time.Duration {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}

// lagConditions returns the DataPlanesBehind condition if it applies to the Gateway, and the delay until the next
// check, or 0 if no check is needed.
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
		// Only Ready Pods get requests. The Programmed condition reports the Pods of unsupported releases.
		if p.IsReady() && !p.IsOutdated && current != "" && p.Version != current {
			behind = append(behind, outdatedDataPlane{path.Base(p.Name), p.Version})
		}
	}
	seen := time.Now()
	last, known := w.lags[name]
	if !known && meta.IsStatusConditionTrue(g.Status.Conditions, conditions.DataPlanesBehind) {
		// The previous leader has already waited for lagTolerance.
		seen = seen.Add(-lagTolerance)
	}
	w.lags[name] = last.update(behind, seen)
	pods, next := w.lags[name].overdue(time.Now())
	if len(pods) == 0 {
		return nil, next, nil
	}
	return []metav1.Condition{dataPlanesBehind(g, pods)}, next, nil
}

// dataPlanesBehind returns the DataPlanesBehind condition for the given Pods. The message omits configuration versions,
// so that further changes do not cause further status writes.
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
