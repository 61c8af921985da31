package hack_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// selection is what the arguments of go test select.
type selection struct {
	packages  []string
	run, skip *regexp.Regexp
}

func (s selection) has(pkg, test string) bool {
	listed := slices.ContainsFunc(s.packages, func(pattern string) bool {
		parent, withChildren := strings.CutSuffix(pattern, "/...")
		return pkg == parent || withChildren && strings.HasPrefix(pkg, parent+"/")
	})
	return listed && (s.run == nil || s.run.MatchString(test)) && (s.skip == nil || !s.skip.MatchString(test))
}

// selectionOf asks make for the command of a phase, and reads its arguments.
func selectionOf(t *testing.T, phase, part string) (s selection) {
	t.Helper()
	cmd := exec.Command("make", "-C", "..", "--dry-run", phase, "PART="+part, "GOTEST=GOTEST")
	cmd.Env = append(os.Environ(), "MAKEFLAGS=")
	out, err := cmd.CombinedOutput()
	command := regexp.MustCompile(`(?m)^GOTEST (.*)$`).FindSubmatch(out)
	if err != nil || command == nil {
		t.Fatalf("%s: %v: %s", cmd, err, out)
	}
	shell := exec.Command("bash", "-c", "echo "+string(command[1]))
	shell.Dir = ".."
	arguments, err := shell.Output()
	if err != nil {
		t.Fatalf("%s: %v", shell, err)
	}
	for _, argument := range strings.Fields(string(arguments)) {
		switch name, value, _ := strings.Cut(argument, "="); {
		case name == "-run":
			s.run = regexp.MustCompile(value)
		case name == "-skip":
			s.skip = regexp.MustCompile(value)
		case strings.HasPrefix(name, "./"):
			s.packages = append(s.packages, name)
		}
	}
	return s
}

// testsByPackage returns the names of the test functions of the checkout.
func testsByPackage(t *testing.T) map[string][]string {
	t.Helper()
	tests, declaration := map[string][]string{}, regexp.MustCompile(`(?m)^func (Test\w+)\(t \*testing\.T\)`)
	for depth := 1; depth <= 4; depth++ {
		for _, file := range glob(t, "../"+strings.Repeat("*/", depth)+"*_test.go") {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			pkg := strings.TrimPrefix(filepath.Dir(file), ".")
			for _, match := range declaration.FindAllSubmatch(text, -1) {
				tests[pkg] = append(tests[pkg], string(match[1]))
			}
		}
	}
	return tests
}

// A renamed test would silently leave make test, and one with the name of a main scenario in another package would never run.
func TestEachTestOfASplitPhaseRunsInOneSuite(t *testing.T) {
	tests, inMain := testsByPackage(t), map[string]bool{}
	for _, phase := range []string{"e2e", "e2e-gangway-gateway", "envtest"} {
		whole, main, rest := selectionOf(t, phase, ""), selectionOf(t, phase, "main"), selectionOf(t, phase, "rest")
		for pkg, names := range tests {
			for _, name := range names {
				first, second := main.has(pkg, name), rest.has(pkg, name)
				if first && second || whole.has(pkg, name) != (first || second) {
					t.Errorf("%s: %s %s is in make test: %t, and in make test-full: %t", phase, pkg, name, first, second)
				}
				inMain[pkg+" "+name] = inMain[pkg+" "+name] || first
			}
		}
	}
	list, err := os.ReadFile("main-scenarios.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(list)) {
		if words := strings.Fields(line); len(words) > 0 && words[0] != "#" && !inMain[words[0]+" "+words[1]] {
			t.Errorf("main-scenarios.txt lists %s %s, which make test does not run; correct the name", words[0], words[1])
		}
	}
}
