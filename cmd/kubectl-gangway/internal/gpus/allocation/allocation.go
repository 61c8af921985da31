// Package allocation counts the GPUs of a cluster: which are free, who holds the others, and who waits. kubectl gangway gpus and the
// console both show it. It reads nothing itself.
//
// A figure that the user's permissions do not reveal is nil, and never a guess.
package allocation

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/words"
)

// Input is what the user may read.
type Input struct {
	nodeinventory.Inventory
	// The models and their routes say which models are idle, and which wait without Pods.
	ModelServings []workloadv1alpha1.ModelServing
	VLLMServices  []aiinfrav1alpha1.VLLMService
	Routes        []gatewayv1.HTTPRoute
	// MissingOfModels has the refusals of the API server for these three.
	MissingOfModels []string
}

// Report is also the output of kubectl gangway gpus -o json.
type Report struct {
	Pools []Pool `json:"types"`
	// Waiting has the longest wait first.
	Waiting []Waiter `json:"waiting"`
	// IsPartial says that the user may not read all Pods or claims, so more GPUs may be held.
	IsPartial bool `json:"partial,omitempty"`
	// Missing is what the user may not read, in the words of the API server.
	Missing []string `json:"missing,omitempty"`
	// Gaps are notes for the user about the effects of Missing, and about other problems that the counts do not show.
	Gaps []string `json:"-"`
	// WithoutGPUs is what to say if there are no Pools.
	WithoutGPUs string `json:"-"`
}

// WithoutUnusedShares takes out the kinds of shares and slices that nobody holds or waits for, and names them in a sentence.
// They stay if the cluster has nothing else, or if the user cannot see all holders.
func (c Report) WithoutUnusedShares() (_ Report, sentence string) {
	var kept []Pool
	var unused []string
	for _, p := range c.Pools {
		isWanted := p.Held > 0 || slices.ContainsFunc(c.Waiting, func(w Waiter) bool { return w.GPUs[p.Resource] > 0 })
		if p.Part == "" || isWanted || p.Free == nil {
			kept = append(kept, p)
		} else {
			unused = append(unused, fmt.Sprintf("%d free of %s", *p.Free, p.Type))
		}
	}
	if len(kept) == 0 || len(unused) == 0 {
		return c, ""
	}
	c.Pools = kept
	return c, "Not in use: " + words.Join(unused) + "."
}

// Pool has all GPUs of one Type.
type Pool struct {
	Type
	Counts
	// LargestPod is the most GPUs that one further Pod can get.
	LargestPod *int64 `json:"largestPod"`
	// Holders has the largest first.
	Holders []Holder `json:"holders"`
	// Nodes are sorted by name, with node-9 before node-10.
	Nodes []Node `json:"nodes"`
}

// Counts divide GPUs by their state. If all are known, Total is the sum of the others.
type Counts struct {
	Total *int64 `json:"total"`
	Free  *int64 `json:"free"`
	// Held are the GPUs of the Pods that the user may read.
	Held int64 `json:"held"`
	// Unavailable GPUs are neither held nor free: they are unhealthy, or their node takes no Pod.
	Unavailable *int64 `json:"unavailable"`
}

// Node has the GPUs of one Type on a node.
type Node struct {
	Name string `json:"name"`
	Counts
	// Obstacle says why GPUs are unavailable.
	Obstacle string `json:"obstacle,omitempty"`
	// Taints are the keys of the taints that a Pod must tolerate.
	Taints  []string `json:"taints,omitempty"`
	Holders []Holder `json:"holders"`
}

// Holder is a model, or an object of another tool, whose Pods have GPUs. It can also be a ResourceClaim without Pods.
type Holder struct {
	modelinfo.ID
	GPUs int64 `json:"gpus"`
	Pods int   `json:"pods"`
	// Stopping are the GPUs whose Pods have been deleted, and still run.
	Stopping int64 `json:"stopping,omitempty"`
	// IsIdle says that the Gateway reports no requests for the model. It reports only on models with scaleToZero.
	IsIdle bool `json:"idle,omitempty"`
}

// State returns what is worth saying of a Holder, or "".
func (h Holder) State() string {
	switch {
	case h.Stopping == h.GPUs:
		return "stopping"
	case h.IsIdle:
		return "idle"
	case h.Stopping > 0:
		return fmt.Sprintf("%d stopping", h.Stopping)
	}
	return ""
}

// Sum returns the figures of several Holders, with the owner of the first.
func Sum(holders []Holder) Holder {
	sum := holders[0]
	for _, h := range holders[1:] {
		sum.GPUs, sum.Pods, sum.Stopping = sum.GPUs+h.GPUs, sum.Pods+h.Pods, sum.Stopping+h.Stopping
	}
	return sum
}

// CountIdle returns how many of some Holders are idle.
func CountIdle(holders []Holder) (idle int) {
	for _, h := range holders {
		if h.IsIdle {
			idle++
		}
	}
	return idle
}

// Of takes time in proportion to the nodes and Pods.
func Of(in Input) Report {
	c := Report{Pools: []Pool{}, Waiting: waiters(in), IsPartial: !in.AllPods, Missing: slices.Concat(in.Missing, in.MissingOfModels), Gaps: gaps(in)}
	nodes := nodesOfCluster
	if in.Cluster == nil {
		nodes = nodesOfPods
	}
	byType := nodes(in, idleModels(in))
	for _, t := range slices.SortedFunc(maps.Keys(byType), Type.compare) {
		c.Pools = append(c.Pools, newPool(t, byType[t]))
	}
	c.Gaps = slices.Concat(c.Gaps, deviceGaps(in, len(c.Pools) > 0), contestedGPUs(in))
	c.IsPartial = c.IsPartial || in.DRA.HasUnreadClaims() && len(in.DRA.Catalog.Devices) > 0
	if len(c.Pools) == 0 {
		c.WithoutGPUs = withoutGPUs(in)
	}
	return c
}

func newPool(t Type, nodes []Node) Pool {
	slices.SortFunc(nodes, func(a, b Node) int { return cmp.Or(cmp.Compare(len(a.Name), len(b.Name)), cmp.Compare(a.Name, b.Name)) })
	p := Pool{Type: t, Nodes: nodes}
	var holders []Holder
	for _, n := range nodes {
		p.Total, p.Free, p.Unavailable = add(p.Total, n.Total), add(p.Free, n.Free), add(p.Unavailable, n.Unavailable)
		p.Held += n.Held
		if n.Free != nil && (p.LargestPod == nil || *n.Free > *p.LargestPod) {
			p.LargestPod = n.Free
		}
		holders = append(holders, n.Holders...)
	}
	p.Holders = sumByOwner(holders)
	return p
}

// add adds a figure that is known for all nodes, or for none.
func add(sum, n *int64) *int64 {
	if sum == nil || n == nil {
		return n
	}
	return new(*sum + *n)
}

// sumByOwner returns one Holder for each owner, the largest first.
func sumByOwner(holders []Holder) []Holder {
	byOwner := map[modelinfo.ID][]Holder{}
	for _, h := range holders {
		byOwner[h.ID] = append(byOwner[h.ID], h)
	}
	sums := make([]Holder, 0, len(byOwner))
	for _, list := range byOwner {
		sums = append(sums, Sum(list))
	}
	slices.SortFunc(sums, func(a, b Holder) int { return cmp.Or(cmp.Compare(b.GPUs, a.GPUs), a.Compare(b.ID)) })
	return sums
}
