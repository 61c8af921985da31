// Package autoscalingtest contains only tests: the simulation that make bench-autoscaling runs. It connects the real
// load counting and reporting of two proxy Pods (package load) to the real scaling algorithm (package autoscale), and
// compares the result with the algorithms of other autoscalers. Clients, the queue, the servers and the clock are
// simulated, so an hour of traffic takes a fraction of a second.
package autoscalingtest
