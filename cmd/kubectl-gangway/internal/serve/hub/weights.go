package hub

import (
	"cmp"
	"regexp"
	"strings"
)

// weightFormats classifies the files in a repository's root directory by weight format, because a repository can hold
// several copies of its weights in different formats. A file belongs to the first format that it matches. Of the
// formats that are present, the one with the lowest rank determines the size of the weights.
var weightFormats = []struct {
	files *regexp.Regexp
	rank  int
}{
	{regexp.MustCompile(`^consolidated.*\.safetensors$`), 1},
	{regexp.MustCompile(`\.(fp32|fp16|bf16)[-.].*safetensors$`), 2},
	{regexp.MustCompile(`\.safetensors$`), 0},
	{regexp.MustCompile(`^pytorch_model(-.*)?\.bin$`), 3},
	{regexp.MustCompile(`^(model|consolidated).*\.pth?$`), 4},
}

// formatOf returns the rank of a file's entry in weightFormats. hasWeights is false if the file does not hold weights
// of a complete model.
func formatOf(file string) (rank int, hasWeights bool) {
	if strings.Contains(file, "/") || strings.HasPrefix(file, "adapter_model.") {
		return 0, false
	}
	for _, c := range weightFormats {
		if c.files.MatchString(file) {
			return c.rank, true
		}
	}
	return 0, false
}

// WeightBytes returns the size of one copy of the weights. It is 0 if there are no weights, or if the Hub does not
// report file sizes.
func (r *Repository) WeightBytes() float64 {
	sizes := make([]float64, len(weightFormats))
	for file, size := range r.Files {
		if rank, hasWeights := formatOf(file); hasWeights {
			sizes[rank] += float64(max(size, 0))
		}
	}
	return cmp.Or(sizes...)
}

// IsAdapter reports whether the repository contains a LoRA adapter without the weights of a complete model.
func (r *Repository) IsAdapter() bool {
	for file := range r.Files {
		if _, hasWeights := formatOf(file); hasWeights {
			return false
		}
	}
	return r.Has(adapterFile)
}
