// Package vllm names the real vLLM of the local cluster, for the node that runs it and for the tests that use it.
// The folder e2e/vllm installs it.
package vllm

import (
	"fmt"
	"path/filepath"
	"strings"
)

const (
	// Image is the image for which the installation stands.
	Image = "vllm/vllm-openai:v0.10.2"
	// Models is the directory in a Pod with the models random and random-2048, and with an adapter for the first.
	Models = "/models"
)

// IsImage also accepts a suffix, as in v0.10.2-2, so that a rollout can change the image.
func IsImage(image string) bool { return image == Image || strings.HasPrefix(image, Image+"-") }

// Installation returns the directory that the link in Gangway's bin directory leads to.
func Installation(bin string) (string, error) {
	dir, err := filepath.EvalSymlinks(filepath.Join(bin, "vllm"))
	if err != nil {
		return "", fmt.Errorf("vLLM is missing; `make vllm` installs it or says how to: %w", err)
	}
	return dir, nil
}
