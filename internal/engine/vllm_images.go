package engine

import (
	"regexp"
	"strconv"
	"strings"
)

const vllmOfficialImage = "vllm/vllm-openai"

// IsOfficialVLLMImage reports whether an image is named like the vLLM project's official image, in any registry.
func IsOfficialVLLMImage(image string) bool { return isImage(image, vllmOfficialImage) }

var (
	// servesImage matches the official images of vLLM 0.12 and later, whose entrypoint is "vllm serve". It does not
	// match a mirror's latest tag, which could be any version.
	servesImage = regexp.MustCompile(`^vllm/vllm-openai(:latest|:nightly)?$|(^|/)vllm/vllm-openai:v(0\.(1[2-9]|[2-9]\d|\d{3})|[1-9])\.`)
	// serveCommand matches "vllm serve" with any path to the executable, including behind a wrapper or in a shell
	// script.
	serveCommand = regexp.MustCompile(`\bvllm\s+serve(\s|$)`)
	// versionedImage matches an image with vllm in its name and a tag that starts with a version.
	versionedImage = regexp.MustCompile(`vllm[^/:@]*:v?(\d)\.(\d{1,3})\b[^/]*$`)
)

// RunsVLLMServe reports whether a container is known to start "vllm serve" rather than the api_server module, which is
// the entrypoint of other images. The Pod templates of VLLMServices depend on this function, so its results must not
// change.
func RunsVLLMServe(image string, command []string) bool {
	if len(command) > 0 {
		return serveCommand.MatchString(strings.Join(command, " "))
	}
	return servesImage.MatchString(image)
}

// Support describes whether the engine in an image accepts a particular flag.
type Support int

// These are the values of Support. SupportUnknown means that the image does not reveal whether it accepts the flag.
const (
	SupportUnknown Support = iota
	Unsupported
	Supported
)

// VLLMShutdownSupport returns whether an image accepts VLLMShutdownFlag, based on the vLLM version in its tag.
func VLLMShutdownSupport(image string) Support { return vllmSupportSince(18, image) }

// VLLMCachedTokens is the setting that makes vLLM report in each response how many prompt tokens came from its prefix
// cache.
var VLLMCachedTokens = NewSetting(Optional, "--enable-prompt-tokens-details")

// TakesVLLMCachedTokens reports whether a container's vLLM is known to accept the VLLMCachedTokens flag.
func TakesVLLMCachedTokens(image string, command []string) bool {
	support := vllmSupportSince(7, image)
	return support == Supported || support == SupportUnknown && RunsVLLMServe(image, command)
}

// vllmSupportSince uses an image's tag to tell whether the image accepts a flag that was added in vLLM version
// 0.firstMinor. Returning Supported by mistake would keep the Pods from starting, so a tag that may be a vendor's own
// product version yields SupportUnknown.
func vllmSupportSince(firstMinor int, image string) Support {
	m := versionedImage.FindStringSubmatch(image)
	if m == nil {
		return SupportUnknown
	}
	if major := m[1]; major != "0" {
		if strings.Contains(image, "vllm/vllm-openai") {
			return Supported
		}
		return SupportUnknown
	}
	if minor, err := strconv.Atoi(m[2]); err == nil && minor >= firstMinor {
		return Supported
	}
	return Unsupported
}

// hasTimeoutFlags reports whether the image is known to contain vLLM 0.18 or later. An older version would fail to
// start with --shutdown-timeout or --distributed-timeout-seconds.
func hasTimeoutFlags(s *Server) bool { return VLLMShutdownSupport(s.Container().Image) == Supported }
