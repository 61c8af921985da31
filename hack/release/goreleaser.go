package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

const (
	program = "kubectl-gangway"
	// upstream is Gangway's repository on GitHub.
	upstream = "gangway-serving/gangway"
	// goreleaserDist is the dist of GoReleaser's configurations.
	goreleaserDist = "dist/goreleaser"
)

// buildPlugin returns the archives of kubectl gangway, and a manifest for krew that expects them in a repository on GitHub.
func buildPlugin(ctx context.Context, s source, targets []platform, repository string, out io.Writer) ([]file, error) {
	var list, paths []string
	for _, target := range targets {
		list, paths = append(list, target.String()), append(paths, target.fileName(program, s.version)+target.extension())
	}
	cmd := goreleaser(ctx, s, repository, out, "--config=hack/release/archives.yaml", "--snapshot")
	cmd.Env = append(cmd.Env, "PLATFORMS="+strings.Join(list, ","))
	if err := cmd.Run(); err != nil {
		return nil, fmt.Errorf("build the archives with GoReleaser: %w", err)
	}
	var files []file
	for _, path := range append(paths, "krew/gangway.yaml") {
		content, err := os.ReadFile(filepath.Join(goreleaserDist, path))
		if err != nil {
			return nil, fmt.Errorf("read what GoReleaser has built: %w", err)
		}
		files = append(files, file{name: filepath.Base(path), content: content})
	}
	return files, nil
}

// uploadToGitHub creates a release with the files.
func uploadToGitHub(ctx context.Context, r release, files []file, out io.Writer) error {
	// GoReleaser needs a repository with a remote, which a clone always has.
	return inCloneOf(ctx, r.version, func() error {
		if err := writeRelease(files, io.Discard); err != nil {
			return err
		}
		cmd := goreleaser(ctx, r.source, r.github, out, "--config=hack/release/github.yaml")
		cmd.Env = append(cmd.Env, "NOTES="+releaseNotes(r))
		if err := cmd.Run(); err != nil {
			return fmt.Errorf("upload the release to %s with GoReleaser: %w; run the command again to complete the release", r.github, err)
		}
		return nil
	})
}

func goreleaser(ctx context.Context, s source, repository string, out io.Writer, args ...string) *exec.Cmd {
	// With empty caches, compiling for all platforms can exceed the default timeout.
	cmd := exec.CommandContext(ctx, "goreleaser", append([]string{"release", "--clean", "--timeout=4h"}, args...)...)
	cmd.Env = append(os.Environ(), "VERSION="+s.version, "COMMIT="+s.commit, "GITHUB="+repository,
		"TIME="+s.time.Format(time.RFC3339), fmt.Sprint("SECONDS_SINCE_EPOCH=", s.time.Unix()))
	cmd.Stdout, cmd.Stderr = out, out
	return cmd
}

// releaseNotes tell users the registry, which the documentation does not know.
func releaseNotes(r release) string {
	pages := "https://github.com/" + r.github + "/blob/" + r.version
	return fmt.Sprintf("```\n%s\n```\nThe image is %#q. See the [changelog](%s/CHANGELOG.md), and [other ways to install](%[3]s/docs/install.md).",
		r.installCommand(), r.image, pages)
}
