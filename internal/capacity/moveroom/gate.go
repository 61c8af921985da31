package moveroom

import (
	"context"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
)

const (
	// viewLifetime is how long a view of the cluster's capacity is used after it was read. It is also the shortest
	// pause between two reads.
	viewLifetime = 10 * time.Second
	// recheckInterval is the pause between reads while there is no capacity for a move. The pause grows after every ten
	// reads, up to maxRecheckInterval.
	recheckInterval, maxRecheckInterval = time.Minute, 5 * time.Minute
	readTimeout                         = time.Minute
	// readPoll is how soon a model checks again while the cluster is being read, and movePoll is how soon it checks
	// again while another move is in progress.
	readPoll, movePoll = time.Second, 5 * time.Second
)

// Gate confirms that there is capacity to move failing replicas, for all models of a manager. It reads a view of the
// cluster infrequently and in the background, so a slow API server does not block a reconcile. Each view confirms at
// most one move, and the next view is read after that move's new Pods exist.
type Gate struct {
	// Read reads the cluster's capacity. After an error, no move is confirmed until the next read.
	Read func(context.Context) (capacity.View, error)
	Now  func() time.Time

	mu sync.Mutex
	// view is the last result of Read. It is nil during a read and after a failed read, and is reset to nil some time
	// after it has expired.
	view                 *capacity.View
	readAt               time.Time
	isReading, hasFailed bool
	// missesPods is true if, since the last read began, the manager has planned Pods that compete for capacity. The
	// cached view does not include those Pods, so it cannot confirm a move. It can still show that there is no capacity
	// for a replica. Such a replica therefore does not have to wait for the moves of all other models.
	missesPods bool
	// isOutdated is true if the last view showed free capacity, but is too stale to confirm a move. The next read then
	// happens early.
	isOutdated bool
	// rechecks counts the reads of the cluster since a replica last began to need capacity or found capacity. A higher
	// count lengthens the pause between reads.
	rechecks   int
	activeMove *confirmedMove
}

// Confirm checks which failing replicas have capacity to move, as the package-level Confirm does. However, it postpones
// the result while the Gate has no usable view of the cluster's capacity. Call Planned with the status that the planner
// computes from the snapshot, and call Release at the end of the reconcile.
func (g *Gate) Confirm(ctx context.Context, ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, nodes map[string]*corev1.Node) Results {
	all := candidates(ms, pods, nodes)
	if len(all) == 0 {
		return nil
	}
	isNew := slices.ContainsFunc(all, func(c candidate) bool { return c.record.State == "" })
	view, wait := g.currentView(ctx, isNew)
	var fitting []candidate
	if view != nil {
		fitting = withCapacity(view, ms, pods, all)
	}
	if len(fitting) > 0 && !g.tryReserve(view, keyOf(ms)) {
		wait = movePoll
	}
	if wait > 0 {
		return postpone(all, wait)
	}
	return confirm(fitting)
}

// currentView returns a recent view of the cluster, or else how long to wait before trying again. It also starts a
// background read of the cluster if one is due. After a failed read, it returns nil and 0.
func (g *Gate) currentView(ctx context.Context, isNew bool) (*capacity.View, time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := g.Now()
	if g.activeMove != nil && g.activeMove.hasExpired(now) {
		g.activeMove = nil
	}
	pause := min(recheckInterval*time.Duration(1+g.rechecks/10), maxRecheckInterval)
	isUrgent := (isNew || g.isOutdated) && !g.hasFailed
	if isUrgent {
		pause = viewLifetime
	}
	age := now.Sub(g.readAt)
	switch {
	case g.activeMove != nil:
		return nil, movePoll
	case g.isReading:
		return nil, readPoll
	case g.view != nil && age < viewLifetime:
		return g.view, 0
	case age < pause && g.hasFailed:
		return nil, 0
	case age < pause:
		return nil, pause - age
	}
	if g.rechecks++; isUrgent {
		g.rechecks = 0
	}
	g.view, g.isReading, g.missesPods, g.isOutdated = nil, true, false, false
	go g.read(context.WithoutCancel(ctx))
	return nil, readPoll
}

func (g *Gate) read(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	view, err := g.Read(ctx)
	g.mu.Lock()
	defer g.mu.Unlock()
	g.readAt, g.isReading, g.hasFailed = g.Now(), false, err != nil
	if err != nil {
		return
	}
	g.view = &view
	// Drop the view when it expires. It would otherwise stay in memory until another replica fails.
	time.AfterFunc(recheckInterval, func() {
		g.mu.Lock()
		defer g.mu.Unlock()
		if g.view == &view {
			g.view = nil
		}
	})
}

// tryReserve gives a model exclusive use of a view of the cluster's capacity for one move, and reports whether it
// succeeded.
func (g *Gate) tryReserve(view *capacity.View, model types.NamespacedName) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.activeMove != nil || g.view != view {
		return false
	}
	if g.missesPods {
		g.isOutdated = true
		return false
	}
	g.activeMove = &confirmedMove{model: model, since: g.Now()}
	return true
}

// Planned informs the Gate of the status that the planner has computed from a model and its Pods, so that the Gate can
// track when a move begins and ends. ms and pods must reflect the manager's own recent writes.
func (g *Gate) Planned(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, planned *workloadv1alpha1.ModelServingStatus) {
	moved := newMove(&ms.Status, planned)
	g.mu.Lock()
	defer g.mu.Unlock()
	g.missesPods = g.missesPods || moved != nil || addsReplacement(&ms.Status, planned)
	switch c := g.activeMove; {
	case c == nil || c.model != keyOf(ms):
	case c.hasBegun():
		if c.isComplete(pods, planned) {
			g.activeMove = nil
		}
	case moved != nil:
		c.begin(ms, pods, moved)
		g.isOutdated = true
	}
}

// Release lets other models use the current view of the cluster's capacity, if that view has confirmed a move for ms
// and the move has not begun.
func (g *Gate) Release(ms *workloadv1alpha1.ModelServing) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.activeMove != nil && g.activeMove.model == keyOf(ms) && !g.activeMove.hasBegun() {
		g.activeMove = nil
	}
}

// Forget stops tracking the move of a model that is being deleted, so that other models do not wait for its Pods.
func (g *Gate) Forget(model types.NamespacedName) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.activeMove != nil && g.activeMove.model == model {
		g.activeMove = nil
	}
}

func keyOf(ms *workloadv1alpha1.ModelServing) types.NamespacedName {
	return types.NamespacedName{Namespace: ms.Namespace, Name: ms.Name}
}
