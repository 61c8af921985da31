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

// This file determines who holds the devices of Dynamic Resource Allocation. dra_requests.go determines which devices a Pod can
// get, and dra_pools.go expresses both as Amounts, so that the rest of the package counts DRA devices like device plugin
// resources.

// classPrefix begins the names of the resources that stand for DRA devices, such as deviceclass/gpu.nvidia.com.
const classPrefix = "deviceclass/"

// ResourceOf returns the name under which a device is counted. As with the device plugin, each MIG profile is a resource of its own.
func ResourceOf(d *dra.Device) corev1.ResourceName {
	return corev1.ResourceName(strings.TrimSuffix(classPrefix+d.UsualClass()+":"+d.Profile(), ":"))
}

// DRAObjects are the objects of Dynamic Resource Allocation.
type DRAObjects struct {
	Catalog   *dra.Catalog
	Claims    []resourcev1.ResourceClaim
	Templates []resourcev1.ResourceClaimTemplate

	// IsUnused means that the cluster has no devices and no Pod has a claim, so nothing else was read.
	IsUnused                                  bool
	UnreadClaims, UnreadTemplates, UnreadPods Unread
	Now                                       time.Time
}

// DRA relates a cluster's devices to its Pods. It is nil for a cluster that does not serve the API, and its exported methods accept that.
type DRA struct {
	DRAObjects
	claims    map[types.NamespacedName]*resourcev1.ResourceClaim
	templates map[types.NamespacedName]*resourcev1.ResourceClaimSpec
	pods      map[types.NamespacedName]*corev1.Pod
	offers    *offers

	// A holder is a Pod that a claim is reserved for, or the placeholder of a claim.
	held      map[*corev1.Pod][]*dra.Device
	holdersOn map[string][]*corev1.Pod
	holdersOf map[*resourcev1.ResourceClaim][]*corev1.Pod
}

// NewDRA keeps pointers into the objects and into pods, which must be the same slice that New and NewLimits receive.
func NewDRA(objects DRAObjects, pods []corev1.Pod) *DRA {
	d := &DRA{
		DRAObjects: objects, offers: &offers{catalog: objects.Catalog, byKey: map[string]*offer{}},
		claims: map[types.NamespacedName]*resourcev1.ResourceClaim{}, templates: map[types.NamespacedName]*resourcev1.ResourceClaimSpec{},
		pods: map[types.NamespacedName]*corev1.Pod{}, held: map[*corev1.Pod][]*dra.Device{},
		holdersOn: map[string][]*corev1.Pod{}, holdersOf: map[*resourcev1.ResourceClaim][]*corev1.Pod{},
	}
	d.add(objects.Templates, objects.Claims)
	for i := range pods {
		// A Pod receives the claim for an extended resource before its status says so.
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

// WithTemplates returns the view as it would be after some ResourceClaimTemplates are created.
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
			// Kubernetes frees the devices a moment after the last Pod has gone. Marking the holder as terminating keeps a second model from
			// being swapped out in the meantime.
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

// pod returns nil if the Pod is gone, has finished, or was replaced by another with the same name.
func (d *DRA) pod(namespace, name string, uid types.UID) *corev1.Pod {
	if pod := d.pods[types.NamespacedName{Namespace: namespace, Name: name}]; pod != nil && pod.UID == uid {
		return pod
	}
	return nil
}

// kindClaim is the owner kind of a placeholder.
const kindClaim = "resourceclaim"

// placeholder represents a claim wherever the package expects a Pod that holds something. It cannot be preempted.
func placeholder(claim *resourcev1.ResourceClaim) *corev1.Pod {
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: claim.Namespace, OwnerReferences: []metav1.OwnerReference{{Kind: kindClaim, Name: claim.Name, Controller: new(true)}},
		},
		Spec: corev1.PodSpec{Priority: new(int32(math.MaxInt32))},
	}
}

// IsPlaceholder reports whether a holder represents a claim that has no known Pod.
func IsPlaceholder(holder *corev1.Pod) bool {
	return len(holder.OwnerReferences) == 1 && holder.OwnerReferences[0].Kind == kindClaim
}

// allocated returns the devices that a claim holds exclusively. A device that no readable slice lists is assumed to be on the given node.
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

// Holding is the devices that a holder has on one node. Holders that share a claim have the same devices.
type Holding struct {
	Holder  *corev1.Pod
	Devices []*dra.Device
}

// Holdings returns who holds the devices of a node.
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

// HasUnreadClaims reports whether claims that the reader may not list could hold devices.
func (d *DRA) HasUnreadClaims() bool { return d != nil && d.UnreadClaims.Any }

// Devices returns the catalog, which can be nil.
func (d *DRA) Devices() *dra.Catalog {
	if d == nil {
		return nil
	}
	return d.Catalog
}
