package validating

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/vllmspec"
)

var (
	ruleGPUMemory = newRule(Rule{
		ID: "gpu-memory", Effect: Rejects, Field: "spec.engineArgs.gpuMemoryUtilization",
		Requirement: "must be a decimal greater than 0 and at most 1",
		Example:     "gpuMemoryUtilization: \"90%\"",
		Fix:         `use a value such as "0.9"`,
	})
	ruleEngineNumber = newRule(Rule{
		ID: "engine-number", Effect: Rejects, Field: "spec.engineArgs",
		Requirement: "must be 1 or more",
		Example:     "maxModelLen: -1",
		Fix:         "use a positive number, or remove it to use the default",
	})
	ruleExtraArgs = newRule(Rule{
		ID: "extra-args", Effect: Rejects, Field: "spec.extraArgs[]",
		Requirement: "a flag must not contradict the field that sets it",
		Example:     "extraArgs: [--max-model-len=8192] with engineArgs.maxModelLen: 4096",
		Fix:         "remove the flag, and set the field in the message",
	})
	ruleOmitted = newRule(Rule{
		ID: "engine-omitted", Effect: Rejects, Field: "spec.engineArgs",
		Requirement: "the field has no effect because engineArgs.omit lists it",
		Example:     "engineArgs: {maxModelLen: 8192, omit: [maxModelLen]}",
		Fix:         "remove the field, or remove its name from omit",
	})
)

func validateEngine(s *aiinfrav1alpha1.VLLMServiceSpec, spec *field.Path) field.ErrorList {
	path, e := spec.Child("engineArgs"), &s.EngineArgs
	var errs field.ErrorList
	if u := e.GPUMemoryUtilization; u != "" && !isFraction(u) {
		errs = append(errs, ruleGPUMemory.invalid(path.Child("gpuMemoryUtilization"), u, `use a value such as "0.9"`))
	}
	for _, n := range []struct {
		field string
		value int64
	}{
		{"maxModelLen", int64(e.MaxModelLen)},
		{"maxNumSeqs", int64(e.MaxNumSeqs)},
	} {
		if n.value < 0 { // Zero means that the field is not set.
			errs = append(errs, ruleEngineNumber.invalid(path.Child(n.field), n.value, "use a positive number, or remove it"))
		}
	}
	for _, n := range []struct {
		field string
		value *int32
	}{
		{"tensorParallelSize", e.TensorParallelSize},
		{"pipelineParallelSize", e.PipelineParallelSize},
	} {
		if n.value != nil && *n.value < 1 {
			errs = append(errs, ruleEngineNumber.invalid(path.Child(n.field), *n.value, "use a positive number, or remove it"))
		}
	}
	for _, arg := range vllmspec.DefaultedArgs(e) {
		// The API server fills in the default, so only a different value is known to come from the user.
		if arg.Omitted && arg.Value != arg.Default {
			errs = append(errs, ruleOmitted.invalid(path.Child(string(arg.Field)), arg.Value, "%s", ruleOmitted.Fix))
		}
	}
	return append(errs, validateExtraArgs(s, spec.Child("extraArgs"))...)
}

var decimal = regexp.MustCompile(`^(\d{1,10}(\.\d{0,20})?|\.\d{1,20})$`)

func isFraction(s string) bool {
	if !decimal.MatchString(s) {
		return false
	}
	fraction, err := strconv.ParseFloat(s, 64)
	return err == nil && fraction > 0 && fraction <= 1
}

// flagField is a vLLM flag that Gangway sets from a field of the VLLMService's spec.
type flagField struct {
	flag, short string
	field       string
	// value is the field's value. If it is empty, extraArgs may set the flag.
	value string
	// omitAs is the field's name for engineArgs.omit. It is set only if the field has its default value.
	omitAs aiinfrav1alpha1.EngineArg
}

func flagFields(s *aiinfrav1alpha1.VLLMServiceSpec) []flagField {
	e := &s.EngineArgs
	fields := []flagField{
		{flag: "--served-model-name", field: "modelName", value: s.ModelName},
		{flag: "--port", field: "port", value: number(int64(s.Port))},
		{flag: "--gpu-memory-utilization", field: "engineArgs.gpuMemoryUtilization", value: e.GPUMemoryUtilization},
		{flag: "--tensor-parallel-size", short: "-tp", field: "engineArgs.tensorParallelSize", value: numberOf(e.TensorParallelSize)},
		{flag: "--pipeline-parallel-size", short: "-pp", field: "engineArgs.pipelineParallelSize", value: numberOf(e.PipelineParallelSize)},
		{flag: "--quantization", short: "-q", field: "engineArgs.quantization", value: e.Quantization},
	}
	// With spec.weights, the user may pass --model to name a file under $(MODEL_PATH).
	if s.Weights == nil {
		fields = append(fields, flagField{flag: "--model", field: "modelPath", value: s.ModelPath})
	}
	for _, arg := range vllmspec.DefaultedArgs(e) {
		f := flagField{flag: arg.Flag, field: "engineArgs." + string(arg.Field), value: arg.Value}
		if arg.Value == arg.Default {
			f.omitAs = arg.Field
		}
		if !arg.Omitted {
			fields = append(fields, f)
		}
	}
	return fields
}

func number(n int64) string {
	if n == 0 {
		return ""
	}
	return strconv.FormatInt(n, 10)
}

func numberOf(n *int32) string {
	if n == nil {
		return ""
	}
	return strconv.Itoa(int(*n))
}

func validateExtraArgs(s *aiinfrav1alpha1.VLLMServiceSpec, path *field.Path) field.ErrorList {
	fields := flagFields(s)
	var errs field.ErrorList
	for flag := range vllmspec.ExtraArgs(s).Flags() {
		if len(errs) >= maxErrors {
			break
		}
		for _, f := range fields {
			if f.value == "" || (flag.Name != f.flag && flag.Name != f.short) || sameArg(flag.Value, f.value) {
				continue
			}
			fix := fmt.Sprintf("remove it, or change spec.%s from %q", f.field, clip(f.value))
			if f.omitAs != "" {
				fix += fmt.Sprintf(", or add %s to spec.engineArgs.omit", f.omitAs)
			}
			errs = append(errs, ruleExtraArgs.invalid(path.Index(flag.Index), strings.Join(flag.Words, " "), "%s", fix))
		}
	}
	return errs
}

// sameArg reports whether two flag values are equal. It compares numbers by value, so 0.9 equals 0.90.
func sameArg(a, b string) bool {
	if a == b {
		return true
	}
	x, errX := strconv.ParseFloat(a, 64)
	y, errY := strconv.ParseFloat(b, 64)
	return errX == nil && errY == nil && x == y
}
