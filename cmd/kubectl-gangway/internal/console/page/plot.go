package page

// This file converts time series into SVG paths.

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

// plotWidth and plotHeight are the size of the SVG's viewBox. The page stretches the plot to fit.
const (
	plotWidth  = 600
	plotHeight = 100
)

// maxPlotGap is the longest interval between two points that is connected by a line. A longer interval is left blank,
// because the values during it are unknown.
const maxPlotGap = 15 * time.Second

// plotPoint is a value at a point in time. A NaN value interrupts the line.
type plotPoint struct {
	Time  time.Time
	Value float64
}

// curve holds the SVG paths of one series: the line, and the area below it.
type curve struct{ Line, Area string }

// plot holds curves that share the same axes.
type plot struct {
	Curves []curve
	// Top is the value at the top of the vertical axis, which starts at 0.
	Top float64
}

// drawPlot plots the series between two times. The top of the vertical axis is a round number, and at least minTop so
// that noise looks small.
func drawPlot(from, to time.Time, minTop float64, series ...[]plotPoint) plot {
	p := plot{Top: minTop}
	for _, point := range slices.Concat(series...) {
		if !point.Time.Before(from) && point.Value > p.Top {
			p.Top = roundUp(point.Value)
		}
	}
	for _, points := range series {
		var line, area strings.Builder
		for _, run := range runsOf(points, from) {
			x := func(point plotPoint) int { return int(plotWidth * point.Time.Sub(from) / max(to.Sub(from), 1)) }
			y := func(point plotPoint) int { return plotHeight - int(math.Round(plotHeight*point.Value/p.Top)) }
			var path []byte
			for i, point := range run {
				if isLevel := i > 0 && i < len(run)-1 && y(run[i-1]) == y(point) && y(run[i+1]) == y(point); !isLevel {
					path = fmt.Appendf(path, " %d,%d", x(point), y(point))
				}
			}
			fmt.Fprintf(&line, "M%sh0", path[1:]) // The SVG command h0 draws a line of length zero, which makes a single point visible because the line caps are round.
			fmt.Fprintf(&area, "M%d,%d%sV%dZ", x(run[0]), plotHeight, path, plotHeight)
		}
		p.Curves = append(p.Curves, curve{line.String(), area.String()})
	}
	return p
}

// runsOf splits the points at or after from into runs that are each drawn as one unbroken line.
func runsOf(points []plotPoint, from time.Time) (runs [][]plotPoint) {
	isOpen := false
	for i, point := range points {
		switch {
		case math.IsNaN(point.Value) || point.Time.Before(from):
			isOpen = false
		case isOpen && point.Time.Sub(points[i-1].Time) <= maxPlotGap:
			runs[len(runs)-1] = append(runs[len(runs)-1], point)
		default:
			runs, isOpen = append(runs, []plotPoint{point}), true
		}
	}
	return runs
}

// roundUp rounds a positive value up to a round number whose half is also round, for the labels of an axis.
func roundUp(value float64) float64 {
	unit := math.Pow(10, math.Floor(math.Log10(value)))
	for _, factor := range []float64{1, 2, 4, 6, 8} {
		if factor*unit >= value {
			return factor * unit
		}
	}
	return 10 * unit
}
