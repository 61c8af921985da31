// Package simulation tests the queue, limits, health checks and teams of the data plane where they meet. It has only tests, and
// package twin.
//
// Two real data planes run with a simulated clock, on a network in memory. Around them are simulated clients and engines, and
// a control plane that answers their reports of load. The simulation knows only what the clients have sent and what the engines
// have received. From that it keeps a count of its own, and checks the promises in promises_test.go after each step.
//
// The ordinary days in days_test.go add an autoscaler, and engines that come and go. Instead of the promises, they compare the
// same traffic with and without the rules that adapt to trouble.
//
// A seed decides the scenario and all that the clients do. It does not decide the order of goroutines or the random choices of
// the data planes, so a rare failure can need several runs:
//
//	go test ./proxy/internal/simulation -run TestRandom -seed=17 -seeds=1 -count=20
//	go test ./proxy/internal/simulation -run TestRandom -seeds=500
package simulation
