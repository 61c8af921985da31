package page

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"

	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/allocation"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// These constants limit how many items the GPUs page shows, unless the user asks to see everything.
const (
	maxHolders  = 12
	maxWaiters  = 6
	maxNodeRows = 20
	// maxGangPods is the maximum number of Pods that are drawn for a waiting gang.
	maxGangPods = 8
)

// GPUs holds the data for the page that shows the same GPU allocation as kubectl gangway gpus.
type GPUs struct {
	Allocation allocation.Report
	Err        error
	// Namespace is the namespace whose Pods are counted if the user is not allowed to list all Pods.
	Namespace string
	// ShowsAll is true if the page lists every node, GPU holder and waiting workload, without limits.
	ShowsAll bool
	// Holder, if set, limits the page to the nodes on which one workload holds GPUs. It has the form
	// NAMESPACE/KIND/NAME.
	Holder string
}

type gpusValues struct {
	Headline, WithoutGPUs string
	Gaps                  []string
	Pools                 []poolCard
	UnusedShares          string
	Waiters               []waiterRow
	MoreWaiters           int
	IsPartial             bool
	// Selection is a sentence that says how the page differs from the default view. It is empty for the default view.
	Selection string
	Commands  []snippet
}

type poolCard struct {
	allocation.Pool
	Figures []poolFigure
	// Bar is a stacked bar that shows all of the pool's GPUs. It is set only if IsDense is true.
	Bar    []block
	Legend []legendEntry
	// MoreHolders summarizes the GPU holders that the legend omits. It is empty if the legend lists them all.
	MoreHolders string
	Rows        []nodeRow
	// IsDense is true if the pool has many nodes. IsJoined is true if some rows represent several identical nodes.
	IsDense, IsJoined bool
	// MoreNodes is the number of nodes that are not shown in any row, and MoreFree is the number of free GPUs on those
	// nodes.
	MoreNodes int
	MoreFree  int64
}

type poolFigure struct{ Title, Text string }

type legendEntry struct {
	allocation.Holder
	mark
	NodesURL string
}

type waiterRow struct {
	allocation.Waiter
	mark
	Age string
	// Pods has one slice for each Pod that is drawn, with one element per GPU (up to maxCells) for the template to
	// range over.
	Pods     [][]struct{}
	MorePods int
}

// View returns the GPUs page. It returns a notice instead while the first count is loading, or if counting failed.
func (u GPUs) View(frame Frame) View {
	c := u.Allocation
	switch {
	case errors.Is(u.Err, ttlcache.ErrPending):
		return notice{Title: "Counting the GPUs", Text: "Loading nodes and their Pods."}.view("gpus", http.StatusOK)
	case u.Err != nil:
		return notice{Title: "Cannot count the GPUs", Text: sentence(u.Err.Error())}.view("gpus", http.StatusServiceUnavailable)
	}
	out := gpusValues{Headline: gpusHeadline(c), WithoutGPUs: c.WithoutGPUs, IsPartial: c.IsPartial}
	namespace := ""
	if c.IsPartial {
		namespace = u.Namespace
	}
	out.Commands = []snippet{{Title: "Show each node", Text: frame.Kubectl(namespace, "gangway", "gpus", "-o", "wide")}}
	for _, gap := range c.Gaps {
		out.Gaps = append(out.Gaps, sentence(gap))
	}
	if u.Holder != "" {
		out.Selection = "Showing only the nodes that " + u.Holder + " uses."
	} else if u.ShowsAll {
		out.Selection = "Showing everything."
	}
	if !u.ShowsAll {
		c, out.UnusedShares = c.WithoutUnusedShares()
	}
	marks := marksOf(c, frame)
	for _, pool := range c.Pools {
		out.Pools = append(out.Pools, u.poolCard(pool, marks))
	}
	shown := u.limit(len(c.Waiting), maxWaiters)
	out.MoreWaiters = len(c.Waiting) - shown
	for _, w := range c.Waiting[:shown] {
		row := waiterRow{Waiter: w, mark: marks[w.ID], Age: w.Age(frame.Now)}
		for _, gpus := range w.GPUsOfPods[:min(len(w.GPUsOfPods), maxGangPods)] {
			row.Pods = append(row.Pods, make([]struct{}, min(gpus, maxCells)))
		}
		row.MorePods = len(w.GPUsOfPods) - len(row.Pods)
		out.Waiters = append(out.Waiters, row)
	}
	return View{Tab: "gpus", Title: "GPUs", template: "gpus.html", values: out}
}

// gpusHeadline returns the page's headline, such as "3 of 16 GPUs free". It counts only whole GPUs, because a sum of
// whole and partial GPUs would be meaningless.
func gpusHeadline(c allocation.Report) string {
	var free, total int64
	for _, pool := range c.Pools {
		if pool.Part == "" && pool.Free != nil {
			free, total = free+*pool.Free, total+*pool.Total
		}
	}
	if total == 0 {
		return "GPUs"
	}
	return fmt.Sprintf("%s of %s free", grouped(free), countOf(int(total), "GPU"))
}

func (u GPUs) limit(items, most int) int {
	if u.ShowsAll {
		return items
	}
	return min(items, most)
}

func (u GPUs) poolCard(pool allocation.Pool, marks map[modelinfo.ID]mark) poolCard {
	card := poolCard{Pool: pool, Figures: u.figures(pool)}
	shown := u.limit(len(pool.Holders), maxHolders)
	if rest := pool.Holders[shown:]; len(rest) > 0 {
		card.MoreHolders = countOf(len(rest), "more holder")
		if idle := allocation.CountIdle(rest); idle > 0 {
			card.MoreHolders += fmt.Sprintf(", %d idle", idle)
		}
	}
	for _, h := range pool.Holders[:shown] {
		card.Legend = append(card.Legend, legendEntry{h, marks[h.ID], "/gpus?" + url.Values{"holder": {h.ID.Path()}}.Encode()})
	}
	nodes := pool.Nodes
	if u.Holder != "" {
		nodes = slices.DeleteFunc(slices.Clone(nodes), func(n allocation.Node) bool {
			return !slices.ContainsFunc(n.Holders, func(h allocation.Holder) bool { return h.ID.Path() == u.Holder })
		})
	}
	rows := nodeRows(nodes, marks)
	card.IsDense = len(rows) > maxNodeRows/2
	if card.IsDense {
		card.Bar = poolBar(pool, marks)
	}
	isUnusedShares := pool.Part != "" && len(pool.Holders) == 0
	if !u.ShowsAll && u.Holder == "" && (len(rows) > maxNodeRows || isUnusedShares) {
		rows = joinAlike(rows)
		card.IsJoined = len(rows) < len(nodes)
		for _, row := range rows[min(len(rows), maxNodeRows):] {
			card.MoreNodes += 1 + row.Alike
			card.MoreFree += int64(1+row.Alike) * ptr.Deref(row.Free, 0)
		}
		rows = rows[:min(len(rows), maxNodeRows)]
	}
	card.Rows = rows
	return card
}

func (u GPUs) figures(pool allocation.Pool) []poolFigure {
	text := func(n *int64) string {
		if n == nil {
			return "unknown"
		}
		return grouped(*n)
	}
	all := []poolFigure{{"Total", text(pool.Total)}, {"Held", text(&pool.Held)}}
	if u.Allocation.IsPartial {
		all[1].Title = "Held, at least"
	}
	if ptr.Deref(pool.Unavailable, 0) > 0 {
		all = append(all, poolFigure{"Unavailable", text(pool.Unavailable)})
	}
	return append(all, poolFigure{"Free", text(pool.Free)}, poolFigure{"Largest Pod that fits", text(pool.LargestPod)})
}
