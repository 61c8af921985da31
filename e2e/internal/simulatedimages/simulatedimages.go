// Package simulatedimages says which images the simulated nodes can pull. With any other, a container has ImagePullBackOff.
package simulatedimages

import "regexp"

// Pattern matches the images of the samples, the documentation, the tests and the conformance suites. It has no
// backslash or quote, because the stages of kwok have it in strings of jq and of templates.
const Pattern = "^(" +
	"registry[.]example([.]com)?/(llm|logs|mock|stand-in|worker|vllm-openai|vllm-ray):v?[0-9].*" +
	"|vllm/vllm-openai(-cpu|-rocm)?(:latest|:v[0-9].*)?" +
	"|lmsysorg/sglang:(latest|v[0-9].*)" +
	"|ghcr[.]io/ggml-org/llama[.]cpp:server.*" +
	"|(.*/)?gangway([:@].*)?" +
	"|envoyproxy/envoy:.*" +
	"|registry[.]k8s[.]io/(pause|gateway-api/conformance/echo-basic|gateway-api-inference-extension/(lw)?epp):.*" +
	"|gcr[.]io/k8s-staging-gateway-api/echo-basic:.*" +
	")$"

var images = regexp.MustCompile(Pattern)

// Has reports whether an image can be pulled.
func Has(image string) bool { return images.MatchString(image) }

// MockEngine is an image of vLLM that needs no Python. On the local cluster, its download of weights succeeds without
// any file, and package modelserver answers its requests.
const MockEngine = "registry.example/stand-in:v0.36.0"
