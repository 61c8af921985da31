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

// Amounts are quantities of resources: thousandths of a CPU, and whole units of all others.
type Amounts map[corev1.ResourceName]int64

// maxAmount is far above any real amount, and lets the requests of thousands of Pods be added without an overflow.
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

// holds returns how often requests fit into a.
func (a Amounts) holds(requests Amounts) int {
	times := int64(math.MaxInt32)
	for name, request := range requests {
		times = min(times, max(0, a[name])/request)
	}
	return int(times)
}

// names returns the resources with the scarcest kinds first: GPUs, other devices, and then CPU, memory and the rest.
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

// GPUs returns the sum of all kinds of GPUs.
func (a Amounts) GPUs() (sum int64) {
	for name, amount := range a {
		if IsGPU(name) {
			sum += amount
		}
	}
	return sum
}

// IsGPU reports whether a resource counts GPUs, or parts of them that one Pod gets.
func IsGPU(name corev1.ResourceName) bool {
	if class, isDRA := strings.CutPrefix(string(name), classPrefix); isDRA {
		return dra.IsGPUClass(class)
	}
	return dra.IsGPUResource(name)
}

// isDevice reports whether a resource is an extended resource, or stands for DRA devices.
func isDevice(name corev1.ResourceName) bool { return strings.Contains(string(name), "/") }

// Format returns an amount of a resource as a manifest would have it, such as 8, 500m or 64Gi.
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
