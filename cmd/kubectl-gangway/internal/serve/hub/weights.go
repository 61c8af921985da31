package hub

import (
	"cmp"
	"regexp"
	"strings"
)

// copies sort the files at the top of a repository into copies of the weights. A file belongs to the first that it matches.
// The copy with the lowest rank is the one that counts.
var copies = []struct {
	files *regexp.Regexp
	rank  int
}{
	{regexp.MustCompile(`^consolidated.*\.safetensors$`), 1},
	{regexp.MustCompile(`\.(fp32|fp16|bf16)[-.].*safetensors$`), 2},
	{regexp.MustCompile(`\.safetensors$`), 0},
	{regexp.MustCompile(`^pytorch_model(-.*)?\.bin$`), 3},
	{regexp.MustCompile(`^(model|consolidated).*\.pth?$`), 4},
}

// copyOf returns the rank of the copy that a file belongs to, if the file has weights of a whole model.
func copyOf(file string) (rank int, hasWeights bool) {
	if strings.Contains(file, "/") || strings.HasPrefix(file, "adapter_model.") {
		return 0, false
	}
	for _, c := range copies {
		if c.files.MatchString(file) {
			return c.rank, true
		}
	}
	return 0, false
}

// WeightBytes returns the size of one copy of the weights. It is 0 if there are none, or if the hub states no sizes.
func (r *Repository) WeightBytes() float64 {
	sizes := make([]float64, len(copies))
	for file, size := range r.Files {
		if rank, hasWeights := copyOf(file); hasWeights {
			sizes[rank] += float64(max(size, 0))
		}
	}
	return cmp.Or(sizes...)
}

// IsAdapter reports whether the repository has a LoRA adapter, and no whole model beside it.
func (r *Repository) IsAdapter() bool {
	for file := range r.Files {
		if _, hasWeights := copyOf(file); hasWeights {
			return false
		}
	}
	return r.Has(adapterFile)
}
