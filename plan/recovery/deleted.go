package recovery

import "slices"

// Incomplete describes a wanted role replica that lacks Pods and that Gangway is not deleting.
type Incomplete struct {
	// DeletionObserved is true if one of the role replica's Pods is terminating because another client deleted it.
	DeletionObserved bool
	// WasReady is true if one of the role replica's existing Pods has been Ready.
	WasReady bool
	// HasPods is true if some of the role replica's Pods exist.
	HasPods bool
	// GroupEmpty is true if the role replica's ServingGroup has no Pods.
	GroupEmpty bool
	// New is true if the spec did not include the role replica yet when the status was last written.
	New bool
}

// FindDeleted returns the indexes, in the units argument, of the role replicas that have lost a Pod. These are replicas
// that had all of their Pods when the status was last written. All units belong to one role. The had argument is the
// number of the role's replicas that had all Pods then, and the has argument is that number now.
//
// If more replicas are incomplete than have lost a Pod, FindDeleted selects the likeliest: first the replicas with a
// Pod that has been Ready, then the replicas with any Pods, and last the new replicas.
func FindDeleted(had, has int, units []Incomplete) []int {
	missing := had - has
	var order []int
	for i, u := range units {
		if u.DeletionObserved {
			missing--
		} else {
			order = append(order, i)
		}
	}
	if missing <= 0 {
		return nil
	}
	rank := func(i int) int {
		switch {
		case units[i].WasReady:
			return 0
		case units[i].HasPods:
			return 1
		case units[i].New:
			return 4
		case !units[i].GroupEmpty:
			return 2
		default:
			return 3
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return rank(a) - rank(b) })
	order = order[:min(missing, len(order))]
	slices.Sort(order)
	return order
}
