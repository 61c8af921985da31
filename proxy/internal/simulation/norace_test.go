//go:build !race

package simulation

const hasRaceDetector = false
