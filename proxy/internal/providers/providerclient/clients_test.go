package providerclient

import (
	"errors"
	"net/netip"
	"testing"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// The check is called as a function: no connection is opened.
func TestRangesOfTheClusterFollowTheConfiguration(t *testing.T) {
	c := NewClients(egress.Guard{Private: []netip.Prefix{netip.MustParsePrefix("34.118.224.9/32")}}, nil)
	for _, step := range []struct {
		ranges  string
		refused bool
	}{{"", false}, {`["34.118.224.0/20"]`, true}, {`{`, true}, {"", false}} {
		table := &routing.Table{Filters: map[string]*routing.Filter{}}
		if step.ranges != "" {
			table.Filters["ranges"] = &routing.Filter{Name: egress.ClusterFilter, Config: []byte(step.ranges)}
		}
		c.Configure(table)
		if err := c.egress.Load().guard.Control("tcp", "34.118.224.1:80", nil); errors.Is(err, egress.ErrRefused) != step.refused {
			t.Errorf("%+v: got %v", step, err)
		}
		if err := c.egress.Load().guard.Control("tcp", "34.118.224.9:80", nil); err != nil {
			t.Errorf("%+v: an allowed address gets %v", step, err)
		}
	}
}
