package page

import (
	"math"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestLinesBreakWhereNothingIsKnown(t *testing.T) {
	at := func(second int64, value float64) plotPoint { return plotPoint{time.Unix(second, 0), value} }
	got := drawPlot(time.Unix(0, 0), time.Unix(60, 0), 4,
		[]plotPoint{at(-2, 900), at(0, 0), at(2, 5), at(4, 5), at(6, 5), at(8, math.NaN()), at(10, 3), at(58, 6), at(60, 0)}, nil)
	want := plot{Top: 6, Curves: []curve{{
		Line: "M0,100 20,17 60,17h0M100,50h0M580,0 600,100h0",
		Area: "M0,100 0,100 20,17 60,17V100ZM100,100 100,50V100ZM580,100 580,0 600,100V100Z",
	}, {}}}
	if err := gangwaytesting.Equal(want, got); err != nil {
		t.Error(err)
	}
}
