package main

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestSelectLinesKeepsTitlesOfShownCommands(t *testing.T) {
	var output strings.Builder
	want := []string{"== Models"}
	output.WriteString("== Start (0s)\n$ bin/cluster up\nstarted\n\n== Models (3s)\n# A comment.\n")
	for _, command := range shown {
		output.WriteString("$ " + command + "\nits output\n\n# a comment\n$ another command\nother output\n")
		want = append(want, "$ "+strings.TrimSpace(command), "its output")
	}
	got, err := selectLines(output.String())
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("lines (-want +got):\n%s", diff)
	}
	if _, err := selectLines("$ " + shown[0]); err == nil {
		t.Error("no error although a command is missing")
	}
}

func TestPicturesAreValid(t *testing.T) {
	files, err := filepath.Glob("../../docs/images/*.svg")
	if err != nil || len(files) == 0 {
		t.Fatalf("find the pictures: %d, %v", len(files), err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for decoder := xml.NewDecoder(bytes.NewReader(text)); ; {
			if _, err := decoder.Token(); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				t.Errorf("%s: %v", file, err)
				break
			}
		}
	}
}
