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

// What the view shows at most, unless the user asks for all.
const (
	maxHolders  = 12
	maxWaiters  = 6
	maxNodeRows = 20
	// maxGangPods is the number of Pods in the picture of a gang.
	maxGangPods = 8
)

// GPUs is the view of kubectl gangway gpus.
type GPUs struct {
	Allocation allocation.Report
	Err        error
	// Namespace is the one that is counted for a user who may not list all Pods.
	Namespace string
	// ShowsAll lists each node, holder and waiter.
	ShowsAll bool
	// Holder is NAMESPACE/KIND/NAME. It selects the nodes on which that has GPUs.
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
	// Selection says how the view differs from the usual one.
	Selection string
	Commands  []snippet
}

type poolCard struct {
	allocation.Pool
	Figures []poolFigure
	// Bar has all GPUs of the pool.
	Bar    []block
	Legend []legendEntry
	// MoreHolders is empty if the Legend has all.
	MoreHolders string
	Rows        []nodeRow
	// IsDense says that the pool has many nodes, and IsJoined that a row stands for several.
	IsDense, IsJoined bool
	// MoreNodes have no row, and MoreFree are their free GPUs.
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
	// Pods have an element for each of their GPUs.
	Pods     [][]struct{}
	MorePods int
}

// View returns a notice until the first count is there.
func (v GPUs) View(frame Frame) View {
	c := v.Allocation
	switch {
	case errors.Is(v.Err, ttlcache.ErrPending):
		return notice{Title: "Counting the GPUs", Text: "Loading nodes and their Pods."}.view("gpus", http.StatusOK)
	case v.Err != nil:
		return notice{Title: "Cannot count the GPUs", Text: sentence(v.Err.Error())}.view("gpus", http.StatusServiceUnavailable)
	}
	out := gpusValues{Headline: gpusHeadline(c), WithoutGPUs: c.WithoutGPUs, IsPartial: c.IsPartial}
	namespace := ""
	if c.IsPartial {
		namespace = v.Namespace
	}
	out.Commands = []snippet{{Title: "Show each node", Text: frame.Kubectl(namespace, "gangway", "gpus", "-o", "wide")}}
	for _, gap := range c.Gaps {
		out.Gaps = append(out.Gaps, sentence(gap))
	}
	if v.Holder != "" {
		out.Selection = "Showing only the nodes that " + v.Holder + " uses."
	} else if v.ShowsAll {
		out.Selection = "Showing everything."
	}
	if !v.ShowsAll {
		c, out.UnusedShares = c.WithoutUnusedShares()
	}
	marks := marksOf(c, frame)
	for _, pool := range c.Pools {
		out.Pools = append(out.Pools, v.poolCard(pool, marks))
	}
	shown := v.limit(len(c.Waiting), maxWaiters)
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

// gpusHeadline does not add parts of GPUs to whole ones.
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

func (v GPUs) limit(items, most int) int {
	if v.ShowsAll {
		return items
	}
	return min(items, most)
}

func (v GPUs) poolCard(pool allocation.Pool, marks map[modelinfo.ID]mark) poolCard {
	card := poolCard{Pool: pool, Figures: v.figures(pool)}
	shown := v.limit(len(pool.Holders), maxHolders)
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
	if v.Holder != "" {
		nodes = slices.DeleteFunc(slices.Clone(nodes), func(n allocation.Node) bool {
			return !slices.ContainsFunc(n.Holders, func(h allocation.Holder) bool { return h.ID.Path() == v.Holder })
		})
	}
	rows := nodeRows(nodes, marks)
	card.IsDense = len(rows) > maxNodeRows/2
	if card.IsDense {
		card.Bar = poolBar(pool, marks)
	}
	isUnusedShares := pool.Part != "" && len(pool.Holders) == 0
	if !v.ShowsAll && v.Holder == "" && (len(rows) > maxNodeRows || isUnusedShares) {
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

func (v GPUs) figures(pool allocation.Pool) []poolFigure {
	text := func(n *int64) string {
		if n == nil {
			return "unknown"
		}
		return grouped(*n)
	}
	all := []poolFigure{{"Total", text(pool.Total)}, {"Held", text(&pool.Held)}}
	if v.Allocation.IsPartial {
		all[1].Title = "Held, at least"
	}
	if ptr.Deref(pool.Unavailable, 0) > 0 {
		all = append(all, poolFigure{"Unavailable", text(pool.Unavailable)})
	}
	return append(all, poolFigure{"Free", text(pool.Free)}, poolFigure{"Largest Pod that fits", text(pool.LargestPod)})
}
