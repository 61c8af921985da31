package upstream

import (
	"testing"

	"github.com/gangway-serving/gangway/proxy/routing"
)

// The data plane may have confirmed that the server gets no more requests.
func TestARequestFromBeforeADrainAvoidsItsServer(t *testing.T) {
	stays, leaves := routing.Server{Address: "192.0.2.1:80"}, routing.Server{Address: "192.0.2.2:80"}
	for name, next := range map[string][]routing.Server{"removed": {stays}, "draining": {stays, {Address: leaves.Address, Draining: true}}} {
		before := cluster(routing.Cluster{}, nil, stays, leaves)
		cluster(routing.Cluster{}, before, next...)
		for range 4 {
			if l, err := before.pick(&Delivery{}, 0); err != nil || l.Address != stays.Address {
				t.Fatalf("%s: the request got %+v, %v", name, l, err)
			}
		}
	}
}
