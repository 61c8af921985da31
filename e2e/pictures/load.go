package main

import (
	"fmt"
	"strings"
)

// drawLoad draws the timeline of make bench-autoscaling. Each line has the second, the load, and then for the ModelAutoscaler
// and the HPA the replicas and the waiting requests.
func drawLoad(timeline string) (*drawing, error) {
	var rows [][6]float64
	for line := range strings.Lines(timeline) {
		var r [6]float64
		if _, err := fmt.Sscan(line, &r[0], &r[1], &r[2], &r[3], &r[4], &r[5]); err != nil {
			return nil, fmt.Errorf("line %d is not one of a timeline: %w", len(rows)+1, err)
		}
		rows = append(rows, r)
	}
	const left, width, top, height, step, minutes = 60.0, 550.0, 76.0, 80.0, 116.0, 30
	d := &drawing{width: 640, height: top + 3*step, title: "Load increases fourfold (simulated servers with a 5-minute startup)"}
	d.text("strong", 16, 24, d.title)
	classes := []string{"new", "old"}
	for i, name := range []string{"ModelAutoscaler", "HPA"} {
		d.rect(classes[i], left+130*float64(i), 38, 10, 10, 2)
		d.text("muted", left+130*float64(i)+16, 47, name)
	}
	x := func(second float64) float64 { return left + width*second/60/minutes }
	for n, panel := range []struct {
		title   string
		columns []int
	}{{"load (concurrent requests without queuing)", []int{1}}, {"desired replicas", []int{2, 3}}, {"waiting requests", []int{4, 5}}} {
		bottom, highest := top+step*float64(n)+height, 1.0
		for _, r := range rows {
			for _, column := range panel.columns {
				highest = max(highest, r[column])
			}
		}
		d.text("", left, bottom-height-8, panel.title)
		d.text("muted end", left-8, bottom-height+4, fmt.Sprint(highest))
		d.text("muted end", left-8, bottom+4, "0")
		d.line("line", left, bottom, left+width, bottom)
		for i, column := range panel.columns {
			var points strings.Builder
			for _, r := range rows {
				fmt.Fprintf(&points, "%.0f,%.0f ", x(r[0]), bottom-height*r[column]/highest)
			}
			fmt.Fprintf(&d.body, `<polyline class="%s" style="fill: none; stroke-width: 2" points="%s"/>`+"\n", classes[i], points.String())
		}
	}
	for minute := 0; minute <= minutes; minute += 5 {
		d.text("muted middle", x(float64(minute)*60), d.height-16, fmt.Sprint(minute, " min"))
	}
	return d, nil
}
