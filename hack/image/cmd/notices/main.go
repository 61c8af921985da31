// Command notices writes the licenses and the SBOM of a built program into a folder. GoReleaser runs it for hack/release:
//
//	go -C hack/image run ./cmd/notices OS ARCH PACKAGE PROGRAM FOLDER
//
// Relative paths begin at the root of the repository.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"

	"github.com/gangway-serving/gangway/hack/image/notices"
)

func main() {
	if err := run(context.Background(), os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) != 5 {
		return fmt.Errorf("the arguments are %q; use OS ARCH PACKAGE PROGRAM FOLDER", args)
	}
	system, arch, pkg, program, dir := args[0], args[1], args[2], args[3], args[4]
	// notices.Find reads the platform from the environment.
	err := errors.Join(os.Setenv("GOOS", system), os.Setenv("GOARCH", arch), os.Setenv("CGO_ENABLED", "0"), os.Chdir(filepath.Join("..", "..")))
	if err != nil {
		return err
	}
	libraries, err := notices.Find(ctx, pkg)
	if err != nil {
		return err
	}
	if err := notices.Write(ctx, libraries, filepath.Join(dir, "licenses")); err != nil {
		return err
	}
	return notices.WriteSBOM(program, libraries, filepath.Join(dir, path.Base(pkg)+".cdx.json"))
}
