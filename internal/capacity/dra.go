package capacity

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
)

// This file determines which Pods hold the devices of Dynamic Resource Allocation (DRA). dra_requests.go and
// dra_offers.go determine which devices a Pod can get, and dra_pools.go expresses both as Amounts, so that the rest of
// the package counts DRA devices like device plugin resources.

// classPrefix is the prefix of the resource names under which this package counts DRA devices, such as
// deviceclass/gpu.nvidia.com.
const classPrefix = "deviceclass/"

// ResourceOf returns the resource name under which a DRA device is counted. As with the device plugin, each MIG profile
// is a separate resource.
func ResourceOf(d *dra.Device) corev1.ResourceName {
	return corev1.ResourceName(strings.TrimSuffix(classPrefix+d.UsualClass()+":"+d.Profile(), ":"))
}

// DRAObjects holds the Dynamic Resource Allocation objects that were read from a cluster, and records which objects
// could not be read.
type DRAObjects struct {
	Catalog   *dra.Catalog
	Claims    []resourcev1.ResourceClaim
	Templates []resourcev1.ResourceClaimTemplate

	// IsUnused is true if the cluster has no DRA devices and no Pod has a ResourceClaim. The other DRA objects are not
	// read in that case.
	IsUnused                                  bool
	UnreadClaims, UnreadTemplates, UnreadPods Unread
	Now                                       time.Time
}

// DRA relates a cluster's DRA devices to the Pods that use them. It is nil for a cluster that does not serve the DRA
// API, and its exported methods accept a nil receiver.
type DRA struct {
	DRAObjects
	claims    map[types.NamespacedName]*resourcev1.ResourceClaim
	templates map[types.NamespacedName]*resourcev1.ResourceClaimSpec
	pods      map[types.NamespacedName]*corev1.Pod
	offers    *offers

	// held maps each holder to its allocated devices. A holder is a Pod that a ResourceClaim is reserved for, or a
	// placeholder Pod that represents the claim.
	held      map[*corev1.Pod][]*dra.Device
	holdersOn map[string][]*corev1.Pod
	holdersOf map[*resourcev1.ResourceClaim][]*corev1.Pod
}

// NewDRA indexes the DRA objects and determines which Pods hold which devices. It keeps pointers into the objects and
// into pods, which must be the same slice that New and NewLimits receive.
func NewDRA(objects DRAObjects, pods []corev1.Pod) *DRA {
	d := &DRA{
		DRAObjects: objects, offers: &offers{catalog: objects.Catalog, byKey: map[string]*offer{}},
		claims: map[types.NamespacedName]*resourcev1.ResourceClaim{}, templates: map[types.NamespacedName]*resourcev1.ResourceClaimSpec{},
		pods: map[types.NamespacedName]*corev1.Pod{}, held: map[*corev1.Pod][]*dra.Device{},
		holdersOn: map[string][]*corev1.Pod{}, holdersOf: map[*resourcev1.ResourceClaim][]*corev1.Pod{},
	}
	d.add(objects.Templates, objects.Claims)
	for i := range pods {
		// Unscheduled Pods are included, because a Pod receives the ResourceClaim for an extended resource before its
		// status shows the claim.
		if pod := &pods[i]; len(objects.Claims) > 0 && !isFinished(pod) && (podstate.UsesClaims(pod) || pod.Spec.NodeName == "") {
			d.pods[nameOf(pod)] = pod
		}
	}
	for i := range objects.Claims {
		if claim := &objects.Claims[i]; claim.Status.Allocation != nil {
			d.addHolders(claim)
		}
	}
	return d
}

func nameOf(object metav1.Object) types.NamespacedName {
	return types.NamespacedName{Namespace: object.GetNamespace(), Name: object.GetName()}
}

func (d *DRA) add(templates []resourcev1.ResourceClaimTemplate, claims []resourcev1.ResourceClaim) {
	for i := range templates {
		d.templates[nameOf(&templates[i])] = &templates[i].Spec.Spec
	}
	for i := range claims {
		d.claims[nameOf(&claims[i])] = cmp.Or(d.claims[nameOf(&claims[i])], &claims[i])
	}
}

// WithTemplates returns the view as it would be after the given ResourceClaimTemplates are created.
func (v View) WithTemplates(templates ...resourcev1.ResourceClaimTemplate) View {
	return v.WithClaims(templates, nil)
}

// WithClaims is like WithTemplates, and also adds ResourceClaims that do not exist yet.
func (v View) WithClaims(templates []resourcev1.ResourceClaimTemplate, claims []resourcev1.ResourceClaim) View {
	if v.DRA == nil {
		return v
	}
	d := *v.DRA
	d.templates, d.claims = maps.Clone(d.templates), maps.Clone(d.claims)
	d.add(templates, claims)
	v.DRA, v.Limits = &d, v.Limits.with(&d)
	if v.Cluster != nil {
		cluster := *v.Cluster
		cluster.DRA, cluster.Limits = v.DRA, v.Limits
		v.Cluster = &cluster
	}
	return v
}

func (d *DRA) addHolders(claim *resourcev1.ResourceClaim) {
	var holders []*corev1.Pod
	needsPlaceholder, isReleased := false, len(claim.Status.ReservedFor) > 0
	for _, consumer := range claim.Status.ReservedFor {
		isPod := consumer.APIGroup == "" && consumer.Resource == string(corev1.ResourcePods)
		switch pod := d.pod(claim.Namespace, consumer.Name, consumer.UID); {
		case isPod && pod != nil:
			holders = append(holders, pod)
		case !isPod || d.UnreadPods.has(claim.Namespace):
			needsPlaceholder, isReleased = true, false
		}
	}
	var node string
	if len(holders) > 0 {
		node = holders[0].Spec.NodeName
	}
	allocated := d.allocated(claim, node)
	if needsPlaceholder || len(holders) == 0 {
		holder := placeholder(claim)
		if isReleased {
			// Kubernetes frees the devices shortly after the claim's last Pod is deleted. Marking the holder as
			// terminating keeps a second model from being swapped out in the meantime.
			holder.DeletionTimestamp = cmp.Or(claim.DeletionTimestamp, &metav1.Time{Time: d.Now})
		}
		holders = append(holders, holder)
	}
	d.holdersOf[claim] = holders
	for _, holder := range holders {
		for _, device := range allocated {
			if len(d.heldOn(holder, device.Node)) == 0 {
				d.holdersOn[device.Node] = append(d.holdersOn[device.Node], holder)
			}
			d.held[holder] = append(d.held[holder], device)
		}
	}
}

// pod returns the Pod with the given name and UID. It returns nil if that Pod was deleted, has finished, or was
// replaced by another Pod with the same name.
func (d *DRA) pod(namespace, name string, uid types.UID) *corev1.Pod {
	if pod := d.pods[types.NamespacedName{Namespace: namespace, Name: name}]; pod != nil && pod.UID == uid {
		return pod
	}
	return nil
}

// kindClaim is the kind in the owner reference of a placeholder Pod, which represents a ResourceClaim.
const kindClaim = "resourceclaim"

// placeholder returns a fake Pod that represents a ResourceClaim wherever this package expects a Pod that holds
// resources. It has the highest priority, so it cannot be preempted.
func placeholder(claim *resourcev1.ResourceClaim) *corev1.Pod {
	return &corev1.Pod{
		Namespace: claim.Namespace, OwnerReferences: []metav1.OwnerReference{{Kind: kindClaim, Name: claim.Name, Controller: new(true)}},
		Spec: corev1.PodSpec{Priority: new(int32(math.MaxInt32))},
	}
}

// IsPlaceholder reports whether a device holder is a fake Pod that represents a ResourceClaim whose user is not a known
// Pod.
func IsPlaceholder(holder *corev1.Pod) bool {
	return len(holder.OwnerReferences) == 1 && holder.OwnerReferences[0].Kind == kindClaim
}

// allocated returns the devices that a ResourceClaim holds exclusively. A device that is not listed in any readable
// ResourceSlice is assumed to be on the given node.
func (d *DRA) allocated(claim *resourcev1.ResourceClaim, node string) (all []*dra.Device) {
	for _, result := range claim.Status.Allocation.Devices.Results {
		if ptr.Deref(result.AdminAccess, false) {
			continue
		}
		id := dra.ID{Driver: result.Driver, Pool: result.Pool, Name: result.Device}
		device := d.Catalog.Device(id)
		if device == nil {
			device = &dra.Device{ID: id, Node: node, Spec: &resourcev1.Device{Name: id.Name}}
			if quotaUsage(&claim.Spec, dra.ClassMIG) > 0 {
				device.Spec.Attributes = map[resourcev1.QualifiedName]resourcev1.DeviceAttribute{"type": {StringValue: new(dra.TypeMIG)}}
			}
		}
		if device.Node != "" {
			all = append(all, device)
		}
	}
	return all
}

func (d *DRA) heldOn(holder *corev1.Pod, node string) []*dra.Device {
	return slices.DeleteFunc(slices.Clone(d.held[holder]), func(device *dra.Device) bool { return device.Node != node })
}

// Holding lists the DRA devices that a holder has on one node. The holder is a Pod, or a fake Pod that represents a
// ResourceClaim (see IsPlaceholder). Holders that share a claim have the same devices.
type Holding struct {
	Holder  *corev1.Pod
	Devices []*dra.Device
}

// Holdings returns the holders of a node's DRA devices, each with the devices that it holds there.
func (d *DRA) Holdings(node string) (all []Holding) {
	if d == nil {
		return nil
	}
	for _, holder := range d.holdersOn[node] {
		all = append(all, Holding{holder, d.heldOn(holder, node)})
	}
	return all
}

// Provides reports whether a scheduled Pod holds known DRA devices in place of an extended resource that it requests.
func (d *DRA) Provides(pod *corev1.Pod, resource corev1.ResourceName) bool {
	status := pod.Status.ExtendedResourceClaimStatus
	return d != nil && status != nil && len(d.held[pod]) > 0 &&
		slices.ContainsFunc(status.RequestMappings, func(m corev1.ContainerExtendedResourceRequest) bool { return m.ResourceName == string(resource) })
}

// HasUnreadClaims reports whether devices could be allocated to ResourceClaims that the caller is not permitted to
// list.
func (d *DRA) HasUnreadClaims() bool { return d != nil && d.UnreadClaims.Any }

// Devices returns the catalog of the cluster's DRA devices and DeviceClasses, which can be nil.
func (d *DRA) Devices() *dra.Catalog {
	if d == nil {
		return nil
	}
	return d.Catalog
}
