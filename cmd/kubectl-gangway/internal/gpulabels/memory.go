package gpulabels

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// source is a label that tells the memory of a GPU.
type source struct {
	key string
	// values has the MiB for each known value. It is nil if the value is a number of MiB.
	values map[string]int
	// isInGiB is true if the label's value is a number of GiB, such as 192G.
	isInGiB bool
	// isLimit says that the GPU can have less.
	isLimit bool
	// cloud begins a label that each node has where this label is in use, also a node without GPUs.
	cloud string
}

// MinReportedMemoryFraction is the smallest fraction of its nominal memory that a GPU reports. For example, an L4 with 24 GB reports 22.5 GiB. The
// driver, the firmware and the ECC mode change the reported memory within this range.
const MinReportedMemoryFraction = 0.93

// IsSimilar reports whether one GPU could report both amounts of memory.
func IsSimilar(mib, other int) bool {
	return float64(min(mib, other)) >= MinReportedMemoryFraction*float64(max(mib, other))
}

// isAmount reports whether the label's value is an amount of memory, and not the name of a product.
func (s source) isAmount() bool { return s.values == nil || s.isInGiB }

func (s source) mib(value string) int {
	if s.values == nil {
		return number(value)
	}
	if gib, isSize := strings.CutSuffix(value, "G"); isSize {
		return number(gib) << 10
	}
	return s.values[value]
}

// cloudSources are known to the cloud's autoscaler before a node exists. They describe the whole GPU.
var cloudSources = []source{
	{key: gkeProduct, values: gkeProducts, cloud: "cloud.google.com/gke-"},
	{key: karpenterPrefix + "memory", cloud: "karpenter.k8s.aws/"},
	{key: karpenterPrefix + "name", values: awsProducts, isLimit: true, cloud: "karpenter.k8s.aws/"},
	{key: autoModePrefix + "memory", cloud: "eks.amazonaws.com/instance-"},
	{key: autoModePrefix + "name", values: awsProducts, isLimit: true, cloud: "eks.amazonaws.com/instance-"},
	{key: corev1.LabelInstanceTypeStable, values: azureMemory(), cloud: "kubernetes.azure.com/"},
}

func azureMemory() map[string]int {
	values := map[string]int{}
	for name, size := range azureSizes {
		values[name] = size.mib
	}
	return values
}

// amdMemory has the values of AMD's label for its usual GPUs and their partitions. Other sizes in the form 192G are read too.
func amdMemory() map[string]int {
	values := map[string]int{}
	for _, gib := range []int{8, 12, 16, 20, 24, 30, 32, 36, 45, 48, 64, 72, 96, 128, 144, 192, 256, 288, 432} {
		values[strconv.Itoa(gib)+"G"] = gib << 10
	}
	return values
}

var amdSources = []source{
	{key: "amd.com/gpu.vram", values: amdMemory(), isInGiB: true}, {key: "beta.amd.com/gpu.vram", values: amdMemory(), isInGiB: true},
}

// vendorSources are written on a running node. They describe the slice, if the GPU is divided.
func vendorSources(resource corev1.ResourceName) []source {
	if domainOf(resource) == amd {
		return amdSources
	}
	return []source{{key: nameInLabels(resource) + ".memory"}}
}

// MemoryLabels returns the labels whose values are amounts of GPU memory.
func MemoryLabels(resource corev1.ResourceName) (keys []string) {
	for _, s := range slices.Concat(vendorSources(resource), cloudSources) {
		if s.isAmount() {
			keys = append(keys, s.key)
		}
	}
	return keys
}

// leastOf returns the least memory that some sources state, or 0.
func leastOf(sources []source, labels map[string]string) (least int) {
	isStated := false
	for _, s := range sources {
		if mib := s.mib(labels[s.key]); mib > 0 {
			least, isStated = min(cmp.Or(least, mib), mib), isStated || !s.isLimit
		}
	}
	if !isStated {
		return 0
	}
	return least
}

var gigabytesOfProfile = regexp.MustCompile(`(\d+)gb`)

// memoryOf takes the profile of a MIG slice, or "".
func memoryOf(resource corev1.ResourceName, labels map[string]string, profile string) int {
	ofVendor := leastOf(vendorSources(resource), labels)
	switch match := gigabytesOfProfile.FindStringSubmatch(profile); {
	case match != nil:
		nominal := number(match[1]) << 10
		if ofVendor > 0 && ofVendor <= nominal {
			return ofVendor
		}
		return nominal * 88 / 100 // The names are rounded up: 1g.18gb has 16 GiB.
	case profile != "" || partitionOf(resource, labels) != "":
		return ofVendor
	}
	return leastOf(slices.Concat(vendorSources(resource), cloudSources), labels)
}
