package compatibility

// Once a release lets programs reach an internal type, the type's exported members can no longer change. This file keeps
// the number of such types from growing.

import (
	"errors"
	"fmt"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// checkReachable returns an error for each internal type that exported names reach today but did not reach in a release.
// A type that was only moved or renamed is not new.
func checkReachable(released, current []*types.Package) error {
	paths := reachableInternals(current)
	added := maps.Clone(paths)
	successors := compareInternals(released, current).successors
	for name := range reachableInternals(released) {
		if _, keepsName := paths[name]; keepsName {
			delete(added, name)
		} else {
			delete(added, successors[name])
		}
	}
	var problems []error
	for _, name := range slices.Sorted(maps.Keys(added)) {
		problems = append(problems, fmt.Errorf("the internal type %s is now reachable through %s, so a release would freeze it; "+
			"unexport a new name on that path, replace a new method with a function in the internal package, or use a public or built-in type",
			name, added[name]))
	}
	return errors.Join(problems...)
}

// reachableInternals maps each internal type that the exported names of packages reach to a short path that leads to it,
// such as plan.Snapshot.Scheduler. It follows the same members as internals.match.
func reachableInternals(packages []*types.Package) map[string]string {
	type step struct {
		to   types.Type
		path string
	}
	var queue []step
	for _, o := range exportedObjects(packages) {
		queue = append(queue, step{o.Type(), withoutModule(o.Pkg().Path()) + "." + o.Name()})
	}
	paths, visited := map[string]string{}, map[string]bool{}
	for ; len(queue) > 0; queue = queue[1:] {
		t, path := types.Unalias(queue[0].to), queue[0].path
		follow := func(t types.Type) {
			_, parts := split(t)
			for _, part := range parts {
				queue = append(queue, step{part, path})
			}
		}
		if name := internalName(t); name != "" && paths[name] == "" {
			paths[name] = path
		}
		if !isInternal(t) {
			follow(t)
		}
		if !isOurs(t) || visited[t.String()] {
			continue
		}
		visited[t.String()] = true
		switch t.Underlying().(type) {
		case *types.Struct, *types.Interface: // Programs can use only their exported members.
		default:
			follow(t.Underlying())
		}
		all := members(t)
		for _, name := range slices.Sorted(maps.Keys(all)) {
			queue = append(queue, step{all[name].Type(), path + "." + name})
		}
	}
	return paths
}

// internalName returns "" for a type that is not internal. An unnamed struct in an internal package is named after its first exported
// field, because a release freezes its fields too.
func internalName(t types.Type) string {
	if isInternal(t) {
		return declaredName(t)
	}
	if unnamed, isStruct := t.(*types.Struct); isStruct {
		for field := range unnamed.Fields() {
			if path := field.Pkg().Path(); field.Exported() && strings.HasPrefix(path, module) && private.MatchString(path) {
				return "struct{" + field.Name() + " ...}"
			}
		}
	}
	return ""
}

// declaredName returns the package and name of a named type. It omits type arguments, so a generic type counts once.
func declaredName(t types.Type) string {
	return withoutModule(packageOf(t)) + "." + t.(*types.Named).Obj().Name()
}
