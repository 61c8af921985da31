package demand

import (
	"cmp"
	"context"
	"maps"
	"slices"
)

// Plane is a running data plane of a Gateway that routes to a model.
type Plane struct {
	// Name is NAMESPACE/POD.
	Name string
	// Report is by model.
	Report Report
	// Missing says why the Report is nil or may be old, as in "is not connected". Then only its requests count.
	Missing string
	// CanReport is as in Stored.
	CanReport bool
}

// Total is the load of a model in all data planes. Its Draining has a zero, and its Hung a Pod, only if all of them say so.
type Total struct {
	Load
	// Missing says whose requests are not counted; it is empty if the Total is complete. Nothing may be taken away from a
	// model because of an incomplete one.
	Missing string
	// ReplicaSizes has the size of a replica of each role by the role's name, and under "" that of a replica of the model.
	ReplicaSizes map[string]Size
}

// Source knows the load of models.
type Source interface {
	// Total returns that of the model with this Key.
	Total(ctx context.Context, model string) (Total, error)
}

// Sum returns the Total of a model.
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

// Add returns the sum of loads. A drain has ended only if it has in all of them; a server hangs if it does in one.
func Add(loads []Load) Load {
	sum := Load{SizesAreCurrent: slices.ContainsFunc(loads, func(l Load) bool { return l.SizesAreCurrent })}
	var sequences [Roles]Requests
	left, answers := map[string]int{}, map[string]int{}
	for _, l := range loads {
		for role := range Roles {
			sum.Requests[role].add(l.Requests[role])
			sequences[role].add(l.InSequences()[role])
			mayBeOutdated := l.Sizes[role].Origin == Measured && !l.SizesAreCurrent
			if !mayBeOutdated || !sum.SizesAreCurrent {
				sum.Sizes[role] = BetterSize(sum.Sizes[role], l.Sizes[role])
			}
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
			answers[drain]++
		}
		sum.Hung = append(sum.Hung, l.Hung...)
	}
	sum.SetSequences(sequences)
	sum.Claims = MergeSlotClaims(sum.Claims)
	for drain, n := range left {
		if n == 0 && answers[drain] < len(loads) {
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
