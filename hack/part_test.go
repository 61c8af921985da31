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
	return slices.Contains(s.packages, pkg) && (s.run == nil || s.run.MatchString(test)) && (s.skip == nil || !s.skip.MatchString(test))
}

// selectionOf returns what the first go test of a phase selects.
func selectionOf(t *testing.T, phase, part string) selection {
	t.Helper()
	return selectionsOf(t, phase, "PART="+part)[0]
}

// selectionsOf asks make for the commands of a phase, and reads the arguments of each go test.
func selectionsOf(t *testing.T, phase string, options ...string) (all []selection) {
	t.Helper()
	cmd := exec.Command("make", append([]string{"-C", "..", "--dry-run", phase, "GOTEST=GOTEST"}, options...)...)
	cmd.Env = append(os.Environ(), "MAKEFLAGS=")
	out, err := cmd.CombinedOutput()
	commands := regexp.MustCompile(`(?m)(?:^| )GOTEST (.*)$`).FindAllSubmatch(out, -1)
	if err != nil || commands == nil {
		t.Fatalf("%s: %v: %s", cmd, err, out)
	}
	for _, command := range commands {
		all = append(all, readArguments(t, string(command[1])))
	}
	return all
}

func readArguments(t *testing.T, text string) (s selection) {
	t.Helper()
	shell := exec.Command("bash", "-c", "echo "+text)
	shell.Dir = ".."
	arguments, err := shell.Output()
	if err != nil {
		t.Fatalf("%s: %v", shell, err)
	}
	for argument := range strings.FieldsSeq(string(arguments)) {
		switch name, value, _ := strings.Cut(argument, "="); {
		case name == "-run":
			s.run = regexp.MustCompile(value)
		case name == "-skip":
			s.skip = regexp.MustCompile(value)
		case strings.HasPrefix(name, "./") && !slices.Contains(s.packages, name):
			s.packages = append(s.packages, name)
		}
	}
	return s
}

// testsByPackage returns the names of the test functions of the checkout.
func testsByPackage(t *testing.T) map[string][]string {
	t.Helper()
	tests, declaration := map[string][]string{}, regexp.MustCompile(`(?m)^func (Test\w+)\(t \*testing\.T\)`)
	for depth := 1; depth <= 6; depth++ {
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
	manual := selectionOf(t, "manual", "")
	for _, phase := range []string{"e2e", "e2e-gangway-gateway", "envtest", "e2e-vllm"} {
		whole, main, rest := selectionOf(t, phase, ""), selectionOf(t, phase, "main"), selectionOf(t, phase, "rest")
		for pkg, names := range tests {
			for _, name := range names {
				first, second := main.has(pkg, name), rest.has(pkg, name)
				if first && second || whole.has(pkg, name) != (first || second) {
					t.Errorf("%s: %s %s is in the main part: %t, and in the rest: %t", phase, pkg, name, first, second)
				}
				inMain[pkg+" "+name] = inMain[pkg+" "+name] || first || manual.has(pkg, name)
			}
		}
	}
	list, err := os.ReadFile("main-scenarios.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(list)) {
		if words := strings.Fields(line); strings.HasPrefix(line, "./") && !inMain[words[0]+" "+words[1]] {
			t.Errorf("main-scenarios.txt lists %s %s, which its phase does not run; correct the name", words[0], words[1])
		}
	}
}

// A package without an API server belongs to make test, wherever it is.
func TestEachPackageIsInOnePhase(t *testing.T) {
	phasesOf := map[string][]string{}
	for _, phase := range []string{
		"unit-short", "simulations", "envtest", "behavior", "e2e", "e2e-gangway-gateway", "e2e-audit", "e2e-download", "e2e-engines", "e2e-envoy", "conformance",
	} {
		for _, pkg := range selectionOf(t, phase, "").packages {
			phasesOf[pkg] = append(phasesOf[pkg], phase)
		}
	}
	listed, err := exec.Command("go", "list", "-find", "-f", "{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}", "../...").Output()
	if err != nil {
		t.Fatal(err)
	}
	for pkg := range strings.FieldsSeq(strings.ReplaceAll(string(listed), "github.com/gangway-serving/gangway", ".")) {
		if len(phasesOf[pkg]) != 1 {
			t.Errorf("%s is in the phases %q, want one", pkg, phasesOf[pkg])
		}
	}
	for pkg, want := range map[string]string{
		"./cmd/kubectl-gangway/internal/serve":        "envtest",
		"./cmd/kubectl-gangway/internal/serve/sizing": "unit-short",
		"./cmd/kubectl-gangway/internal/console/page": "unit-short",
	} {
		if !slices.Contains(phasesOf[pkg], want) {
			t.Errorf("%s is in the phases %q, want %s", pkg, phasesOf[pkg], want)
		}
	}
}

// unit-short skips the planner's simulation by name, so a test with such a name in another package would run nowhere.
func TestWhatUnitShortSkipsByNameRunsAsASimulation(t *testing.T) {
	short, simulations := selectionOf(t, "unit-short", ""), selectionsOf(t, "simulations")
	tests := testsByPackage(t)
	for _, pkg := range short.packages {
		for _, name := range tests[pkg] {
			isSimulation := slices.ContainsFunc(simulations, func(s selection) bool { return s.has(pkg, name) })
			if short.has(pkg, name) == isSimulation {
				t.Errorf("%s %s runs in both or neither of unit-short and simulations", pkg, name)
			}
		}
	}
}

// unit-short skips these tests, so a renamed one would run nowhere.
func TestEachNameInUnitGoMatchesATest(t *testing.T) {
	tests := testsByPackage(t)
	for _, s := range selectionsOf(t, "unit-go", "--assume-old=unit-short", "--assume-old=simulations") {
		for name := range strings.SplitSeq(s.run.String(), "|") {
			hasIt := func(pkg string) bool { return slices.ContainsFunc(tests[pkg], regexp.MustCompile(name).MatchString) }
			if !slices.ContainsFunc(s.packages, hasIt) {
				t.Errorf("unit-go runs %s, which matches no test of %s", name, s.packages)
			}
		}
	}
}
