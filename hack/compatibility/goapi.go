package compatibility

import (
	"go/types"
	"strings"
)

const module = "github.com/gangway-serving/gangway"

// goAPI lists the exported declarations, fields and methods in api, which is the only Go code for other programs.
func (s source) goAPI() ([]string, error) {
	loaded, err := s.load(0, "./api/...")
	if err != nil {
		return nil, err
	}
	var lines []string
	for _, p := range loaded {
		for _, name := range p.Types.Scope().Names() {
			if o := p.Types.Scope().Lookup(name); o.Exported() {
				lines = append(lines, declaration(o)...)
			}
		}
	}
	return lines, nil
}

// declaration gives each field and method a line of its own, so that a type can gain members.
func declaration(o types.Object) []string {
	named, isNamed := o.Type().(*types.Named)
	if _, isType := o.(*types.TypeName); !isType || !isNamed {
		line := types.ObjectString(o, shortPath)
		if c, isConstant := o.(*types.Const); isConstant {
			line += " = " + c.Val().ExactString()
		}
		return []string{line}
	}
	var lines []string
	for method := range named.Methods() {
		if method.Exported() {
			lines = append(lines, types.ObjectString(method, shortPath))
		}
	}
	name := types.TypeString(named, shortPath)
	structure, isStruct := named.Underlying().(*types.Struct)
	if !isStruct {
		return append(lines, types.ObjectString(o, shortPath))
	}
	for field := range structure.Fields() {
		if field.Exported() {
			lines = append(lines, "field "+name+"."+field.Name()+" "+types.TypeString(field.Type(), shortPath))
		}
	}
	return append(lines, "type "+name+" struct")
}

func shortPath(p *types.Package) string { return strings.TrimPrefix(p.Path(), module+"/") }
