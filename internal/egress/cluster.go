package egress

import (
	"net/netip"
	"slices"
	"strings"
	"unicode"
)

const (
	// ClusterParameter is the GatewayClass parameter that lists cluster address ranges in addition to the ranges that
	// the cluster itself reports.
	ClusterParameter = "clusterRanges"
	// ClusterFilter is the name of the xDS filter that sends the cluster's address ranges to proxy Pods. Its
	// configuration is a JSON list of ranges.
	ClusterFilter = "cluster-ranges"
)

// ParseRanges parses a list of CIDR ranges and IP addresses that are separated by commas or spaces. It skips invalid
// entries.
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

// Public returns the sorted ranges that Guard.Cluster needs: it drops the ranges that are private anyway or that
// another range covers. In most clusters the result is empty, so Pods and nodes can come and go without changing the
// proxy Pods' configuration.
func Public(ranges []netip.Prefix) (needed []netip.Prefix) {
	ranges = slices.DeleteFunc(slices.Clone(ranges), func(p netip.Prefix) bool {
		return slices.ContainsFunc(private, func(outer netip.Prefix) bool { return covers(outer, p) })
	})
	// After sorting, each range comes after the ranges that cover it.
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
