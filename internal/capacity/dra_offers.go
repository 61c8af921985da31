package capacity

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/words"
)

// offer is the set of DRA devices that a request can get, given its DeviceClass, selectors and tolerations.
type offer struct {
	resource corev1.ResourceName
	byNode   map[string][]*dra.Device
	// withTaints contains the nodes that have matching devices whose taints the request does not tolerate.
	withTaints sets.Set[string]
	// products lists the product names of the matching devices. It is empty unless the request has selectors of its
	// own.
	products      []string
	hasPartitions bool
	// An offer without devices sets one of these fields. The problem field says why the request cannot be satisfied.
	// The uncounted field says why the estimate leaves the request to the scheduler.
	problem   *claimProblem
	uncounted string
	// selectorFailure is the error of a selector that fails on some devices and matches others.
	selectorFailure error
}

// offers caches the matching devices for each distinct DRA request, because many Pods make the same request and
// evaluating selectors is expensive.
type offers struct {
	catalog *dra.Catalog
	mutex   sync.Mutex
	byKey   map[string]*offer
}

func (o *offers) of(r *resourcev1.DeviceSubRequest) *offer {
	key := (&resourcev1.DeviceSubRequest{DeviceClassName: r.DeviceClassName, Selectors: r.Selectors, Tolerations: r.Tolerations}).String()
	o.mutex.Lock()
	defer o.mutex.Unlock()
	if o.byKey[key] == nil {
		o.byKey[key] = newOffer(o.catalog, r)
	}
	return o.byKey[key]
}

func newOffer(catalog *dra.Catalog, r *resourcev1.DeviceSubRequest) *offer {
	matches, err := catalog.Select(r.DeviceClassName, r.Selectors)
	o := &offer{resource: commonResource(matches, r.DeviceClassName), byNode: map[string][]*dra.Device{}, withTaints: sets.New[string]()}
	o.selectorFailure = catalog.SelectorFailure(r.DeviceClassName, r.Selectors)
	isShared := func(d *dra.Device) bool { return d.Node == "" || ptr.Deref(d.Spec.AllowMultipleAllocations, false) }
	switch {
	case catalog.IsDenied:
		o.uncounted = "DRA devices (you do not have permission to list ResourceSlices and DeviceClasses)"
	case errors.Is(err, dra.ErrInvalidSelector):
		// The API server accepted the selector, so it must use a feature of a newer Kubernetes release.
		o.uncounted = "DRA devices with selectors that this release cannot compile"
	case slices.ContainsFunc(matches, isShared):
		o.uncounted = "DRA devices that several nodes or claims can share"
	default:
		for _, d := range matches {
			if d.IsTolerated(r.Tolerations) {
				o.byNode[d.Node], o.hasPartitions = append(o.byNode[d.Node], d), o.hasPartitions || d.IsPartition()
			} else {
				o.withTaints.Insert(d.Node)
			}
		}
		if len(o.byNode) == 0 {
			o.problem = explainNoDevices(catalog, r, matches, err)
		}
	}
	if len(r.Selectors) > 0 {
		o.products = distinct(matches, (*dra.Device).Product)
	}
	return o
}

// commonResource returns the most specific resource name that covers all the given devices. It falls back to the name
// of the given DeviceClass.
func commonResource(all []*dra.Device, class string) corev1.ResourceName {
	if resources := distinct(all, ResourceOf); len(resources) == 1 {
		return resources[0]
	}
	if classes := distinct(all, (*dra.Device).UsualClass); len(classes) == 1 {
		class = classes[0]
	}
	return corev1.ResourceName(classPrefix + class)
}

// distinct returns the distinct, non-empty values that property returns for the devices, in sorted order.
func distinct[T ~string](all []*dra.Device, property func(*dra.Device) T) []T {
	values := sets.New[T]()
	for _, d := range all {
		values.Insert(property(d))
	}
	return sets.List(values.Delete(""))
}

// explainNoDevices returns why a request cannot get any device. matches and err are the results of Catalog.Select.
func explainNoDevices(catalog *dra.Catalog, r *resourcev1.DeviceSubRequest, matches []*dra.Device, err error) *claimProblem {
	const lack, changeSelectors = "matching devices", "use a claim with other selectors"
	inClass, _ := catalog.Select(r.DeviceClassName, nil) // Ignore the error, because the err argument already covers a failure of the class's selectors.
	switch {
	case errors.Is(err, dra.ErrNoClass):
		p := newProblem("a DeviceClass", fmt.Sprintf("DeviceClass %s does not exist", r.DeviceClassName), "install the DRA driver that provides this class")
		if others := catalog.ClassNames(); len(others) > 0 {
			p.fixes = append(p.fixes, "use a claim for an existing class ("+listed(others)+")")
		}
		return p.withoutDriver(r.DeviceClassName)
	case err != nil:
		return newProblem(lack, err.Error(), "correct the selector")
	case len(matches) > 0:
		taint := matches[0].Untolerated(r.Tolerations)
		return newProblem(lack, fmt.Sprintf("all matching devices of DeviceClass %s have taints, such as %s", r.DeviceClassName, taint),
			"repair the devices and remove the taint", "use a claim that tolerates it")
	case len(inClass) == 0:
		return newProblem(lack, "no node offers devices of DeviceClass "+r.DeviceClassName, installDriver).withoutDriver(r.DeviceClassName)
	}
	why := fmt.Sprintf("none of the %s of DeviceClass %s matches the claim's selectors", words.Count(len(inClass), "device"), r.DeviceClassName)
	if len(inClass) == 1 {
		why = fmt.Sprintf("the only device of DeviceClass %s does not match the claim's selectors", r.DeviceClassName)
	}
	if kinds := distinct(inClass, func(d *dra.Device) string { return cmp.Or(d.Profile(), d.Product()) }); len(kinds) > 0 {
		why += "; the cluster has " + listed(kinds)
	}
	return newProblem(lack, why, "add nodes with matching devices", changeSelectors)
}
