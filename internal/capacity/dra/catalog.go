package dra

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/utils/ptr"
)

// ErrNoClass means that a DeviceClass does not exist.
var ErrNoClass = errors.New("no such DeviceClass")

// ErrInvalidSelector means that a selector does not compile.
var ErrInvalidSelector = errors.New("invalid device selector")

// Compiler compiles a selector's CEL expression. Use celselector.Compile.
type Compiler func(expression string) (matches func(*Device) (bool, error), err error)

// Catalog contains a cluster's DRA devices and DeviceClasses. It is safe for concurrent use, and the methods of a nil
// Catalog find nothing.
type Catalog struct {
	// Devices lists the devices of each resource pool's latest generation. Outdated ResourceSlices are ignored.
	Devices []*Device
	// IsDenied is true if the caller is not permitted to list ResourceSlices or DeviceClasses, so the cluster may have
	// devices that the Catalog does not contain.
	IsDenied bool

	byID     map[ID]*Device
	byNode   map[string][]*Device
	counters map[counter]int64
	classes  map[string]*resourcev1.DeviceClass
	compile  Compiler

	mutex    sync.Mutex
	selected map[string]selection
}

type selection struct {
	devices []*Device
	err     error
	// failure is the first error from a selector that failed on one device but matched others.
	failure error
}

// NewCatalog indexes the devices in a cluster's ResourceSlices, and its DeviceClasses. It keeps pointers into both
// arguments.
func NewCatalog(all []resourcev1.ResourceSlice, classes []resourcev1.DeviceClass, compile Compiler) *Catalog {
	c := &Catalog{
		byID: map[ID]*Device{}, byNode: map[string][]*Device{}, counters: map[counter]int64{},
		classes: map[string]*resourcev1.DeviceClass{}, compile: compile, selected: map[string]selection{},
	}
	for i := range classes {
		c.classes[classes[i].Name] = &classes[i]
	}
	generations := map[ID]int64{}
	poolOf := func(s *resourcev1.ResourceSliceSpec) ID { return ID{Driver: s.Driver, Pool: s.Pool.Name} }
	for i := range all {
		s := &all[i].Spec
		generations[poolOf(s)] = max(generations[poolOf(s)], s.Pool.Generation)
	}
	for i := range all {
		if s := &all[i].Spec; s.Pool.Generation == generations[poolOf(s)] {
			c.add(s)
		}
	}
	return c
}

func (c *Catalog) add(s *resourcev1.ResourceSliceSpec) {
	for i := range s.Devices {
		spec := &s.Devices[i]
		d := &Device{ID: ID{s.Driver, s.Pool.Name, spec.Name}, Node: ptr.Deref(cmp.Or(s.NodeName, spec.NodeName), ""), Spec: spec}
		if c.byID[d.ID] == nil {
			c.Devices, c.byID[d.ID], c.byNode[d.Node] = append(c.Devices, d), d, append(c.byNode[d.Node], d)
		}
	}
	for _, set := range s.SharedCounters {
		for name, amount := range set.Counters {
			c.counters[counter{ID{s.Driver, s.Pool.Name, set.Name}, name}] = amount.Value.MilliValue()
		}
	}
}

// Taint adds the taints of DeviceTaintRules to the devices that the rules select. Call it before the Catalog is shared
// between goroutines.
func (c *Catalog) Taint(rules []resourcev1.DeviceTaintRule) {
	for i := range rules {
		s := rules[i].Spec.DeviceSelector
		for _, d := range c.Devices {
			if s != nil && d.ID == (ID{ptr.Deref(s.Driver, d.Driver), ptr.Deref(s.Pool, d.Pool), ptr.Deref(s.Device, d.Name)}) {
				d.ruleTaints = append(d.ruleTaints, rules[i].Spec.Taint)
			}
		}
	}
}

// Device returns the device with the given ID, or nil if no current ResourceSlice lists it.
func (c *Catalog) Device(id ID) *Device {
	if c == nil {
		return nil
	}
	return c.byID[id]
}

// OnNode returns the devices that are local to a node.
func (c *Catalog) OnNode(name string) []*Device {
	if c == nil {
		return nil
	}
	return c.byNode[name]
}

// Class returns the DeviceClass with the given name, or nil if it does not exist.
func (c *Catalog) Class(name string) *resourcev1.DeviceClass {
	if c == nil {
		return nil
	}
	return c.classes[name]
}

// ClassNames returns the sorted names of all DeviceClasses.
func (c *Catalog) ClassNames() []string {
	if c == nil {
		return nil
	}
	return slices.Sorted(maps.Keys(c.classes))
}

// ClassFor returns the DeviceClass that provides an extended resource on nodes without a device plugin for it, or nil.
// As in the scheduler, the newest class wins, and ties go to the first class by name.
func (c *Catalog) ClassFor(resource corev1.ResourceName) (found *resourcev1.DeviceClass) {
	if name, isImplicit := strings.CutPrefix(string(resource), resourcev1.ResourceDeviceClassPrefix); isImplicit || c == nil {
		return c.Class(name)
	}
	for _, class := range c.classes {
		if ptr.Deref(class.Spec.ExtendedResourceName, "") != string(resource) {
			continue
		}
		if found == nil || cmp.Or(class.CreationTimestamp.Compare(found.CreationTimestamp.Time), cmp.Compare(found.Name, class.Name)) > 0 {
			found = class
		}
	}
	return found
}

// Select returns the devices of a DeviceClass that also match the given selectors, regardless of taints. The caller
// must not modify the result. A selector can fail on some devices, for example by reading an attribute that they lack.
// Select returns that error only if the selector does not match any device.
func (c *Catalog) Select(className string, selectors []resourcev1.DeviceSelector) ([]*Device, error) {
	result := c.evaluate(className, selectors)
	return result.devices, result.err
}

// SelectorFailure returns the error of a selector that cannot be evaluated on some device. Select ignores such an error
// if other devices match. However, if the scheduler evaluates the selector on the failing device, it abandons the Pod's
// scheduling attempt on all nodes.
func (c *Catalog) SelectorFailure(className string, selectors []resourcev1.DeviceSelector) error {
	return c.evaluate(className, selectors).failure
}

func (c *Catalog) evaluate(className string, selectors []resourcev1.DeviceSelector) selection {
	class := c.Class(className)
	if class == nil {
		return selection{err: fmt.Errorf("%w: %s", ErrNoClass, className)}
	}
	c.mutex.Lock()
	defer c.mutex.Unlock()
	// The result for each prefix of the selector list is cached, so all requests for a class share the evaluation of
	// the class's own selectors.
	result, key := selection{devices: c.Devices}, ""
	for _, selector := range slices.Concat(class.Spec.Selectors, selectors) {
		if selector.CEL == nil || result.err != nil {
			continue
		}
		key += selector.CEL.Expression + "\x00"
		if _, isCached := c.selected[key]; !isCached {
			next := c.filter(result.devices, selector.CEL.Expression)
			next.failure = cmp.Or(result.failure, next.failure)
			c.selected[key] = next
		}
		result = c.selected[key]
	}
	return result
}

func (c *Catalog) filter(candidates []*Device, expression string) (result selection) {
	matches, err := c.compile(expression)
	if err != nil {
		return selection{err: fmt.Errorf("%w %q: %w", ErrInvalidSelector, expression, err)}
	}
	for _, d := range candidates {
		switch isMatch, err := matches(d); {
		case err != nil && result.err == nil:
			result.err = fmt.Errorf("the selector %q fails on device %s of pool %s: %w", expression, d.Name, d.Pool, err)
		case isMatch:
			result.devices = append(result.devices, d)
		}
	}
	if len(result.devices) > 0 {
		result.err, result.failure = nil, result.err
	}
	return result
}
