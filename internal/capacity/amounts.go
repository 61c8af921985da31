package capacity

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// Amounts maps resources to their quantities. CPU is in millicores, and every other resource is in whole units.
type Amounts map[corev1.ResourceName]int64

// maxAmount caps every amount. It is far above any real amount, but low enough that the requests of thousands of Pods
// can be summed without overflow.
const maxAmount = 1 << 50

func amountsOf(list corev1.ResourceList) Amounts {
	amounts := make(Amounts, len(list)+1)
	for name, quantity := range list {
		if quantity.Sign() > 0 {
			amounts[name] = amountOf(name, quantity)
		}
	}
	return amounts
}

func amountOf(name corev1.ResourceName, quantity resource.Quantity) int64 {
	switch {
	case quantity.CmpInt64(maxAmount) > 0:
		return maxAmount
	case name == corev1.ResourceCPU:
		return min(quantity.MilliValue(), maxAmount)
	}
	return quantity.Value()
}

func (a Amounts) add(other Amounts, times int) {
	for name, amount := range other {
		a[name] += amount * int64(times)
	}
}

// countFits returns how many times the given requests fit into a.
func (a Amounts) countFits(requests Amounts) int {
	times := int64(math.MaxInt32)
	for name, request := range requests {
		times = min(times, max(0, a[name])/request)
	}
	return int(times)
}

// names returns the resource names in a, scarcest kinds first: GPUs, then other devices, then CPU and memory, then all
// other resources.
func (a Amounts) names() []corev1.ResourceName {
	rank := func(name corev1.ResourceName) int {
		switch {
		case IsGPU(name):
			return 0
		case isDevice(name):
			return 1
		case name == corev1.ResourceCPU || name == corev1.ResourceMemory:
			return 2
		}
		return 3
	}
	return slices.SortedFunc(maps.Keys(a), func(x, y corev1.ResourceName) int { return cmp.Or(rank(x)-rank(y), cmp.Compare(x, y)) })
}

// GPUs returns the total number of GPUs across all GPU resources.
func (a Amounts) GPUs() (sum int64) {
	for name, amount := range a {
		if IsGPU(name) {
			sum += amount
		}
	}
	return sum
}

// IsGPU reports whether a resource name stands for GPUs, or for GPU partitions that are given to a single Pod.
func IsGPU(name corev1.ResourceName) bool {
	if class, isDRA := strings.CutPrefix(string(name), classPrefix); isDRA {
		return dra.IsGPUClass(class)
	}
	return dra.IsGPUResource(name)
}

// isDevice reports whether a resource is an extended resource, or stands for DRA devices.
func isDevice(name corev1.ResourceName) bool { return strings.Contains(string(name), "/") }

// Format formats an amount of a resource as it would appear in a manifest, such as 8, 500m or 64Gi.
func Format(name corev1.ResourceName, amount int64) string {
	const mebibyte, gibibyte = 1 << 20, 1 << 30
	isBytes := name == corev1.ResourceMemory || name == corev1.ResourceEphemeralStorage || strings.HasPrefix(string(name), corev1.ResourceHugePagesPrefix)
	switch {
	case name == corev1.ResourceCPU:
		return resource.NewMilliQuantity(amount, resource.DecimalSI).String()
	case !isBytes:
		return fmt.Sprint(amount)
	case amount%1e6 == 0 && amount%gibibyte != 0:
		return resource.NewQuantity(amount, resource.DecimalSI).String()
	case amount > 10*gibibyte && amount%gibibyte != 0:
		return fmt.Sprintf("%.1fGi", math.Floor(10*float64(amount)/gibibyte)/10)
	case amount > mebibyte:
		amount -= amount % mebibyte
	}
	return resource.NewQuantity(amount, resource.BinarySI).String()
}
