package demand

import (
	"cmp"
	"context"
	"maps"
	"slices"
)

// Plane is a running proxy Pod of a Gateway that routes to a model, with the Pod's load report.
type Plane struct {
	// Name identifies the proxy Pod as NAMESPACE/POD.
	Name string
	// Report is the proxy Pod's load, keyed by model.
	Report Report
	// Missing explains why the Report is nil or may be stale, for example "is not connected". If it is set, only the
	// requests in the Report count.
	Missing string
	// CanReport is true if the proxy Pod has ever sent a Report. See Stored.CanReport.
	CanReport bool
}

// Total is a model's load, summed over all proxy Pods. Draining contains a zero count, and Hung contains a Pod, only if
// all proxy Pods agree.
type Total struct {
	Load
	// Missing explains which proxy Pod's requests are not counted. It is empty if the Total is complete. An incomplete
	// Total must never be used to take capacity away from a model.
	Missing string
	// ReplicaSizes maps each role's name to the concurrency limit of one replica of that role. The key "" has the limit
	// of one replica of the whole model.
	ReplicaSizes map[string]Size
}

// Source provides the current load of models.
type Source interface {
	// Total returns the load of the model with the given key, summed over all proxy Pods.
	Total(ctx context.Context, model string) (Total, error)
}

// Sum adds up a model's load from the reports of all proxy Pods.
func Sum(planes []Plane, model string) Total {
	if len(planes) == 0 {
		return Total{Missing: "no proxy Pod is running"}
	}
	var missing string
	loads := make([]Load, len(planes))
	for i, p := range planes {
		loads[i] = p.Report[model]
		if p.Missing != "" {
			missing = cmp.Or(missing, "proxy Pod "+p.Name+" "+p.Missing)
		}
	}
	total := Total{Load: Add(loads), Missing: missing}
	if missing != "" {
		maps.DeleteFunc(total.Draining, func(_ string, n int) bool { return n == 0 })
	}
	total.Hung = nil
	for _, pod := range loads[0].Hung {
		if missing == "" && !slices.ContainsFunc(loads, func(l Load) bool { return !slices.Contains(l.Hung, pod) }) {
			total.Hung = append(total.Hung, pod)
		}
	}
	return total
}

// Add returns the sum of several loads. A drain counts as finished only if it has finished in all of the loads. A
// server counts as hung if it is hung in any of them.
func Add(loads []Load) Load {
	var sum Load
	var sequences [Roles]Requests
	left, reports := map[string]int{}, map[string]int{}
	for _, l := range loads {
		for role := range Roles {
			sum.Requests[role].add(l.Requests[role])
			sequences[role].add(l.InSequences()[role])
			sum.Sizes[role] = BetterSize(sum.Sizes[role], l.Sizes[role])
		}
		for name, n := range l.ByName {
			if sum.ByName == nil {
				sum.ByName = map[string]int{}
			}
			sum.ByName[name] += n
		}
		if l.Claims != nil {
			sum.Claims = append(slices.Clone(l.Claims), sum.Claims...)
		}
		for drain, n := range l.Draining {
			left[drain] += n
			reports[drain]++
		}
		sum.Hung = append(sum.Hung, l.Hung...)
	}
	sum.SetSequences(sequences)
	sum.Claims = MergeSlotClaims(sum.Claims)
	for drain, n := range left {
		if n == 0 && reports[drain] < len(loads) {
			delete(left, drain)
		}
	}
	if len(left) > 0 {
		sum.Draining = left
	}
	slices.Sort(sum.Hung)
	sum.Hung = slices.Compact(sum.Hung)
	return sum
}
