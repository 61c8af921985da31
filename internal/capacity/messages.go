package capacity

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/words"
)

// maxListed is the number of items that a message lists by name. Further items are summarized as a count.
const maxListed = 3

// Need describes what the Pods request, as in "3 Pods with 8 nvidia.com/gpu and 16 cpu each".
func Need(pods []*corev1.Pod) string { return (*DRA)(nil).Need(pods) }

// Need describes what the Pods request, like the package-level Need, and includes the devices of the Pods'
// ResourceClaims.
func (d *DRA) Need(pods []*corev1.Pod) string {
	var shapes []podShape
	for _, pod := range pods {
		requests := d.Requests(pod)
		delete(requests, corev1.ResourcePods)
		i := slices.IndexFunc(shapes, func(sh podShape) bool { return maps.Equal(sh.requests, requests) })
		if i < 0 {
			i, shapes = len(shapes), append(shapes, podShape{requests: requests})
		}
		shapes[i].count++
	}
	slices.SortStableFunc(shapes, mostGPUsFirst)
	var parts []string
	rest := len(pods)
	for _, sh := range shapes[:min(len(shapes), maxListed)] {
		parts, rest = append(parts, sh.need()), rest-sh.count
	}
	if rest > 0 {
		parts = append(parts, words.Count(rest, "more Pod"))
	}
	return strings.Join(parts, ", and ")
}

func (sh podShape) need() string {
	switch {
	case len(sh.requests) == 0:
		return words.Count(sh.count, "Pod") + " without resource requests"
	case sh.count == 1:
		return "1 Pod with " + sh.requests.String()
	}
	return words.Count(sh.count, "Pod") + " with " + sh.requests.String() + " each"
}

// String returns a text such as "8 nvidia.com/gpu and 16 cpu". It omits the "pods" resource, because every Pod needs
// one.
func (a Amounts) String() string {
	var parts []string
	for _, name := range a.names() {
		if name != corev1.ResourcePods {
			parts = append(parts, Format(name, a[name])+" "+string(name))
		}
	}
	return cmp.Or(words.Join(parts), "capacity for one Pod")
}

// Lack returns a noun for what the Pods are waiting for, such as "GPUs", "CPU", "memory", "disk" or "nodes".
func (s Shortage) Lack() string {
	nouns := map[corev1.ResourceName]string{corev1.ResourceCPU: "CPU", corev1.ResourceEphemeralStorage: "disk", corev1.ResourcePods: "nodes"}
	switch {
	case s.problem != nil:
		return s.problem.lack
	case IsGPU(s.Resource):
		return "GPUs"
	case s.Cause == NoNodes, s.Cause == Excluded:
		return "nodes"
	case nouns[s.Resource] != "":
		return nouns[s.Resource]
	}
	return string(s.Resource)
}

// Why returns sentences that explain the shortage, with its numbers. namespace is the user's namespace, which is
// omitted from the names of other workloads.
func (s Shortage) Why(namespace string) []string {
	why := []string{s.cause()}
	if s.Cause >= Releasing && len(s.Holders) > 0 {
		why = append(why, DescribeHolders(s.Holders, s.Resource, namespace))
	}
	if len(s.Barriers) > 0 && (s.Cause == Excluded || s.Cause == TooFewNodes || len(s.Lift) > 0 || s.isPinned) {
		why = append(why, s.barriers())
	}
	return append(why, s.gpuNodes.why(s.Resource)...)
}

func (s Shortage) cause() string {
	amount := func(n int64) string { return Format(s.Resource, n) }
	free := amount(s.Free)
	if s.IsPartial && s.Free > 0 {
		free = "at most " + free
	}
	matching := fmt.Sprintf("the %d matching nodes have", len(s.matching))
	if len(s.matching) == 1 {
		matching = "the only matching node has"
	}
	needed := areNeeded(amount(s.Needed))
	switch {
	case s.problem != nil:
		return s.problem.why
	case s.Cause == NoNodes:
		return "the cluster has no nodes"
	case s.Cause == NoResource:
		return fmt.Sprintf("no node offers %s", s.Resource)
	case s.Cause == TooLarge:
		return fmt.Sprintf("no node is large enough: a Pod needs %s %s, but the largest eligible node has %s", amount(s.NeededByOne), s.Resource, amount(s.Largest))
	case len(s.matching) == 0:
		return "no node matches"
	case s.Cause <= TooFewNodes && s.Offered < s.Needed:
		return fmt.Sprintf("%s %s %s in total, but %s", matching, amount(s.Offered), s.Resource, needed)
	case s.Cause <= TooFewNodes:
		return fmt.Sprintf("%s %s %s in total, but too few of the Pods fit on each node, even when it is empty", matching, amount(s.Offered), s.Resource)
	case s.Cause == Releasing:
		return fmt.Sprintf("%s %s of %s %s free, and terminating Pods will free up enough", matching, free, amount(s.Offered), s.Resource)
	case s.Cause == Scattered && s.MostFree < s.NeededByOne:
		return fmt.Sprintf("%s %s %s free, but the capacity is fragmented: a Pod needs %s on one node, and no node has more than %s free",
			matching, free, s.Resource, amount(s.NeededByOne), amount(s.MostFree))
	case s.Cause == Scattered:
		return fmt.Sprintf("%s %s %s free, but the capacity is fragmented: too few nodes have %s free along with the other resources that a Pod needs", matching, free, s.Resource, amount(s.NeededByOne))
	}
	return fmt.Sprintf("%s %s of %s %s free, but %s", matching, free, amount(s.Offered), s.Resource, needed)
}

func areNeeded(amount string) string {
	if amount == "1" {
		return "1 is needed"
	}
	return amount + " are needed"
}

// DescribeHolders describes which workloads use a resource, as in "ms/llama is using 24 and job/train in namespace
// research is using 4".
func DescribeHolders(holders []Holder, resource corev1.ResourceName, namespace string) string {
	var parts []string
	var rest int64
	for i, h := range holders {
		if i < maxListed || len(holders) == maxListed+1 {
			parts = append(parts, h.Owner.SeenFrom(namespace)+" is using "+Format(resource, h.Amount))
		} else {
			rest += h.Amount
		}
	}
	if rest > 0 {
		parts = append(parts, fmt.Sprintf("%d others are using %s", len(holders)-maxListed, Format(resource, rest)))
	}
	return words.Join(parts)
}

func (s Shortage) barriers() string {
	var parts []string
	all := sortedBarriers(s.Barriers)
	for _, b := range all[:min(len(all), maxListed+1)] {
		nodes := words.Count(s.Barriers[b], "node")
		parts = append(parts, map[BarrierKind]string{
			Unselected:       "the nodeSelector or node affinity excludes " + nodes,
			NotReady:         "the NotReady state excludes " + nodes,
			Cordoned:         "cordoning excludes " + nodes,
			Tainted:          "the taint " + b.Taint + " excludes " + nodes,
			ClaimedElsewhere: "a ResourceClaim that is already allocated on another node excludes " + nodes,
		}[b.Kind])
	}
	return words.Join(parts) + " that would be large enough"
}

// transientTaint matches the taints of a node that is unhealthy, still starting, or about to be removed. A model that
// tolerated these taints would be evicted, or would not start.
var transientTaint = regexp.MustCompile(`^(node\.(cloudprovider\.)?kubernetes\.io/|karpenter\.sh/|ToBeDeletedByClusterAutoscaler)|/agent-not-ready`)

// IsTransientTaint reports whether a taint marks a node that is unhealthy, still starting, or about to be removed.
func IsTransientTaint(taint string) bool { return transientTaint.MatchString(taint) }

// Fixes returns the suggested fixes, worded for a user in the given namespace. Each fix resolves the shortage on its
// own.
func (s Shortage) Fixes(namespace string, scalers ScalerLookup) []string {
	if s.problem != nil {
		return s.problem.fixes
	}
	var fixes []string
	// If the nodes are merely full, switching between a device plugin and DRA is a poor fix. It would also strand a
	// model whose volume is on one of those nodes.
	if s.Cause <= TooFewNodes {
		fixes = s.gpuNodes.fixes(s.Resource)
	}
	for _, b := range s.Lift {
		if IsTransientTaint(b.Taint) {
			fixes = append(fixes, "wait until the nodes no longer have the taint "+b.Taint)
			continue
		}
		fixes = append(fixes, map[BarrierKind]string{
			Unselected: "change the nodeSelector or node affinity",
			NotReady:   "repair the nodes that are not Ready",
			Cordoned:   "uncordon the nodes",
			Tainted:    "add a toleration for " + b.Taint,
		}[b.Kind])
	}
	one := s.largestPod.String()
	switch {
	case s.Cause == Releasing:
	case s.AddNodes > 0:
		fixes = append(fixes, fmt.Sprintf("add %s like %s", words.Count(s.AddNodes, "node"), s.Example))
	case s.isPinned && s.Cause > TooLarge:
		fixes = append(fixes, "replace the shared ResourceClaim with a ResourceClaimTemplate so that the Pods can use other nodes")
	case s.Cause == NoResource && isDevice(s.Resource):
		fixes = append(fixes, s.gpuNodes.fixesForMissingDevice(one)...)
	case s.Cause <= TooLarge:
		fixes = append(fixes, "add nodes with "+one)
	default:
		fixes = append(fixes, "add nodes with "+one+" that the Pods can be scheduled on")
	}
	if s.Spread {
		fixes = append(fixes, fmt.Sprintf("spread the model over several Pods with at most %d each", s.Largest))
	}
	if len(s.Remove) > 0 {
		fixes = append(fixes, removal(s.Remove, namespace, scalers))
	}
	if s.Lower > 0 {
		fixes = append(fixes, fmt.Sprintf("lower the Pods' %s requests to %s", s.Resource, Format(s.Resource, s.Lower)))
	}
	return fixes
}

func removal(owners []modelinfo.ID, namespace string, scalers ScalerLookup) string {
	verb := "scale down"
	var names []string
	for _, o := range owners {
		if o.Kind == "pod" || o.Kind == "job" {
			verb = "stop"
		}
		names = append(names, o.SeenFrom(namespace)+scalers.scalerNote(o))
	}
	if slices.ContainsFunc(owners, func(o modelinfo.ID) bool { return o.Kind == kindClaim }) {
		verb = "remove"
	}
	return verb + " " + words.Join(names)
}
