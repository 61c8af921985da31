package capacity

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/words"
)

// claimProblem is a reason why a Pod cannot get its DRA devices, no matter how many are free.
type claimProblem struct {
	// The lack field completes the phrase "waiting for". The why field is a sentence that explains the problem.
	lack, why string
	fixes     []string
	// lacksGPUDriver is true if the first suggested fix is to install a DRA driver for GPUs. driver is the driver's name, if it is
	// known.
	lacksGPUDriver bool
	driver         string
}

// withoutDriver records that the problem's first fix is to install the DRA driver for a DeviceClass, and returns p. It
// ignores classes that are not for GPUs.
func (p *claimProblem) withoutDriver(class string) *claimProblem {
	if dra.IsGPUClass(class) {
		p.lacksGPUDriver, p.driver = true, driverOf(class)
	}
	return p
}

func newProblem(lack, why string, fixes ...string) *claimProblem {
	return &claimProblem{lack: lack, why: why, fixes: fixes}
}

const installDriver = "install or restart the vendor's DRA driver on nodes that have the hardware"

func listed(names []string) string { return words.Join(words.Limit(names, maxListed+1, "%d more")) }

// deviceRequest is one device request in a ResourceClaim. It has several options if it uses firstAvailable.
type deviceRequest struct {
	resource corev1.ResourceName
	options  []option
}

// option is one alternative of a device request: the matching devices, and how many of them are requested. A count of 0
// requests all matching devices on the Pod's node.
type option struct {
	*offer
	count int64
}

// on returns the devices on a node that the request can get, and the smallest number of them that satisfies the
// request. The count is 0 if the node has too few devices.
func (r deviceRequest) on(node string) (candidates []*dra.Device, count int64) {
	for _, o := range r.options {
		offered := int64(len(o.byNode[node]))
		includesTainted := o.count == 0 && o.withTaints.Has(node)
		if needed := cmp.Or(o.count, offered); offered > 0 && needed <= offered && !includesTainted {
			count = min(cmp.Or(count, needed), needed)
		}
		candidates = union(candidates, o.byNode[node])
	}
	return candidates, count
}

// least returns how many devices the request needs on the node where it needs the fewest.
func (r deviceRequest) least() (count int64) {
	for _, o := range r.options {
		needed := o.count
		if needed == 0 {
			for _, offered := range o.byNode {
				needed = min(cmp.Or(needed, maxAmount), int64(len(offered)))
			}
		}
		count = min(cmp.Or(count, maxAmount), max(1, needed))
	}
	return count
}

// union returns the devices in either list. The result can share memory with an argument, so the caller must not change it.
func union(a, b []*dra.Device) []*dra.Device {
	if len(a) == 0 {
		return b
	}
	a = slices.Clip(a)
	for _, d := range b {
		if !slices.Contains(a, d) {
			a = append(a, d)
		}
	}
	return a
}

// podClaim is an entry in a Pod's spec.resourceClaims, with the objects that it refers to.
type podClaim struct {
	// spec is the ResourceClaim's spec, or nil if neither the claim nor its template was found.
	spec *resourcev1.ResourceClaimSpec
	// object is the ResourceClaim. It is nil if the claim does not exist, such as before Kubernetes has created it from
	// its template.
	object *resourcev1.ResourceClaim
	// source is the name of the ResourceClaimTemplate or, for a shared claim, the name of the ResourceClaim. A shared
	// claim is a claim that does not belong to a single Pod.
	source   types.NamespacedName
	isShared bool
}

func (d *DRA) claimsOf(pod *corev1.Pod) (all []podClaim) {
	if d == nil {
		return nil
	}
	for _, entry := range pod.Spec.ResourceClaims {
		c := podClaim{isShared: entry.ResourceClaimName != nil}
		c.source = types.NamespacedName{Namespace: pod.Namespace, Name: ptr.Deref(cmp.Or(entry.ResourceClaimName, entry.ResourceClaimTemplateName), "")}
		if c.isShared {
			c.object = d.claims[c.source]
		} else {
			c.spec = d.templates[c.source]
		}
		for _, status := range pod.Status.ResourceClaimStatuses {
			if status.Name == entry.Name && status.ResourceClaimName != nil {
				c.object = d.claims[types.NamespacedName{Namespace: pod.Namespace, Name: *status.ResourceClaimName}]
			}
		}
		if c.object != nil {
			c.spec = &c.object.Spec
		}
		all = append(all, c)
	}
	return all
}

// deviceNeeds lists the device requests of a set of ResourceClaims, and any problem that keeps them from being
// satisfied.
type deviceNeeds struct {
	// counted lists the requests that the estimate checks, and uncounted lists the requests that it leaves to the
	// scheduler.
	counted, uncounted []deviceRequest
	problem            *claimProblem
	notCounted         []string
	selectorFailure    error
}

// needsOfPod returns the device requests of a Pod's claims. A selector that fails on some devices stops the scheduler
// only if the scheduler reaches one of those devices, which depends on the Pod's other constraints. The failure
// therefore counts as a problem only once the scheduler reports an error.
func (d *DRA) needsOfPod(pod *corev1.Pod, claims []podClaim) deviceNeeds {
	n := d.needsOf(claims)
	isSchedulerError := func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodScheduled && c.Reason == corev1.PodReasonSchedulerError
	}
	switch {
	case n.selectorFailure == nil:
	case slices.ContainsFunc(pod.Status.Conditions, isSchedulerError):
		n.problem = cmp.Or(n.problem, newProblem(
			"a valid device selector", n.selectorFailure.Error(), "use a claim whose selector first checks for the attribute with has()"))
	default:
		n.notCounted = append(n.notCounted, fmt.Sprintf("errors that can stop the scheduler (%v)", n.selectorFailure))
	}
	return n
}

func (d *DRA) needsOf(claims []podClaim) (n deviceNeeds) {
	for _, c := range claims {
		kind, unread := "ResourceClaimTemplate", d.UnreadTemplates
		if c.isShared {
			kind, unread = "ResourceClaim", d.UnreadClaims
		}
		switch {
		case d.IsUnused:
			n.problem = newProblem("a DRA driver", "the Pods have resourceClaims, but no node offers DRA devices", installDriver)
			n.problem.lacksGPUDriver = true // The claims were not read, but most claims are for GPUs.
		case c.spec == nil && unread.has(c.source.Namespace):
			n.notCounted = append(n.notCounted, fmt.Sprintf("DRA devices (you do not have permission to list %ss)", kind))
		case c.spec == nil:
			n.problem = cmp.Or(n.problem, newProblem("a "+kind, fmt.Sprintf("%s %s does not exist in namespace %s", kind, c.source.Name, c.source.Namespace),
				"create it", "correct its name in the Pod template's resourceClaims"))
		default:
			for i := range c.spec.Devices.Requests {
				n.add(d.offers, &c.spec.Devices.Requests[i])
			}
			if len(c.spec.Devices.Constraints) > 0 {
				n.notCounted = append(n.notCounted, "constraints between DRA devices")
			}
		}
	}
	return n
}

func (n *deviceNeeds) add(offers *offers, request *resourcev1.DeviceRequest) {
	var r deviceRequest
	var uncounted string
	for _, alternative := range dra.Alternatives(request) {
		o := option{offers.of(&alternative), alternative.Count}
		if alternative.AllocationMode == resourcev1.DeviceAllocationModeAll {
			o.count = 0
		}
		if alternative.Capacity != nil {
			n.notCounted = append(n.notCounted, "capacity requests for DRA devices")
		}
		n.selectorFailure = cmp.Or(n.selectorFailure, o.selectorFailure)
		r.options, uncounted = append(r.options, o), cmp.Or(uncounted, o.uncounted)
	}
	if len(r.options) == 0 {
		return // This is a kind of request from a newer Kubernetes release.
	}
	first := r.options[0]
	if possible := slices.DeleteFunc(slices.Clone(r.options), func(o option) bool { return o.problem != nil }); len(possible) > 0 {
		r.options = possible
	} else {
		n.problem = cmp.Or(n.problem, first.problem)
	}
	r.resource = r.options[0].resource
	switch {
	case request.Exactly != nil && ptr.Deref(request.Exactly.AdminAccess, false): // Admin access can use devices that are already allocated.
	case uncounted != "":
		n.uncounted, n.notCounted = append(n.uncounted, r), append(n.notCounted, uncounted)
	default:
		n.counted = append(n.counted, r)
	}
}

// Requests returns the resources that a Pod requests, like the package-level Requests, and adds the devices of the
// Pod's ResourceClaims.
func (d *DRA) Requests(pod *corev1.Pod) Amounts {
	requests, needs := Requests(pod), d.needsOf(d.claimsOf(pod))
	for _, r := range slices.Concat(needs.counted, needs.uncounted) {
		requests[r.resource] += r.least()
	}
	return requests
}

// Products returns the GPU products that the selectors of a Pod's claims allow. It is empty for claims without selectors.
func (d *DRA) Products(pod *corev1.Pod) []string {
	products := sets.New[string]()
	for _, r := range d.needsOf(d.claimsOf(pod)).counted {
		for _, o := range r.options {
			products.Insert(o.products...)
		}
	}
	return sets.List(products)
}

// problemOf returns the first reason why any of the Pods cannot get its DRA devices no matter how many are free, or
// nil.
func (d *DRA) problemOf(pods []*corev1.Pod) *claimProblem {
	for _, pod := range pods {
		unallocated := slices.DeleteFunc(d.claimsOf(pod), func(c podClaim) bool { return c.object != nil && c.object.Status.Allocation != nil })
		if problem := d.needsOfPod(pod, unallocated).problem; problem != nil {
			return problem
		}
	}
	return nil
}
