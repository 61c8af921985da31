package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"

	"github.com/google/go-containerregistry/pkg/name"
)

// release says what is published, and where.
type release struct {
	source
	targets      []platform
	image, chart name.Tag
	// github is the OWNER/NAME of the repository that gets the files. Empty: they are only written to dist.
	github string
}

// publish builds and publishes the tag of the current commit. It pushes nothing before everything is built, and each
// part before those that name it. A run that was cut therefore leaves nothing broken, and the next run completes it.
func publish(ctx context.Context, o options, s source, targets []platform, out io.Writer) error {
	r, err := newRelease(ctx, o, s, targets)
	if err != nil {
		return err
	}
	if err := checkPushAccess(r.image, r.chart); err != nil {
		return err
	}
	var files []file
	var pushed []artifact
	err = inCloneOf(ctx, r.version, func() error {
		files, pushed, err = buildAndPush(ctx, r, out)
		return err
	})
	if err != nil {
		return err
	}
	if err := writeRelease(files, out); err != nil {
		return err
	}
	if err := writeSubjects(pushed); err != nil {
		return err
	}
	if r.github != "" {
		if err := uploadToGitHub(ctx, r, files, out); err != nil {
			return err
		}
	}
	fmt.Fprintf(out, "install it with:\n  %s\n", r.installCommand())
	return nil
}

var repositoryName = regexp.MustCompile(`^[\w.-]+/[\w.-]+$`)

// newRelease checks the options and the state of the repository.
func newRelease(ctx context.Context, o options, s source, targets []platform) (release, error) {
	if s.modified {
		return release{}, errors.New("the working tree has changes that the release would lack: commit them, or run `git stash --include-untracked`")
	}
	if len(imagePlatforms(targets)) == 0 {
		return release{}, fmt.Errorf("PLATFORMS is %s, but the image needs Linux: add linux/amd64 or linux/arm64", o.platforms)
	}
	if o.github != "" && !repositoryName.MatchString(o.github) {
		return release{}, fmt.Errorf("GITHUB %q is invalid: use OWNER/NAME, as in GITHUB=%s", o.github, upstream)
	}
	if o.github != "" && os.Getenv("GITHUB_TOKEN") == "" {
		return release{}, fmt.Errorf("GITHUB_TOKEN is not set: set it to a token that can create releases in %s, such as the output of `gh auth token`", o.github)
	}
	r := release{source: s, targets: targets, github: o.github}
	var err error
	r.version, err = releaseTag(ctx, o.version)
	if err != nil {
		return release{}, err
	}
	r.image, r.chart, err = registryTags(o.registry, r.version)
	return r, err
}

// buildAndPush builds all parts, pushes the image and the chart, and returns the files of the release and the
// pushed artifacts.
func buildAndPush(ctx context.Context, r release, out io.Writer) ([]file, []artifact, error) {
	image, sboms, err := buildImage(ctx, r, out)
	if err != nil {
		return nil, nil, err
	}
	chart, chartFile, err := buildChart(r, image.digest)
	if err != nil {
		return nil, nil, fmt.Errorf("package the chart: %w", err)
	}
	manifest, err := installManifest(ctx, chartFile)
	if err != nil {
		return nil, nil, fmt.Errorf("write install.yaml: %w", err)
	}
	plugin, err := buildPlugin(ctx, r.source, r.targets, cmp.Or(r.github, upstream), out)
	if err != nil {
		return nil, nil, err
	}
	if err := push(ctx, out, image, chart); err != nil {
		return nil, nil, err
	}
	return slices.Concat([]file{chartFile, manifest}, sboms, plugin), []artifact{image, chart}, nil
}

// subjectsFile lists everything whose provenance the release workflow attests. It is outside dist, because it is not
// published, and sha256sum could not check the entries for the registry.
const subjectsFile = "dist/subjects.txt"

// writeSubjects lists the files in dist and the pushed artifacts, in the format of sha256sum.
func writeSubjects(pushed []artifact) error {
	files, err := readFiles(dist)
	if err != nil {
		return fmt.Errorf("read the release: %w", err)
	}
	subjects := checksumsOf(files)
	for _, a := range pushed {
		subjects = fmt.Appendf(subjects, "%s  %s\n", a.digest.Hex, a.tag.Context())
	}
	if err := os.WriteFile(subjectsFile, subjects, 0o644); err != nil {
		return fmt.Errorf("write the subjects of the attestation: %w", err)
	}
	return nil
}

func (r release) installCommand() string {
	return fmt.Sprintf("helm install gangway oci://%s --version=%s --namespace=%s --create-namespace --wait", r.chart.Context(), r.chart.TagStr(), namespace)
}
