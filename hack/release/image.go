package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/v1/layout"
)

const (
	// imageDist is where hack/image writes the image and its files.
	imageDist     = "dist/image"
	sbomExtension = ".cdx.json"
)

// imagePlatforms returns the platforms of a release for which there is an image.
func imagePlatforms(targets []platform) []platform {
	return slices.DeleteFunc(slices.Clone(targets), func(p platform) bool { return p.os != "linux" })
}

// buildImage returns the image that `make image` builds, and the SBOMs of its programs.
func buildImage(ctx context.Context, r release, out io.Writer) (artifact, []file, error) {
	var names []string
	for _, target := range imagePlatforms(r.targets) {
		names = append(names, target.String())
	}
	cmd := exec.CommandContext(ctx, "go", "-C", "hack/image", "run", ".", "-platforms="+strings.Join(names, ","))
	cmd.Stdout, cmd.Stderr = out, os.Stderr
	if err := cmd.Run(); err != nil {
		return artifact{}, nil, fmt.Errorf("build the image: %w", err)
	}
	index, err := layout.ImageIndexFromPath(filepath.Join(imageDist, "oci"))
	if err != nil {
		return artifact{}, nil, fmt.Errorf("read the image: %w", err)
	}
	digest, err := index.Digest()
	if err != nil {
		return artifact{}, nil, fmt.Errorf("compute the digest of the image: %w", err)
	}
	sboms, err := imageSBOMs(r)
	return artifact{tag: r.image, digest: digest, manifest: index}, sboms, err
}

func imageSBOMs(r release) ([]file, error) {
	var sboms []file
	for _, target := range imagePlatforms(r.targets) {
		files, err := readFiles(filepath.Join(imageDist, target.os+"-"+target.arch))
		if err != nil {
			return nil, fmt.Errorf("read the SBOMs of the image: %w", err)
		}
		for _, f := range files {
			if program, ok := strings.CutSuffix(f.name, sbomExtension); ok {
				sboms = append(sboms, file{name: target.fileName(program, r.version) + sbomExtension, content: f.content})
			}
		}
	}
	return sboms, nil
}
