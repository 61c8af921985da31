package compatibility

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
	"testing"
)

// internalSource is a package that programs cannot import.
const internalSource = `package gang
type Scheduler interface { Gang(replicas int) Gang; Refusal() *Refusal }
type Gang interface { New(group int) string }
type Refusal struct { Reason string; common; Next *Refusal; state unreached }
type common struct { Queue string }
func (Refusal) Error() string { return "" }
type Result struct { Pods []Pod }
type Pod struct { Node string }
type Option struct { Limit int }
type Aliased struct { Size int }
type Visitor interface { Visit(Aliased) }
type Level int
type Hook func(Event) bool
type Event struct { Kind string }
type Box[T any] struct { Value T }
type Boxed struct { Weight int }
type Embedded struct { Detail Detail }
type Detail struct { Text string }
type unreached struct { Secret int }
type Unused struct { Count int }
`

// publicSource reaches its types in each possible way.
const publicSource = `package plan
import "` + module + `/internal/gang"
type Snapshot struct { Scheduler gang.Scheduler; Hooks map[string][]gang.Hook; embedded; unused gang.Unused }
type embedded = gang.Embedded
func (*Snapshot) Compute() (*gang.Result, error) { return nil, nil }
func Run(...gang.Option) {}
func Walk(gang.Visitor) {}
type Alias = gang.Aliased
const Debug gang.Level = 1
var Default gang.Box[gang.Boxed]
`

func TestMembersOfInternalTypesAreCompared(t *testing.T) {
	recorded, err := encodeGoAPI(typeCheck(t, internalSource))
	if err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct{ name, old, new, want string }{
		{"removed method", "Gang(replicas int) Gang; ", "", "internal/gang.Scheduler.Gang: removed"},
		{"changed parameter", "replicas int", "replicas int32", "Scheduler.Gang: changed from func(replicas int)"},
		{"added result", "Refusal() *Refusal", "Refusal() (*Refusal, error)", "Scheduler.Refusal: changed"},
		{"method of a result", "New(group int)", "Arrange(group int)", "Gang.New: removed"},
		{"field of a result", "Reason string", "Reason int", "Refusal.Reason: changed"},
		{"promoted field", "Queue string", "queue string", "Refusal.Queue: removed"},
		{"method of a pointer", "func (Refusal)", "func (*Refusal)", "Refusal.Error: needs a pointer"},
		{"comparison", "Limit int", "Limit int; list []int", "Option: is no longer comparable"},
		{"result of a public method", "Node string", "Host string", "Pod.Node: removed"},
		{"parameter of a public function", "Limit int", "Most int", "Option.Limit: removed"},
		{"alias", "Size int", "Length int", "Aliased.Size: removed"},
		{"type of a constant", "Level int", "Level uint8", "Level: changed from int to uint8"},
		{"function type", "func(Event) bool", "func(Event) error", "Hook: changed"},
		{"parameter of a function type", "Kind string", "Type string", "Event.Kind: removed"},
		{"generic type", "Value T", "Content T", "Value: removed"},
		{"type argument", "Weight int", "Mass int", "Boxed.Weight: removed"},
		{"below an unexported embedded field", "Text string", "Message string", "Detail.Text: removed"},
		{"struct becomes an interface", "Pod struct { Node string }", "Pod interface { Node() string }", "Pod: changed"},
		{"more to implement", "New(group int) string", "New(group int) string; Size() int", "Gang.Size: added"},
		{"more to implement with an alias", "Visit(Aliased)", "Visit(Aliased); done()", "Visitor.done: added"},

		{"new field", "Reason string", "Reason, Message string", ""},
		{"renamed parameter", "replicas int", "n int", ""},
		{"renamed type", "Event", "Notice", ""},
		{"new method of an interface that no program can implement", "Refusal() *Refusal", "Refusal() *Refusal; Name() string", ""},
		{"type of an unexported field", "Secret int", "Hidden int", ""},
		{"type that no exported name reaches", "Count int", "Number int", ""},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if !strings.Contains(internalSource, tt.old) {
				t.Fatalf("the source does not contain %q", tt.old)
			}
			changes, err := goChanges(recorded, typeCheck(t, strings.ReplaceAll(internalSource, tt.old, tt.new)))
			if err != nil {
				t.Fatal(err)
			}
			if got := strings.Join(changes, "\n"); (tt.want == "") != (got == "") || !strings.Contains(got, tt.want) {
				t.Errorf("want changes that contain %q, got %q", tt.want, got)
			}
		})
	}
}

// typeCheck returns the package of publicSource, as it is with a version of the internal one.
func typeCheck(t *testing.T, internal string) []*types.Package {
	t.Helper()
	return typeCheckSources(t, publicSource, "/internal/gang", internal)
}

// typeCheckSources returns a public package that imports one internal package.
func typeCheckSources(t *testing.T, public, internalPath, internal string) []*types.Package {
	t.Helper()
	check := func(path, text string, imported *types.Package) *types.Package {
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, path, text, 0)
		if err != nil {
			t.Fatal(err)
		}
		p, err := (&types.Config{Importer: onlyImport{imported}}).Check(module+path, files, []*ast.File{file}, nil)
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	return []*types.Package{check("/plan", public, check(internalPath, internal, nil))}
}

type onlyImport struct{ *types.Package }

func (i onlyImport) Import(string) (*types.Package, error) { return i.Package, nil }
