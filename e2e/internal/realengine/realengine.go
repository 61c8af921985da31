// Package realengine lists the engines that the local cluster runs on the CPU, for the node that runs them and for the tests
// that use them.
package realengine

import (
	"fmt"
	"path/filepath"
	"strings"
)

const (
	// Models is the directory in a Pod with the models random, random-2048 and random-deep, and with an adapter for the first.
	Models = "/models"
	// RandomModel answers with words of two letters, and never ends by itself.
	RandomModel = Models + "/random"
	// DeepModel is like it, but has 28 layers, as real models do.
	DeepModel = RandomModel + "-deep"
)

// Engine is an installation that stands for an image.
type Engine struct {
	// Name is that of its folder in e2e, of its link in bin, and of the target of make that installs it.
	Name string
	// Image is the image for which it stands.
	Image string
	// Entrypoint is that of the image.
	Entrypoint []string
	// Env undoes the defaults with which run.sh keeps the engine on the loopback device.
	Env []string
	// SmallCache are the flags for a cache of about 1,100 tokens, and for requests of up to 512.
	SmallCache []string
}

// VLLM is installed by e2e/vllm.
var VLLM = &Engine{
	Name: "vllm", Image: "vllm/vllm-openai:v0.36.0", Entrypoint: []string{"vllm", "serve"},
	Env:        []string{"VLLM_HOST_IP=", "UCX_NET_DEVICES=eth0"},
	SmallCache: []string{"--max-model-len=512", "--block-size=64", "--num-gpu-blocks-override=18"},
}

// SGLang is installed by e2e/sglang. Its image has no entrypoint that starts a server.
var SGLang = &Engine{
	Name: "sglang", Image: "lmsysorg/sglang:v1.0.2", Env: []string{"SGLANG_HOST_IP="},
	// SGLang evicts enough for a whole prefill chunk at once, and the default chunk is larger than this cache.
	SmallCache: []string{"--context-length=512", "--max-total-tokens=1100", "--chunked-prefill-size=512"},
}

var all = []*Engine{VLLM, SGLang}

// OfImage returns the engine of an image, or nil. It accepts a suffix, as in v0.36.0-2, so that a rollout can change the image.
func OfImage(image string) *Engine {
	image = strings.Replace(image, "/vllm-openai-cpu:", "/vllm-openai:", 1)
	for _, e := range all {
		if image == e.Image || strings.HasPrefix(image, e.Image+"-") {
			return e
		}
	}
	return nil
}

// Installation returns the directory that the link in Gangway's bin directory leads to.
func (e *Engine) Installation(bin string) (string, error) {
	dir, err := filepath.EvalSymlinks(filepath.Join(bin, e.Name))
	if err != nil {
		return "", fmt.Errorf("%s is missing; `make %[1]s` installs it or says how to: %w", e.Name, err)
	}
	return dir, nil
}
