package hub

import (
	"strings"
	"testing"
)

// A repository with the configuration of an adapter is a whole model exactly if it has weights that count.
func TestAdapterBesideWeights(t *testing.T) {
	for files, isAdapter := range map[string]bool{
		"adapter_model.safetensors":                          true,
		"adapter_model.bin training_args.bin optimizer.pt":   true,
		"adapter_model.safetensors merged/model.safetensors": true,
		"adapter_model.safetensors model_state.bin":          true,
		"adapter_model.safetensors model.safetensors":        false,
		"adapter_model.bin pytorch_model-00001-of-00002.bin": false,
		"adapter_model.bin consolidated.00.pth":              false,
	} {
		r := &Repository{Files: map[string]int64{adapterFile: 1}}
		for file := range strings.FieldsSeq(files) {
			r.Files[file] = 100
		}
		if r.IsAdapter() != isAdapter || (r.WeightBytes() == 0) != isAdapter {
			t.Errorf("%s: IsAdapter is %t, with %g bytes of weights", files, r.IsAdapter(), r.WeightBytes())
		}
	}
}
