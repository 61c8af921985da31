// Package allocation counts the GPUs of a cluster: how many are free, which workloads hold the others, and which
// workloads are waiting for GPUs. Both kubectl gangway gpus and the console show the result. The package works only on
// its input, and does not call the API server.
//
// A count that the user's permissions do not reveal is nil, rather than an estimate.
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

// Input holds the cluster objects that the user has permission to read.
type Input struct {
	nodeinventory.Inventory
	// The models and their routes show which models are idle, and which are waiting for GPUs without having Pods.
	ModelServings []workloadv1alpha1.ModelServing
	VLLMServices  []aiinfrav1alpha1.VLLMService
	Routes        []gatewayv1.HTTPRoute
	// MissingOfModels holds the API server's Forbidden messages from listing ModelServings, VLLMServices and
	// HTTPRoutes.
	MissingOfModels []string
}

// Report describes how the cluster's GPUs are allocated. It is also the output format of kubectl gangway gpus -o json.
type Report struct {
	Pools []Pool `json:"types"`
	// Waiting lists the workloads that are waiting for GPUs, with the longest wait first.
	Waiting []Waiter `json:"waiting"`
	// IsPartial is true if the user may not read all Pods or ResourceClaims, so more GPUs may be in use than the report
	// shows.
	IsPartial bool `json:"partial,omitempty"`
	// Missing holds the API server's error messages for the objects that the user may not read.
	Missing []string `json:"missing,omitempty"`
	// Gaps are notes for the user about the effects of Missing, and about other problems that the counts do not show.
	Gaps []string `json:"-"`
	// WithoutGPUs is the message to show if there are no Pools.
	WithoutGPUs string `json:"-"`
}

// WithoutUnusedShares returns the report without the pools of shared or partitioned GPUs that no workload holds or
// waits for, and a sentence that names those pools. The pools are kept if the cluster has no others, or if the user
// cannot see all holders.
func (r Report) WithoutUnusedShares() (_ Report, sentence string) {
	var kept []Pool
	var unused []string
	for _, p := range r.Pools {
		isWanted := p.Held > 0 || slices.ContainsFunc(r.Waiting, func(w Waiter) bool { return w.GPUs[p.Resource] > 0 })
		if p.Part == "" || isWanted || p.Free == nil {
			kept = append(kept, p)
		} else {
			unused = append(unused, fmt.Sprintf("%d free of %s", *p.Free, p.Type))
		}
	}
	if len(kept) == 0 || len(unused) == 0 {
		return r, ""
	}
	r.Pools = kept
	return r, "Not in use: " + words.Join(unused) + "."
}

// Pool describes all GPUs of one Type in the cluster.
type Pool struct {
	Type
	Counts
	// LargestPod is the largest number of these GPUs that a new Pod could get, which is the most that are free on one
	// node.
	LargestPod *int64 `json:"largestPod"`
	// Holders lists the workloads that use these GPUs, with the largest first.
	Holders []Holder `json:"holders"`
	// Nodes are sorted by the length of their names and then alphabetically, so that node-9 comes before node-10.
	Nodes []Node `json:"nodes"`
}

// Counts breaks a number of GPUs down by state. If all counts are known, Total is the sum of the others.
type Counts struct {
	Total *int64 `json:"total"`
	Free  *int64 `json:"free"`
	// Held is the number of GPUs that are allocated to Pods which the user may read.
	Held int64 `json:"held"`
	// Unavailable is the number of GPUs that are neither held nor free, because they are unhealthy or their node does
	// not accept new Pods.
	Unavailable *int64 `json:"unavailable"`
}

// Node describes the GPUs of one Type on one node.
type Node struct {
	Name string `json:"name"`
	Counts
	// Obstacle is the reason why GPUs on the node are unavailable, such as "cordoned".
	Obstacle string `json:"obstacle,omitempty"`
	// Taints are the keys of the taints that a Pod must tolerate.
	Taints  []string `json:"taints,omitempty"`
	Holders []Holder `json:"holders"`
}

// Holder is a workload whose Pods have GPUs allocated: a model, or an object that another tool manages. It can also be
// a ResourceClaim without Pods.
type Holder struct {
	modelinfo.ID
	GPUs int64 `json:"gpus"`
	Pods int   `json:"pods"`
	// Stopping is the number of GPUs held by Pods that have been deleted but are still running.
	Stopping int64 `json:"stopping,omitempty"`
	// IsIdle is true if the Gateway reports that the model is not receiving requests. The Gateway reports this only for
	// models with scaleToZero.
	IsIdle bool `json:"idle,omitempty"`
}

// State returns the holder's state for display, such as "idle" or "stopping". It returns "" if there is nothing to
// note.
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

// Sum adds up the GPU and Pod counts of holders, which must not be empty. The result has the ID of the first holder.
func Sum(holders []Holder) Holder {
	sum := holders[0]
	for _, h := range holders[1:] {
		sum.GPUs, sum.Pods, sum.Stopping = sum.GPUs+h.GPUs, sum.Pods+h.Pods, sum.Stopping+h.Stopping
	}
	return sum
}

// CountIdle returns the number of idle holders.
func CountIdle(holders []Holder) (idle int) {
	for _, h := range holders {
		if h.IsIdle {
			idle++
		}
	}
	return idle
}

// Of builds the allocation report from in. Its running time is proportional to the number of nodes and Pods.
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

// add adds a node's count to a sum, where nil means unknown. It relies on a count being known either for all nodes or
// for none.
func add(sum, n *int64) *int64 {
	if sum == nil || n == nil {
		return n
	}
	return new(*sum + *n)
}

// sumByOwner merges holders into one Holder per owner, sorted by GPU count with the largest first.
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
