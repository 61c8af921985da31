package scaletozero

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/gateway/internal/swapping"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

func TestAModelIsSpareOnlyIfAllDataPlanesSaySo(t *testing.T) {
	for other, want := range map[demand.Use]bool{demand.Spare: true, demand.Released: true, demand.Busy: false, demand.Quiet: false, "": false} {
		reports := []ProxyReport{
			{Name: "a", State: demand.Active, Use: demand.Spare.Since(time.Now()), Replica: "leader", Configured: true},
			{Name: "b", State: demand.Active, Use: string(other), Replica: "leader", Configured: true},
		}
		s := SwappableModel{Idle: time.Hour, Reports: reports}
		if c := s.idleCondition(swapping.Decision{}, time.Now()); c.Status != metav1.ConditionFalse || want != (c.Reason == swapstate.ReasonSpare) {
			t.Errorf("beside a data plane that says %q: %+v", other, c)
		}
	}
}
