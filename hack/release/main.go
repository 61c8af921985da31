// Command release builds the files of a release in dist/release, and publishes them.
//
//	go -C hack/release run . -version=v0.1.0
//
// builds only kubectl gangway, from the working tree:
//   - an archive for each platform: the program, the script with which kubectl completes its arguments, licenses and an SBOM
//   - gangway.yaml, the manifest for krew
//   - checksums.txt, for sha256sum -c
//
// With -publish, it builds the tag of the current commit, and adds the chart, install.yaml and the SBOMs of the image.
// It pushes the image and the chart to -registry, and uploads the files to -github.
//
// GoReleaser, which must be on PATH, builds the archives and uploads the files.
// The same commit, options and Go release always give the same bytes.
package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

const (
	dist      = "dist/release"
	platforms = "linux/amd64,linux/arm64,darwin/amd64,darwin/arm64,windows/amd64,windows/arm64"
)

func main() {
	var o options
	flag.StringVar(&o.version, "version", "", "version, for example v0.1.0; default: that of the Git commit")
	flag.StringVar(&o.platforms, "platforms", platforms, "platforms, separated by commas")
	flag.BoolVar(&o.publish, "publish", false, "publish the tag of the current commit")
	flag.StringVar(&o.registry, "registry", "", "with -publish: HOST or HOST/PATH that gets the image and the chart")
	flag.StringVar(&o.github, "github", "", "with -publish: OWNER/NAME of the repository on GitHub that gets the files; default: none")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := os.Chdir(filepath.Join("..", ".."))
	if err == nil {
		err = run(ctx, o, os.Stdout)
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

type options struct {
	version, platforms string
	publish            bool
	registry, github   string
}

// run writes a release of the repository in the working directory.
func run(ctx context.Context, o options, out io.Writer) error {
	targets, err := parsePlatforms(o.platforms)
	if err != nil {
		return err
	}
	s, err := readSource(ctx, o.version)
	if err != nil {
		return err
	}
	if o.publish {
		return publish(ctx, o, s, targets, out)
	}
	if s.modified {
		fmt.Fprintln(out, "note: the archives contain changes that are not committed")
	}
	files, err := buildPlugin(ctx, s, targets, upstream, out)
	if err != nil {
		return err
	}
	return writeRelease(files, out)
}

const checksumsFile = "checksums.txt"

// writeRelease replaces the content of dist with the files and their checksums.
func writeRelease(files []file, out io.Writer) error {
	if err := os.RemoveAll(dist); err != nil {
		return fmt.Errorf("remove the previous release: %w", err)
	}
	if err := os.MkdirAll(dist, 0o755); err != nil {
		return fmt.Errorf("create the folder of the release: %w", err)
	}
	for _, f := range append(files, file{name: checksumsFile, content: checksumsOf(files)}) {
		if err := os.WriteFile(filepath.Join(dist, f.name), f.content, 0o644); err != nil {
			return fmt.Errorf("write the release: %w", err)
		}
		fmt.Fprintf(out, "%s/%s: %.1f MB\n", dist, f.name, float64(len(f.content))/1e6)
	}
	return nil
}

// checksumsOf returns what sha256sum prints for the files.
func checksumsOf(files []file) (lines []byte) {
	for _, f := range files {
		lines = fmt.Appendf(lines, "%s  %s\n", f.sha256(), f.name)
	}
	return lines
}

// platform is one for which a program is built, in the names of Go.
type platform struct{ os, arch string }

func (p platform) String() string { return p.os + "/" + p.arch }

// fileName returns the name of a program's file for this platform, without an extension.
func (p platform) fileName(program, version string) string {
	return strings.Join([]string{program, version, p.os, p.arch}, "_")
}

// extension returns that of the archive.
func (p platform) extension() string {
	if p.os == "windows" {
		return ".zip"
	}
	return ".tar.gz"
}

func parsePlatforms(list string) ([]platform, error) {
	var all []platform
	for _, s := range strings.Split(list, ",") {
		system, arch, _ := strings.Cut(s, "/")
		if !slices.Contains(strings.Split(platforms, ","), s) {
			return nil, fmt.Errorf("platform %q is invalid: use some of %s", s, platforms)
		}
		all = append(all, platform{system, arch})
	}
	return all, nil
}

func git(ctx context.Context, args ...string) (string, error) {
	return output(ctx, "git", args...)
}

// output runs a command and returns what it prints. An error includes its messages.
func output(ctx context.Context, command string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, command, args...)
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w: %s", command, args[0], err, strings.TrimSpace(stderr.String()))
	}
	return strings.TrimSpace(string(out)), nil
}
