package egress

import (
	"net/netip"
	"slices"
	"strings"
	"unicode"
)

const (
	// ClusterParameter is the parameter of a GatewayClass that adds to the ranges which the cluster reports.
	ClusterParameter = "clusterRanges"
	// ClusterFilter gives them to data planes. Its configuration is a list of ranges in JSON.
	ClusterFilter = "cluster-ranges"
)

// ParseRanges reads a list of ranges and addresses with commas or spaces between them. It leaves out what is invalid.
func ParseRanges(list string) (ranges []netip.Prefix) {
	for item := range strings.FieldsFuncSeq(list, func(r rune) bool { return r == ',' || unicode.IsSpace(r) }) {
		if a, err := netip.ParseAddr(item); err == nil {
			a = canonical(a)
			ranges = append(ranges, netip.PrefixFrom(a, a.BitLen()))
		} else if p, err := netip.ParsePrefix(item); err == nil {
			ranges = append(ranges, p.Masked())
		}
	}
	return ranges
}

// Public returns the fewest of the ranges that a Guard needs as its Cluster, sorted. In most clusters these are none, so
// that Pods and nodes come and go without a change for the data planes.
func Public(ranges []netip.Prefix) (needed []netip.Prefix) {
	ranges = slices.DeleteFunc(slices.Clone(ranges), func(p netip.Prefix) bool {
		return slices.ContainsFunc(private, func(outer netip.Prefix) bool { return covers(outer, p) })
	})
	// A range follows the ones that cover it.
	slices.SortFunc(ranges, netip.Prefix.Compare)
	for _, p := range ranges {
		if len(needed) == 0 || !covers(needed[len(needed)-1], p) {
			needed = append(needed, p)
		}
	}
	return needed
}

func covers(outer, inner netip.Prefix) bool {
	return outer.Bits() <= inner.Bits() && outer.Contains(inner.Addr())
}
