package gpulabels

import "regexp"

// These are the amounts of memory, in MiB, that each GPU product reports to programs. They are up to 7% below the
// advertised sizes.
const (
	t4      = 15360
	v100    = 16384
	l4      = 23034
	a10     = 23028
	a100    = 40960
	l40s    = 46068
	a100x80 = 81920
	h100    = 81559
	h100NVL = 95830
	rtxPro  = 97887
	h200    = 143771
	b200    = 183359
	gb200   = 189471
	mi300x  = 196288
)

// gkeProducts maps each value of GKE's accelerator label to the GPU's memory in MiB.
var gkeProducts = map[string]int{
	"nvidia-tesla-p4": 7680, "nvidia-tesla-p100": 16384, "nvidia-tesla-v100": v100, "nvidia-tesla-t4": t4, "nvidia-l4": l4,
	"nvidia-tesla-a100": a100, "nvidia-a100-80gb": a100x80, "nvidia-h100-80gb": h100, "nvidia-h100-mega-80gb": h100,
	"nvidia-rtx-pro-6000": rtxPro, "nvidia-h200-141gb": h200, "nvidia-b200": b200, "nvidia-gb200": gb200,
}

// awsProducts maps each EC2 GPU name to the most memory, in MiB, that a GPU with that name has. It caps the memory that
// EC2 reports, which has been the nominal size for some instance types, and the sum of all GPUs for others.
var awsProducts = map[string]int{
	"t4": t4, "t4g": t4, "a10g": a10, "l4": l4, "v100": 2 * v100, "l40s": l40s, "a100": a100x80, "h100": h100, "h200": h200, "b200": b200,
}

// azureSize describes the GPUs of an Azure VM size.
type azureSize struct {
	product   string
	gpus, mib int
}

// azureSizes maps Azure VM sizes to their GPUs. The VM size is the only indication of which GPUs an AKS node has.
var azureSizes = map[string]azureSize{
	"Standard_NC4as_T4_v3": {"T4", 1, t4}, "Standard_NC8as_T4_v3": {"T4", 1, t4},
	"Standard_NC16as_T4_v3": {"T4", 1, t4}, "Standard_NC64as_T4_v3": {"T4", 4, t4},

	"Standard_NC6s_v3": {"V100", 1, v100}, "Standard_NC12s_v3": {"V100", 2, v100},
	"Standard_NC24s_v3": {"V100", 4, v100}, "Standard_ND40rs_v2": {"V100", 8, 2 * v100},

	// The first three A10 sizes have a sixth, a third and a half of a GPU.
	"Standard_NV6ads_A10_v5": {"A10", 1, a10 / 6}, "Standard_NV12ads_A10_v5": {"A10", 1, a10 / 3}, "Standard_NV18ads_A10_v5": {"A10", 1, a10 / 2},
	"Standard_NV36ads_A10_v5": {"A10", 1, a10}, "Standard_NV36adms_A10_v5": {"A10", 1, a10}, "Standard_NV72ads_A10_v5": {"A10", 2, a10},

	"Standard_NC24ads_A100_v4": {"A100", 1, a100x80}, "Standard_NC48ads_A100_v4": {"A100", 2, a100x80}, "Standard_NC96ads_A100_v4": {"A100", 4, a100x80},
	"Standard_ND96asr_v4": {"A100", 8, a100}, "Standard_ND96amsr_A100_v4": {"A100", 8, a100x80},

	"Standard_NC40ads_H100_v5": {"H100", 1, h100NVL}, "Standard_NC80adis_H100_v5": {"H100", 2, h100NVL},
	"Standard_ND96isr_H100_v5": {"H100", 8, h100}, "Standard_ND96isr_H200_v5": {"H200", 8, h200},

	"Standard_ND128isr_NDR_GB200_v6": {"GB200", 4, gb200},
	"Standard_ND96isr_MI300X_v5":     {"MI300X", 8, mi300x}, "Standard_ND96is_MI300X_v5": {"MI300X", 8, mi300x},
}

// generations maps words in a GPU's product name to its CUDA compute capability.
var generations = []struct {
	capability float64
	products   *regexp.Regexp
}{
	{6.0, anyWord("p100")},
	{6.1, anyWord("p4|p40")},
	{7.0, anyWord("v100s?")},
	{7.5, anyWord("t4g?")},
	{8.0, anyWord("a30|a100|a800")},
	{8.6, anyWord("a2|a10g?|a16|a40")},
	{8.9, anyWord("l4|l20|l40s?")},
	{9.0, anyWord("h20|h100|h800|g?h200")},
	{10.0, anyWord("g?b200")},
	{10.3, anyWord("g?b300")},
	{12.0, anyWord("rtx-pro")},
}

func anyWord(words string) *regexp.Regexp { return regexp.MustCompile(`(?i)\b(` + words + `)\b`) }

func capabilityOf(product string) float64 {
	for _, g := range generations {
		if g.products.MatchString(product) {
			return g.capability
		}
	}
	return 0
}

var geForceProducts = anyWord("geforce|titan")

// IsGeForce reports whether a GPU is one of NVIDIA's consumer products, which cannot use CUDA's forward compatibility.
func (g GPU) IsGeForce() bool { return geForceProducts.MatchString(g.Product) }
