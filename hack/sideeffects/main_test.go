package main

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

// enterRepository changes to a new folder with a baseline and with Go files, each of which has the given code in line 3.
func enterRepository(t *testing.T, entries string, code map[string]string) {
	t.Helper()
	files := fstest.MapFS{baselineFile: {Data: []byte(entries)}}
	for name, body := range code {
		files[name] = &fstest.MapFile{Data: []byte("package p\nfunc f() {\n" + body + "\n}\n")}
	}
	t.Chdir(t.TempDir())
	if err := os.CopyFS(".", files); err != nil {
		t.Fatal(err)
	}
}

// expectProblem fails unless err is one line that contains want, or is nil if want is empty.
func expectProblem(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil && want == "" {
		return
	}
	if err == nil || want == "" || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
		t.Errorf("got %v, want %q", err, want)
	}
}

func TestHeadersMayOnlyDeclareVariablesOrAssignAnError(t *testing.T) {
	const reported = "a.go:3: side effect"
	for code, want := range map[string]string{
		"if ok {}":                        "",
		"if v, ok := m[k]; ok {}":         "",
		"if err = f(); err != nil {}":     "",
		"if _, s.readErr = f(); ok {}":    "",
		"switch v := x.(type) {}":         "",
		"for i = 0; i < n; i++ {}":        "",
		"if n++; ok {}":                   reported,
		"if n += 2; ok {}":                reported,
		"if m[k] = v; ok {}":              reported,
		"if f(); ok {}":                   reported,
		"if _ = f(); ok {}":               reported,
		"if c <- v; ok {}":                reported,
		"if <-c; ok {}":                   reported,
		"if n, err = f(); err != nil {}":  reported,
		"if ok {} else if n = 1; ok {}":   reported,
		"switch u.Due = ok; {}":           reported,
		"switch f(); x.(type) {}":         reported,
		"go func() { if f(\n); ok {} }()": reported,
	} {
		t.Run(code, func(t *testing.T) {
			enterRepository(t, "", map[string]string{"a.go": code})
			expectProblem(t, check([]string{"."}, false), want)
		})
	}
}

func TestBaselineExcusesOnlyTheHeadersThatItLists(t *testing.T) {
	const old = "if n++; ok {}\n"
	for name, c := range map[string]struct{ file, code, path, want string }{
		"moved to another line":  {"old/a.go", "\n\n" + old, ".", ""},
		"copied within its file": {"old/a.go", old + old, ".", "old/a.go:4: side effect"},
		"copied to a test":       {"old/a_test.go", old, "./old/", "old/a_test.go:3: side effect"},
		"gone":                   {"old/a.go", "", "old/a.go", "is gone"},
		"another folder":         {"ol/a.go", "", "ol", ""},
		"downloaded code":        {"bin/a.go", old, ".", ""},
		"missing folder":         {"old/a.go", old, "typo", "typo"},
		"invalid Go":             {"b.go", "if {}", ".", "b.go:3"},
	} {
		t.Run(name, func(t *testing.T) {
			code := map[string]string{"old/a.go": old}
			code[c.file] = c.code
			enterRepository(t, "old/a.go: n++\n", code)
			expectProblem(t, check([]string{c.path}, false), c.want)
		})
	}
}

func TestPruneRemovesEntriesAndAddsNone(t *testing.T) {
	enterRepository(t, "a.go: n++\na.go: n++\ndeleted.go: f()\n", map[string]string{"a.go": "if n++; ok {}\nif n--; ok {}"})
	expectProblem(t, check([]string{"."}, true), "a.go:4: side effect")
	if got, err := os.ReadFile(baselineFile); err != nil || string(got) != "a.go: n++\n" {
		t.Errorf("the baseline is %q, %v; want only the entry that still occurs", got, err)
	}
}
