package hack_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestFuzzFindsItsTargets(t *testing.T) {
	gangwaytesting.Variant(t) // Go compiles the standard library again for fuzzing.
	script, err := filepath.Abs("fuzz.sh")
	if err != nil {
		t.Fatal(err)
	}
	target := func(name, body string) string {
		return "package p\nimport \"testing\"\nfunc " + name + "(f *testing.F) { f.Fuzz(func(t *testing.T, _ int) {" + body + "}) }\n"
	}
	for name, tt := range map[string]struct {
		files     map[string]string
		wantFails bool
		want      []string
	}{
		"packages and modules": {
			files: map[string]string{
				"a/a_test.go": target("FuzzA", ""), "a/testdata/t_test.go": target("FuzzData", "t.Fail()"),
				"other/go.mod": "module other\n", "other/b/b_test.go": target("FuzzB", ""),
			},
			want: []string{"fuzzing FuzzA in ./a", "fuzzing FuzzB in ./other/b"},
		},
		"no target":       {wantFails: true, want: []string{"found no fuzz target"}},
		"a failing input": {files: map[string]string{"a_test.go": target("FuzzA", "t.Fail()")}, wantFails: true, want: []string{"Failing input"}},
		"a build tag": {
			files:     map[string]string{"a_test.go": "//go:build never\n\n" + target("FuzzA", ""), "b_test.go": "package p\n"},
			wantFails: true, want: []string{"does not find FuzzA"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			files := fstest.MapFS{"go.mod": {Data: []byte("module example\n")}}
			for file, text := range tt.files {
				files[file] = &fstest.MapFile{Data: []byte(text)}
			}
			fuzz := exec.CommandContext(t.Context(), script, "10x")
			fuzz.Dir = t.TempDir()
			if err := os.CopyFS(fuzz.Dir, files); err != nil {
				t.Fatal(err)
			}
			out, err := fuzz.CombinedOutput()
			for _, want := range tt.want {
				if (err != nil) != tt.wantFails || !strings.Contains(string(out), want) {
					t.Errorf("want %q and a failure: %t, got %v:\n%s", want, tt.wantFails, err, out)
				}
			}
		})
	}
}
