package compatibility

import (
	"cmp"
	"errors"
	"go/ast"
	"go/constant"
	"go/types"
	"reflect"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/types/typeutil"
)

// configuration lists the keys of the control plane's file, and the parameters of Gateways. TestDocumentedParameters
// compares their table with the code.
func (s source) configuration() ([]string, error) {
	parameters, err := s.find("docs/gateway.md", "^\\| `(\\w+)` \\|(?:[^|\n]*\\|){4}$")
	if err != nil {
		return nil, err
	}
	loaded, err := s.load(0, "./gateway/config")
	if err != nil {
		return nil, err
	}
	config := loaded[0].Types.Scope().Lookup("Config")
	if config == nil {
		return nil, errors.New("gateway/config has no type Config")
	}
	lines := jsonFields("file", config.Type(), nil)
	for _, key := range parameters {
		lines = append(lines, "parameters."+key)
	}
	return lines, nil
}

// pluginJSON lists the fields of all values that the packages of kubectl gangway pass to cli.Encode for -o json.
func (s source) pluginJSON() ([]string, error) {
	const plugin = "/cmd/kubectl-gangway"
	loaded, err := s.load(packages.NeedSyntax|packages.NeedTypesInfo, "."+plugin+"/...")
	if err != nil {
		return nil, err
	}
	var lines []string
	for _, p := range loaded {
		for expression := range p.TypesInfo.Types {
			call, ok := expression.(*ast.CallExpr)
			if !ok {
				continue
			}
			if f := typeutil.StaticCallee(p.TypesInfo, call); f != nil && f.FullName() == module+plugin+"/cli.Encode" {
				lines = append(lines, encodedFields(p.Name, p.TypesInfo, call.Args[2])...)
			}
		}
	}
	return lines, nil
}

// encodedFields lists the fields of a value. Those of a map literal are not in its type.
func encodedFields(path string, info *types.Info, value ast.Expr) []string {
	lines := jsonFields(path, info.TypeOf(value), nil)
	if literal, ok := value.(*ast.CompositeLit); ok {
		for _, element := range literal.Elts {
			if entry, ok := element.(*ast.KeyValueExpr); ok && info.Types[entry.Key].Value != nil {
				lines = append(lines, encodedFields(path+"."+constant.StringVal(info.Types[entry.Key].Value), info, entry.Value)...)
			}
		}
	}
	return lines
}

// jsonFields lists the path and the type of each value in the JSON of a type, which is inside the outer ones.
func jsonFields(path string, t types.Type, outer []types.Type) []string {
	if slices.Contains(outer, t) {
		return []string{path + ": recursive"}
	}
	outer = append(outer, t)
	if named, ok := types.Unalias(t).(*types.Named); ok && !strings.HasPrefix(named.String(), module) {
		return []string{path + ": " + named.Obj().Name()}
	}
	switch t := t.Underlying().(type) {
	case *types.Pointer:
		return jsonFields(path, t.Elem(), outer)
	case *types.Slice:
		return jsonFields(path+"[]", t.Elem(), outer)
	case *types.Map:
		return jsonFields(path+".*", t.Elem(), outer)
	case *types.Struct:
		var lines []string
		for i := range t.NumFields() {
			field := t.Field(i)
			switch name, _, _ := strings.Cut(reflect.StructTag(t.Tag(i)).Get("json"), ","); {
			case name == "" && field.Embedded():
				lines = append(lines, jsonFields(path, field.Type(), outer)...)
			case name != "-" && field.Exported():
				lines = append(lines, jsonFields(path+"."+cmp.Or(name, field.Name()), field.Type(), outer)...)
			}
		}
		return lines
	case *types.Basic:
		return []string{path + ": " + t.Name()}
	default:
		return []string{path + ": any"}
	}
}
