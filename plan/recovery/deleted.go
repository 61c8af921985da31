package recovery

import "slices"

// Incomplete is a wanted role replica that lacks Pods and is in no removal.
type Incomplete struct {
	// DeletionObserved is true if one of its Pods is terminating because another client deleted it.
	DeletionObserved bool
	// WasReady is true if one of its existing Pods has been Ready.
	WasReady bool
	// HasPods is true if some of its Pods exist.
	HasPods bool
	// GroupEmpty is true if its group has no Pods.
	GroupEmpty bool
	// New is true if the spec did not have it yet when the status was last written.
	New bool
}

// FindDeleted returns the indexes of the role replicas that were complete when the status was last written
// and have lost a Pod since. All units are of one role, of which had role replicas were complete then and
// has are now. When more units are incomplete than have lost a Pod, FindDeleted selects the likeliest
// ones: first those with a Pod that has been Ready, then those with Pods, and last those that are new.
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
