package model

import (
	"fmt"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
)

const mistralWeights = "consolidated*.safetensors"

// weightBytes returns the size of one copy of the weights, or 0 if there are none.
func weightBytes(r *hub.Repository) float64 {
	if size := r.WeightBytes(); size > 0 {
		return size
	}
	return parameterBytes(r)
}

func noWeightsError(r *hub.Repository) error {
	return fmt.Errorf("%s has no safetensors or PyTorch weights in its root directory: use a repository that does", r.Model)
}

// loadedBytes returns the memory that weight files of the given size use once they are loaded. The engines convert
// 32-bit weights to 16 bits.
func loadedBytes(r *hub.Repository, fileBytes float64) float64 {
	if isFloat32(r) {
		return fileBytes / 2
	}
	return fileBytes
}

var bytesOfType = map[string]float64{"F64": 8, "I64": 8, "F32": 4, "I32": 4, "U32": 4, "F16": 2, "BF16": 2, "I16": 2}

// parameterBytes estimates the size of the weights from the parameter counts, for a Hub mirror that does not report
// file sizes. The result is too high for 4-bit weights, which the Hub counts unpacked.
func parameterBytes(r *hub.Repository) (total float64) {
	for dataType, count := range r.Info.Get("safetensors.parameters").Map() {
		total += float64(max(count.Int(), 0)) * max(bytesOfType[dataType], 1)
	}
	return total
}

func isFloat32(r *hub.Repository) bool {
	if counted := r.Info.Get("safetensors"); counted.Exists() {
		return counted.Get("parameters.F32").Float() > 0.9*counted.Get("total").Float()
	}
	return declaresFloat32(r.Config)
}

func declaresFloat32(config gjson.Result) bool {
	isDeclared := config.Get("torch_dtype").Str == "float32" || config.Get("dtype").Str == "float32"
	return isDeclared && !config.Get("quantization_config").Exists()
}
