package vllmspec

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
)

// DefaultedArg is a field of engineArgs whose flag Gangway passes even if the user does not set it.
type DefaultedArg struct {
	Field v1alpha1.EngineArg
	Flag  string
	// Value is that of the field, or else Default, which is equal to the default of the CRD.
	Value, Default string
	// Omitted: engineArgs.omit leaves the flag to vLLM.
	Omitted bool
}

// DefaultedArgs returns them in the order of the arguments of a Pod.
func DefaultedArgs(e *v1alpha1.EngineArgs) []DefaultedArg {
	arg := func(field v1alpha1.EngineArg, flag, value, defaultValue string) DefaultedArg {
		return DefaultedArg{field, flag, cmp.Or(value, defaultValue), defaultValue, e.Omit != nil && slices.Contains(*e.Omit, field)}
	}
	number := func(n int32) string {
		if n == 0 {
			return ""
		}
		return strconv.Itoa(int(n))
	}
	return []DefaultedArg{
		arg(v1alpha1.EngineArgDtype, "--dtype", e.Dtype, "auto"),
		arg(v1alpha1.EngineArgMaxModelLen, "--max-model-len", number(e.MaxModelLen), "4096"),
		arg(v1alpha1.EngineArgMaxNumSeqs, "--max-num-seqs", number(e.MaxNumSeqs), "8"),
	}
}
