// Package vllmshutdown reads from a VLLMService what vLLM does at SIGTERM, for the planner and for admission.
//
// vLLM 0.18 and later aborts open requests unless it has --shutdown-timeout. Earlier versions do not start with
// that flag, and their open requests hang until SIGKILL.
package vllmshutdown

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/vllmspec"
)

// Flag sets how many seconds vLLM waits for open requests.
const Flag = "--shutdown-timeout"

// Support is whether an image accepts Flag.
type Support int

// The values of Support.
const (
	Unknown Support = iota
	Unsupported
	Supported
)

// versionedImage matches an image with vllm in its name and a tag that starts with a version.
var versionedImage = regexp.MustCompile(`vllm[^/:@]*:v?(\d)\.(\d{1,3})\b[^/]*$`)

// ImageSupport returns what the tag of an image shows. A wrong Supported would keep the Pods from starting, so
// tags that may be the version of a vendor's product are Unknown.
func ImageSupport(image string) Support {
	m := versionedImage.FindStringSubmatch(image)
	if m == nil {
		return Unknown
	}
	if major := m[1]; major != "0" {
		if strings.Contains(image, "vllm/vllm-openai") {
			return Supported
		}
		return Unknown
	}
	if minor, err := strconv.Atoi(m[2]); err == nil && minor >= 18 {
		return Supported
	}
	return Unsupported
}

// Argument is an occurrence of Flag in extraArgs.
type Argument struct {
	Index int
	// Value has the variables replaced that env sets to a literal.
	Value string
}

// InExtraArgs returns the last occurrence of Flag, which is the one that vLLM uses.
func InExtraArgs(s *v1alpha1.VLLMServiceSpec) (arg Argument, found bool) {
	// vLLM accepts any prefix that no other flag has.
	flag, found := vllmspec.LastFlag(s, func(name string) bool { return strings.HasPrefix(name, "--shu") && strings.HasPrefix(Flag, name) })
	for _, env := range s.Env {
		if env.ValueFrom == nil && flag.Value == "$("+env.Name+")" {
			return Argument{flag.Index, env.Value}, found
		}
	}
	return Argument{flag.Index, flag.Value}, found
}

// Seconds parses the value, which may have the spaces and underscores that Python allows in a number.
func (a Argument) Seconds() (seconds int64, valid bool) {
	seconds, err := strconv.ParseInt(strings.ReplaceAll(strings.TrimSpace(a.Value), "_", ""), 10, 32)
	return seconds, err == nil && seconds >= 0
}

// HasVariable reports whether only the kubelet knows the value.
func (a Argument) HasVariable() bool { return strings.Contains(a.Value, "$(") }
