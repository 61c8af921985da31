package capacity_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/dynamic-resource-allocation/cel"
	"k8s.io/dynamic-resource-allocation/structured"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

// List and Get make a cluster a structured.DeviceClassLister.
func (c *draCluster) List() (all []*resourcev1.DeviceClass, _ error) {
	for i := range c.Classes {
		all = append(all, &c.Classes[i])
	}
	return all, nil
}

func (c *draCluster) Get(name string) (*resourcev1.DeviceClass, error) {
	return &c.Classes[slices.IndexFunc(c.Classes, func(class resourcev1.DeviceClass) bool { return class.Name == name })], nil
}

var celCache = cel.NewCache(20, cel.Features{EnableConsumableCapacity: true, EnableListTypeAttributes: true})

// allocate asks kube-scheduler's own allocator for the devices of some claims on one node. It returns nil if there are none.
func (c *draCluster) allocate(t *testing.T, node int, specs []resourcev1.ResourceClaimSpec) []resourcev1.AllocationResult {
	t.Helper()
	state := structured.AllocatedState{AllocatedDevices: sets.New[structured.DeviceID]()}
	for _, claim := range c.Claims {
		for _, r := range claim.Status.Allocation.Devices.Results {
			state.AllocatedDevices.Insert(structured.MakeDeviceID(r.Driver, r.Pool, r.Device))
		}
	}
	var all []*resourcev1.ResourceSlice
	for i := range c.Slices {
		all = append(all, &c.Slices[i])
	}
	var claims []*resourcev1.ResourceClaim
	for _, spec := range specs {
		claims = append(claims, &resourcev1.ResourceClaim{Spec: spec})
	}
	features := structured.Features{DeviceTaints: true, PartitionableDevices: true, PrioritizedList: true}
	allocator, err := structured.NewAllocator(context.Background(), features, state, c, all, celCache)
	if err != nil {
		t.Fatal(err)
	}
	results, err := allocator.Allocate(context.Background(), &c.nodes[node], claims)
	if err != nil && strings.Contains(err.Error(), "CEL runtime error") {
		c.hasSelectorFailed = true
	} else if err != nil {
		t.Fatal(err)
	}
	return results
}

// partitionable returns the slices of one GPU that can be used whole, in halves or in quarters, as with dynamic MIG.
func partitionable(node string) (partitions, counters *resourcev1.ResourceSlice) {
	partitions = nvidia.MIGSlice(node, nvidia.H100, "1g.20gb", "1g.20gb", "1g.20gb", "1g.20gb", "3g.40gb", "3g.40gb")
	partitions.Spec.Devices = append(partitions.Spec.Devices, nvidia.Slice(node, nvidia.H100, 1).Spec.Devices...)
	quarters := func(names string) map[string]resourcev1.Counter {
		all := map[string]resourcev1.Counter{"memory": {Value: *resource.NewQuantity(int64(20*len(names))<<30, resource.BinarySI)}}
		for _, name := range names {
			all["memory-slice-"+string(name)] = resourcev1.Counter{Value: resource.MustParse("1")}
		}
		return all
	}
	for i, names := range []string{"0", "1", "2", "3", "01", "23", "0123"} {
		partitions.Spec.Devices[i].ConsumesCounters = []resourcev1.DeviceCounterConsumption{{CounterSet: "gpu-0-counter-set", Counters: quarters(names)}}
	}
	counters = nvidia.Slice(node, nvidia.H100, 0)
	counters.Name += "-counters"
	counters.Spec.SharedCounters = []resourcev1.CounterSet{{Name: "gpu-0-counter-set", Counters: quarters("0123")}}
	partitions.Spec.Pool.ResourceSliceCount, counters.Spec.Pool.ResourceSliceCount = 2, 2
	return partitions, counters
}

func drawDRACluster(r *rand.Rand) *draCluster {
	var all, counters []*resourcev1.ResourceSlice
	for i := range 1 + r.IntN(3) {
		name := fmt.Sprint("node-", i)
		slice := nvidia.Slice(name, []nvidia.Product{nvidia.L4, nvidia.H100}[r.IntN(2)], 1+r.IntN(4))
		switch r.IntN(7) {
		case 6:
			delete(slice.Spec.Devices[0].Attributes, "brand")
		case 0:
			slice.Spec.Devices = append(slice.Spec.Devices, nvidia.Slice(name, nvidia.L4, 6).Spec.Devices[4:]...)
		case 1:
			slice.Spec.Devices = append(slice.Spec.Devices, nvidia.MIGSlice(name, nvidia.H100, "1g.20gb", "1g.20gb", "3g.40gb").Spec.Devices...)
		case 2:
			slice.Spec.Devices[0].Taints = []resourcev1.DeviceTaint{{Key: "xid", Effect: resourcev1.DeviceTaintEffectNoSchedule}}
		case 3:
			var shared *resourcev1.ResourceSlice
			slice, shared = partitionable(name)
			counters = append(counters, shared)
		}
		all = append(all, slice)
	}
	c := newDRACluster(all...)
	for _, shared := range counters {
		c.Slices = append(c.Slices, *shared)
	}
	return c
}

func drawClaim(r *rand.Rand) resourcev1.ResourceClaimSpec {
	draw := func() resourcev1.ResourceClaimSpec {
		count := int64(1 + r.IntN(5)/2)
		return []resourcev1.ResourceClaimSpec{
			nvidia.ClaimSpec(dra.ClassGPU, count), nvidia.ClaimSpec(dra.ClassGPU, count, ofProduct(nvidia.L4)),
			nvidia.ClaimSpec(dra.ClassGPU, count, "device.capacity['gpu.nvidia.com'].memory.compareTo(quantity('40Gi')) >= 0"),
			nvidia.ClaimSpec(dra.ClassMIG, count), nvidia.ClaimSpec(dra.ClassMIG, count, nvidia.Has("profile", "1g.20gb")),
			nvidia.ClaimSpec(dra.ClassGPU, count, nvidia.Has("brand", "Nvidia")),
		}[r.IntN(6)]
	}
	spec := draw()
	request := &spec.Devices.Requests[0]
	switch r.IntN(8) {
	case 0:
		request.Exactly.AllocationMode, request.Exactly.Count = resourcev1.DeviceAllocationModeAll, 0
	case 1:
		request.Exactly.Tolerations = []resourcev1.DeviceToleration{{Key: "xid", Operator: resourcev1.DeviceTolerationOpExists}}
	case 2:
		options := slices.Concat(dra.Alternatives(request), dra.Alternatives(&draw().Devices.Requests[0]))
		options[0].Name, options[1].Name = "first", "second"
		request.Exactly, request.FirstAvailable = nil, options
	case 3:
		second := draw().Devices.Requests[0]
		second.Name = "second"
		spec.Devices.Requests = append(spec.Devices.Requests, second)
	}
	return spec
}

// "Does not fit" must always be right. "Fits" must be right unless the estimate names something that it has not counted.
func TestEstimateAgreesWithTheAllocatorOfKubernetes(t *testing.T) {
	results, clusters := map[string]int{}, 1500
	if testing.Short() {
		clusters /= 5
	}
	for seed := range uint64(clusters) {
		r := rand.New(rand.NewPCG(seed, 0))
		c := drawDRACluster(r)
		for i := range r.IntN(4) {
			node := r.IntN(len(c.nodes))
			for _, result := range c.allocate(t, node, []resourcev1.ResourceClaimSpec{drawClaim(r)}) {
				c.hold(fmt.Sprint("held-", i), c.nodes[node].Name, "unused", "other").Status.Allocation = &result
			}
		}
		var specs []resourcev1.ResourceClaimSpec
		var pods []*corev1.Pod
		for i := range 1 + r.IntN(2) {
			spec := drawClaim(r)
			c.template(fmt.Sprint(i), spec)
			for range 1 + r.IntN(3)/2 {
				specs, pods = append(specs, spec), append(pods, gang(1, "", claiming(fmt.Sprint(i)))...)
			}
		}
		onNodes := make([][]resourcev1.ResourceClaimSpec, len(c.nodes))
		var place func(pod int) bool
		place = func(pod int) bool {
			for node := 0; pod < len(specs) && node < len(c.nodes); node++ {
				before := onNodes[node]
				onNodes[node] = append(slices.Clip(before), specs[pod])
				if c.allocate(t, node, onNodes[node]) != nil && place(pod+1) {
					return true
				}
				onNodes[node] = before
			}
			return pod == len(specs)
		}
		c.hasSelectorFailed = false
		fits, cluster := place(0), c.view().Cluster
		e := cluster.Estimate(pods)
		if c.hasSelectorFailed && e.Verdict == capacity.Fits && len(e.NotCounted) == 0 {
			t.Fatalf("seed %d: a selector stops the scheduler, but the estimate is certain that the Pods fit\nclaims: %v", seed, specs)
		}
		if (e.Verdict == capacity.Fits) != fits && (fits || len(e.NotCounted) == 0) || cluster.NewFit(pods).Fits() != (e.Verdict == capacity.Fits) {
			t.Fatalf("seed %d: the allocator finds devices: %t; estimate: %+v\nclaims: %v", seed, fits, e, specs)
		}
		results[fmt.Sprintf("allocator %t, estimate %t", fits, e.Verdict == capacity.Fits)]++
	}
	t.Log(results)
	if right := min(results["allocator true, estimate true"], results["allocator false, estimate false"]); right < clusters/8 || results["allocator false, estimate true"] > clusters/20 {
		t.Errorf("one result is too rare to be tested, or the estimate is too often inexact: %v", results)
	}
}
