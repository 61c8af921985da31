// Package adaptive lets the simulation of data planes run the same traffic with and without the rules that adapt to trouble.
package adaptive

// Off turns off the rules that no setting can: newest first, and the quarantine. Only tests set it, while no data
// plane runs.
var Off bool
