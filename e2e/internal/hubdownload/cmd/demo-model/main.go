// Command demo-model downloads the model of the demo once, and converts it to a file for llama.cpp:
//
//	demo-model bin/smollm2.gguf
package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/gangway-serving/gangway/e2e/internal/gguf"
	"github.com/gangway-serving/gangway/e2e/internal/hubdownload"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: demo-model FILE.gguf")
		os.Exit(2)
	}
	if err := provide(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// provide replaces the target by a complete one, or leaves none.
func provide(target string) error {
	if err := os.Remove(target); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	client, err := hubdownload.NewClient(os.Stdout)
	if err != nil {
		return err
	}
	dir, err := client.Get(context.Background(), hubdownload.SmolLM2)
	if err != nil {
		return err
	}
	// Converting takes only seconds, so the cache needs no result that could be outdated.
	model, err := gguf.FromSmolLM2(os.DirFS(dir))
	if err != nil {
		return fmt.Errorf("convert %s: %w", dir, err)
	}
	if err := os.WriteFile(target+".partial", model, 0o644); err != nil {
		return err
	}
	return os.Rename(target+".partial", target)
}
