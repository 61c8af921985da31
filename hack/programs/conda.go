package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// installPackages gets the programs that conda-forge has in exactly the pinned version, and returns its other ones.
func (p *provider) installPackages(ctx context.Context, missing []target) (misses []miss) {
	ctx, cancel := context.WithTimeout(ctx, downloadTimeout)
	defer cancel()
	for _, targets := range groupBy(missing, func(t target) string { return t.conda }) {
		if targets[0].conda == "" {
			continue
		}
		if err := p.installPackage(ctx, targets); err != nil {
			for _, t := range targets {
				_ = os.Remove(p.downloaded(t)) // It may not exist.
				misses = append(misses, miss{t, "conda-forge", err})
			}
		} else {
			p.printf("installed %s from conda-forge\n", joined(targets))
		}
	}
	return misses
}

// installPackage puts programs of one package into the cache.
func (p *provider) installPackage(ctx context.Context, targets []target) error {
	dir, err := p.buildDir()
	if err != nil {
		return err
	}
	prefix := filepath.Join(dir, "environment")
	cmd := exec.CommandContext(ctx, p.micromamba, "create", "--prefix", prefix, "--yes", "--no-deps",
		"--override-channels", "--channel=conda-forge", targets[0].conda+"=="+strings.TrimPrefix(targets[0].version, "v"))
	var messages strings.Builder
	cmd.Stderr = &messages
	if err = cmd.Run(); err != nil {
		err = fmt.Errorf("%w: %s", err, strings.Join(strings.Fields(messages.String()), " "))
	}
	for _, t := range targets {
		if err == nil {
			err = copyProgram(filepath.Join(prefix, "bin", t.name), p.downloaded(t))
		}
	}
	if err := errors.Join(err, os.RemoveAll(dir)); err != nil {
		return err
	}
	for _, t := range targets {
		// It has to run without its environment. The output is not compared: some packages report no version.
		if _, err := p.reportedVersion(ctx, t); err != nil {
			return err
		}
		if err := os.Rename(p.downloaded(t), p.cached(t)); err != nil {
			return err
		}
	}
	return nil
}
