package gpulabels

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// memorySource is a node label from which the memory of a GPU can be derived.
type memorySource struct {
	key string
	// values maps each known label value to the memory in MiB. It is nil if the label's value is itself a number of
	// MiB.
	values map[string]int
	// isInGiB is true if the label's value is a number of GiB, such as 192G.
	isInGiB bool
	// isUpperBound is true if the label gives only an upper bound, so the GPU may have less memory.
	isUpperBound bool
	// cloud is a label prefix that shows that a cluster uses this source. Every node of such a cluster has a label with
	// the prefix, including nodes without GPUs.
	cloud string
}

// MinReportedMemoryFraction is the smallest fraction of its nominal memory that a GPU reports. For example, an L4 with 24 GB reports 22.5 GiB. The
// driver, the firmware and the ECC mode change the reported memory within this range.
const MinReportedMemoryFraction = 0.93

// IsSimilar reports whether two amounts of memory are close enough that both could be reported for the same GPU.
func IsSimilar(mib, other int) bool {
	return float64(min(mib, other)) >= MinReportedMemoryFraction*float64(max(mib, other))
}

// isAmount reports whether the label's value is an amount of memory, and not the name of a product.
func (s memorySource) isAmount() bool { return s.values == nil || s.isInGiB }

func (s memorySource) mib(value string) int {
	if s.values == nil {
		return number(value)
	}
	if gib, isSize := strings.CutSuffix(value, "G"); isSize {
		return number(gib) << 10
	}
	return s.values[value]
}

// cloudSources are the memory labels that a cloud's autoscaler knows before a node exists. They describe the whole GPU,
// even if it is partitioned.
var cloudSources = []memorySource{
	{key: gkeProduct, values: gkeProducts, cloud: "cloud.google.com/gke-"},
	{key: karpenterPrefix + "memory", cloud: "karpenter.k8s.aws/"},
	{key: karpenterPrefix + "name", values: awsProducts, isUpperBound: true, cloud: "karpenter.k8s.aws/"},
	{key: autoModePrefix + "memory", cloud: "eks.amazonaws.com/instance-"},
	{key: autoModePrefix + "name", values: awsProducts, isUpperBound: true, cloud: "eks.amazonaws.com/instance-"},
	{key: corev1.LabelInstanceTypeStable, values: azureMemory(), cloud: "kubernetes.azure.com/"},
}

func azureMemory() map[string]int {
	values := map[string]int{}
	for name, size := range azureSizes {
		values[name] = size.mib
	}
	return values
}

// amdMemory maps the values of AMD's memory label to MiB, for common GPUs and their partitions. memorySource.mib also
// parses other sizes of the form 192G.
func amdMemory() map[string]int {
	values := map[string]int{}
	for _, gib := range []int{8, 12, 16, 20, 24, 30, 32, 36, 45, 48, 64, 72, 96, 128, 144, 192, 256, 288, 432} {
		values[strconv.Itoa(gib)+"G"] = gib << 10
	}
	return values
}

var amdSources = []memorySource{
	{key: "amd.com/gpu.vram", values: amdMemory(), isInGiB: true}, {key: "beta.amd.com/gpu.vram", values: amdMemory(), isInGiB: true},
}

// vendorSources returns the memory labels that the GPU vendor's software sets once a node is running. If the GPU is
// partitioned, they describe one slice.
func vendorSources(resource corev1.ResourceName) []memorySource {
	if domainOf(resource) == amd {
		return amdSources
	}
	return []memorySource{{key: nameInLabels(resource) + ".memory"}}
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

// leastOf returns the smallest amount of memory, in MiB, that the sources find in labels. It returns 0 if they find no
// amount, or only upper bounds.
func leastOf(sources []memorySource, labels map[string]string) (least int) {
	isStated := false
	for _, s := range sources {
		if mib := s.mib(labels[s.key]); mib > 0 {
			least, isStated = min(cmp.Or(least, mib), mib), isStated || !s.isUpperBound
		}
	}
	if !isStated {
		return 0
	}
	return least
}

var gigabytesOfProfile = regexp.MustCompile(`(\d+)gb`)

// memoryOf returns the memory of a GPU or slice in MiB, or 0 if it is unknown. profile is the MIG profile, or "" if the
// GPU is not a MIG slice.
func memoryOf(resource corev1.ResourceName, labels map[string]string, profile string) int {
	ofVendor := leastOf(vendorSources(resource), labels)
	switch match := gigabytesOfProfile.FindStringSubmatch(profile); {
	case match != nil:
		nominal := number(match[1]) << 10
		if ofVendor > 0 && ofVendor <= nominal {
			return ofVendor
		}
		return nominal * 88 / 100 // Profile names round the memory up: 1g.18gb has 16 GiB.
	case profile != "" || partitionOf(resource, labels) != "":
		return ofVendor
	}
	return leastOf(slices.Concat(vendorSources(resource), cloudSources), labels)
}
