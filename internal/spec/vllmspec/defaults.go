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
	// Value is the field's value, or Default if the field is unset. Default equals the CRD's default.
	Value, Default string
	// Omitted is true if engineArgs.omit lists the field, so that the flag is not passed and vLLM's own default
	// applies.
	Omitted bool
}

// DefaultedArgs returns the engineArgs fields that have a default, in the order in which their flags appear in a Pod's
// arguments.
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
