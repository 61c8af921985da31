package manifest

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/words"
)

const (
	sequencesFlag = "--max-num-seqs"
	// maxGiB is the upper limit for flags whose value is in GiB. It exceeds any node's memory, so a larger number was
	// probably meant as bytes.
	maxGiB = 1 << 20
)

// settingsReader reads values from the user's engine flags, and collects an error for each invalid value.
type settingsReader struct {
	*engine.Server
	errs []error
}

// readSettings returns the settings in the user's engine flags that affect the memory estimate.
func (c *Choices) readSettings() (sizing.Settings, error) {
	r := &settingsReader{Server: c.userFlags}
	read := r.sglang
	if c.isVLLM() {
		read = r.vllm
	}
	s := read()
	s.Precision.Model, s.Precision.Cache = r.bytesPerValue("--dtype"), r.bytesPerValue("--kv-cache-dtype")
	s.WeightBits, s.OffloadedBytes = bitsOf(r.text("--quantization", "-q")), r.gibibytes("--cpu-offload-gb")
	sizes := c.userFlags.Layout().Sizes
	if _, isExact := sizes.Product(); isExact && len(sizes) > 0 {
		s.Tensor, s.Pipeline, s.Data = max(s.Tensor, 1), max(s.Pipeline, 1), max(s.Data, 1)
	} else {
		s.Tensor, s.Pipeline, s.Data = 0, 0, 0
	}
	return s, cmp.Or(r.errs...)
}

func (r *settingsReader) vllm() sizing.Settings {
	contextParts := max(r.count(engine.VLLMContextSizeFlag, "-pcp"), 1)
	return sizing.Settings{
		Tensor: r.count("--tensor-parallel-size", "-tp"), Pipeline: r.count("--pipeline-parallel-size", "-pp"),
		// Prefill context-parallel ranks use memory in the same way as data-parallel ranks.
		Data:        max(r.count(engine.VLLMDataSizeFlag, "-dp"), 1) * contextParts,
		CacheParts:  r.count("--decode-context-parallel-size", "-dcp"),
		Share:       r.share("--gpu-memory-utilization", "--device-memory-utilization"),
		CacheBytes:  r.number(0, 1<<50, "a number of bytes, such as 8G", "--kv-cache-memory-bytes"),
		Precision:   model.Precision{State: cmp.Or(r.bytesPerValue("--mamba-ssm-cache-dtype"), r.bytesPerValue("--mamba-cache-dtype"))},
		SkipsVision: r.Has("--language-model-only"),
		Sequences:   r.count(sequencesFlag), BatchTokens: r.count("--max-num-batched-tokens"),
		HostCacheBytes: r.hostCacheBytes(), ContextParts: contextParts,
	}
}

func (r *settingsReader) hostCacheBytes() float64 {
	if r.text(offloadBackendFlag) == "lmcache" {
		return 0 // A separate LMCache server holds that cache.
	}
	const rule = "a number of GiB without a unit, such as 200, or put --kv-offload=auto before --"
	return r.number(0, maxGiB, rule, engine.VLLMOffloadFlag) * sizing.GiB
}

func (r *settingsReader) sglang() sizing.Settings {
	s := sizing.Settings{
		Tensor: r.count("--tp-size", "--tensor-parallel-size"), Pipeline: r.count("--pp-size", "--pipeline-parallel-size"),
		Data: r.count("--dp-size", "--data-parallel-size", "--dp"), CopiesExperts: true,
		Share: r.share("--mem-fraction-static"), SparesEngine: true,
		Precision: model.Precision{State: r.bytesPerValue("--mamba-ssm-dtype")},
		Sequences: r.count("--max-running-requests"),
	}
	// SGLang's tensor-parallel size includes the ranks of data-parallel attention.
	ranks := r.count("--attn-dp-size", "--attention-data-parallel-size")
	if r.Has("--enable-dp-attention") {
		ranks, s.Data = cmp.Or(ranks, s.Data), 0
	}
	if ranks > 1 && s.Tensor%ranks == 0 {
		s.Tensor, s.Data, s.CopiesExperts = s.Tensor/ranks, ranks, false
	}
	return s
}

// text returns the value of a flag, given its alternative names. It returns "" if the flag is absent, or if the value
// refers to a variable, which is expanded only in the Pod.
func (r *settingsReader) text(names ...string) string {
	if value, _ := r.Value(names...); engine.IsReadable(value) {
		return value
	}
	return ""
}

// number returns the value of a numeric flag, or 0 if the flag is absent. If the value is invalid or outside [least,
// most], it returns 0 and records an error, in which rule describes the valid values.
func (r *settingsReader) number(least, most float64, rule string, names ...string) float64 {
	value := r.text(names...)
	if value == "" {
		return 0
	}
	n, err := parseNumber(value)
	if isInRange := n >= least && n <= most; err != nil || !isInRange {
		r.errs = append(r.errs, fmt.Errorf("the engine would reject %s=%s: use %s", names[0], words.Printable(value), rule))
		return 0
	}
	return n
}

func (r *settingsReader) count(names ...string) int {
	return int(r.number(1, 1<<30, "a whole number of at least 1", names...))
}

// gibibytes reads a flag whose value is in GiB, and returns the value in bytes.
func (r *settingsReader) gibibytes(name string) float64 {
	return r.number(0, maxGiB, "a number of GiB, such as 10", name) * sizing.GiB
}

func (r *settingsReader) share(names ...string) float64 {
	return r.number(math.SmallestNonzeroFloat64, 1, "a fraction of the GPU's memory above 0 and up to 1, such as 0.9", names...)
}

// bytesPerValue returns the size in bytes of one value of the data type that a flag names. It returns 0 if the flag
// leaves the choice to the engine.
func (r *settingsReader) bytesPerValue(flag string) float64 {
	value := r.text(flag)
	switch bits := bitsOf(value); {
	case value == "float", strings.HasSuffix(value, "32"):
		return 4
	case value == "half", strings.HasSuffix(value, "16"):
		return 2
	case bits == 8 && strings.Contains(value, "_ds_mla"), bits == 8 && strings.Contains(value, "per_token"):
		return 1.15 // These formats store scale factors along with the values.
	case bits == 4:
		return 0.625
	default:
		return float64(bits) / 8
	}
}

var eightBits, fourBits = regexp.MustCompile(`fp8|int8|w8a|k8`), regexp.MustCompile(`fp4|int4|[34]bit|k3v|bitsandbytes`)

// bitsOf returns the bits per value of a quantized format, 8 or 4, based on the format's name. It returns 0 if the name
// does not reveal the size.
func bitsOf(format string) int {
	switch {
	case eightBits.MatchString(format):
		return 8
	case fourBits.MatchString(format):
		return 4
	}
	return 0
}

// parseNumber parses a number with an optional unit suffix, as vLLM does: 32k is 32,000, and 32K is 32,768.
func parseNumber(text string) (float64, error) {
	digits := strings.TrimRight(strings.TrimSpace(text), "kKmMgGtT")
	units := map[string]float64{"": 1, "k": 1e3, "K": 1 << 10, "m": 1e6, "M": 1 << 20, "g": 1e9, "G": 1 << 30, "t": 1e12, "T": 1 << 40}
	unit, isKnown := units[strings.TrimSpace(text)[len(digits):]]
	if !isKnown {
		return 0, errors.New("unknown unit")
	}
	n, err := strconv.ParseFloat(strings.ReplaceAll(digits, "_", ""), 64)
	return n * unit, err
}

// addKernelNeeds replaces c.Model with a copy that also requires the GPU kernels for the user's --dtype and
// --quantization flags.
func (c *Choices) addKernelNeeds() {
	m, r := *c.Model, settingsReader{Server: c.userFlags}
	if r.text("--dtype") == "bfloat16" {
		m.Needs = m.Needs.And(model.BFloat16)
	}
	if !m.Shape.IsQuantized {
		m.Needs = m.Needs.And(model.QuantizationNeeds(r.text("--quantization", "-q")))
	}
	c.Model = &m
}
