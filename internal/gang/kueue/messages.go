package kueue

import (
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
)

// Kueue reports why a Workload waits only in the message of the QuotaReserved condition. Only this file and advice.go
// parse that message. An example:
//
//	couldn't assign flavors to pod set main: flavor a100 doesn't match node affinity, insufficient unused quota for nvidia.com/gpu in flavor h100, 2 more needed

const podSetPrefix = "couldn't assign flavors to pod set "

var (
	lacksUnusedQuota = regexp.MustCompile(`insufficient unused quota for (\S+) in flavor (\S+), (\S+) more needed`)
	exceedsQuota     = regexp.MustCompile(`insufficient quota for \S+ in flavor ([^\s,]+)`)
	namesFlavor      = regexp.MustCompile(`[Ff]lavor "?([\w.-]*\w)`)
	lacksNodes       = regexp.MustCompile(`topology "[^"]+" (doesn't allow|allows) to fit`)
	lacksResource    = regexp.MustCompile(`unavailable in ClusterQueue`)
)

// IsPreempting reports whether a message says that Kueue is already freeing quota for the Workload.
func IsPreempting(message string) bool { return strings.Contains(message, "Pending the preemption") }

// LacksCapacity reports whether a message says that other Workloads are using the quota or the nodes, and that freeing
// them would help.
func LacksCapacity(message string) bool {
	return !lacksResource.MatchString(message) && (lacksUnusedQuota.MatchString(message) || lacksNodes.MatchString(message))
}

// Rejection describes why one PodSet does not fit, as parsed from Kueue's message.
type Rejection struct {
	// Flavors contains the flavors that Kueue has tried. The value is true if the PodSet would fit once enough quota is free.
	Flavors    map[string]bool
	Shortfalls []Shortfall
}

// Shortfall is how much more unused quota a PodSet needs for one resource in one flavor.
type Shortfall struct {
	Flavor   string
	Resource corev1.ResourceName
	Amount   resource.Quantity
}

// ParseRejections returns the rejection of each PodSet that a message names.
func ParseRejections(message string) map[string]Rejection {
	all := map[string]Rejection{}
	for _, part := range strings.Split(message, podSetPrefix)[1:] {
		podSet, reasons, _ := strings.Cut(part, ": ")
		r := Rejection{Flavors: map[string]bool{}}
		for _, match := range namesFlavor.FindAllStringSubmatch(reasons, -1) {
			r.Flavors[match[1]] = false
		}
		for _, match := range lacksUnusedQuota.FindAllStringSubmatch(reasons, -1) {
			if amount, err := resource.ParseQuantity(match[3]); err == nil {
				r.Flavors[match[2]] = true
				r.Shortfalls = append(r.Shortfalls, Shortfall{Flavor: match[2], Resource: corev1.ResourceName(match[1]), Amount: amount})
			}
		}
		for _, match := range exceedsQuota.FindAllStringSubmatch(reasons, -1) {
			r.Flavors[match[1]] = false
		}
		all[podSet] = r
	}
	return all
}
