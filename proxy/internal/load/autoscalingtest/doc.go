// Package autoscalingtest has only tests: the simulation behind make bench-autoscaling. It joins the real counts and reports of two
// data planes (package load) with the real rule (package autoscale), and compares that with the rules of other autoscalers.
// Clients, the queue, the servers and the clock are simulated, so that an hour of traffic takes a fraction of a second.
package autoscalingtest
