package main

import (
	"errors"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestABuildHasOneLine(t *testing.T) {
	const again = "\r\x1b[Kbuilding etcd: "
	for name, tt := range map[string]struct {
		terminal bool
		err      error
		want     string
	}{
		"log":      {want: "building etcd: 0%, 66%, done in 1m30s\n"},
		"failure":  {err: errors.New("no space"), want: "building etcd: 0%, 66%, failed\n"},
		"terminal": {terminal: true, want: "building etcd:" + again + "0%" + again + "33%" + again + "66%" + again + "done in 1m30s\n"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var out strings.Builder
				l := (&provider{out: &out, terminal: tt.terminal}).beginLine("etcd")
				for step := range int64(3) {
					l.update(time.Now(), 33*step)
					time.Sleep(30 * time.Second)
				}
				l.end(tt.err)
				if out.String() != tt.want {
					t.Errorf("got %q, want %q", out.String(), tt.want)
				}
			})
		})
	}
}

func TestGangwayIsBuiltIntoBinWithOneLine(t *testing.T) {
	p, out := newProvider(t)
	if err := os.CopyFS(p.root, os.DirFS("testdata/tools")); err != nil {
		t.Fatal(err)
	}
	embeds := "package main\n\nimport _ \"embed\"\n\n//go:embed main.go\nvar source string\n"
	if err := os.WriteFile(p.path("tool", "embeds.go"), []byte(embeds), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := p.buildGangway(t.Context(), []string{"./tool"}); err != nil {
		t.Fatal(err)
	}
	if err := exec.Command(p.path("bin", "tool")).Run(); err != nil {
		t.Errorf("run the program: %v", err)
	}
	if !regexp.MustCompile(`^building Gangway:.* done in \w+\n$`).MatchString(out.String()) {
		t.Errorf("the output is %q", out)
	}
	stale, err := stalePackages(t.Context(), p.root, p.path("bin"), []string{"./tool"})
	if err != nil || len(stale) > 0 {
		t.Errorf("the next build expects to compile %v (%v)", stale, err)
	}
}
