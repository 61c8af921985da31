package cluster

import (
	"net/netip"
	"strings"
	"testing"
)

func TestDemoAndTestsShareNoNameAndNoAddress(t *testing.T) {
	demo, tests := NetworkOf("/clone/.cluster"), NetworkOf("/clone/.cluster-gateway")
	if strings.HasPrefix(demo.Prefix, tests.Prefix) || strings.HasPrefix(tests.Prefix, demo.Prefix) {
		t.Errorf("with the prefixes %q and %q, one cluster removes the namespaces of the other as leftovers", demo.Prefix, tests.Prefix)
	}
	addresses := func(n Network) []netip.Prefix {
		return append(n.CIDRs(), netip.MustParsePrefix(n.MachineIP+"/32"), netip.MustParsePrefix(n.RouterIP+"/32"))
	}
	for _, ofDemo := range addresses(demo) {
		for _, ofTests := range addresses(tests) {
			if ofDemo.Overlaps(ofTests) {
				t.Errorf("%s of the demo overlaps %s of the tests", ofDemo, ofTests)
			}
		}
	}
}
