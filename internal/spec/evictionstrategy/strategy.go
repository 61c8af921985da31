// Package evictionstrategy parses spec.rolloutStrategy.evictionStrategy. The field has no schema because Gangway 0.1.0
// stored arbitrary JSON in it, and a single object that fails to decode would stop the informer for all ModelServings.
package evictionstrategy

import (
	"encoding/json"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// The names of the fields of evictionStrategy.
const (
	FieldLevel  = "protectionLevel"
	FieldGroups = "minAvailable"
	FieldRoles  = "roleMinAvailable"
)

// Path is the field path of evictionStrategy in a ModelServing, for use in validation errors.
var Path = field.NewPath("spec", "rolloutStrategy", "evictionStrategy")

// Strategy is a parsed evictionStrategy: the minimum number of available ServingGroups or of each role's replicas,
// depending on the protection level. It holds only valid minimums. The zero value protects nothing.
type Strategy struct {
	Groups Minimum
	Roles  map[string]Minimum
	// Unused is the name of a field that is set but ignored, because it belongs to the other protection level. It is
	// empty if there is none.
	Unused string
}

// Protects reports whether the strategy sets a positive minimum of ServingGroups, or any minimum for a role.
func (s Strategy) Protects() bool { return s.Groups.value > 0 || len(s.Roles) > 0 }

// Minimum is a minimum number of available replicas, given as a count or as a percentage.
type Minimum struct {
	value   int
	percent bool
}

// Of returns the minimum as a count, given the total number of replicas. Percentages are rounded up.
func (m Minimum) Of(replicas int32) int {
	if m.percent {
		return (m.value*int(replicas) + 99) / 100
	}
	return m.value
}

// Kind classifies a Problem in an evictionStrategy.
type Kind int

// The ways in which an evictionStrategy can be invalid.
const (
	NotAnObject Kind = iota
	UnknownField
	UnknownLevel
	UnknownRole
	InvalidMinimum
	MissingMinimum
)

// Problem is a part of the strategy that has no effect because it is invalid.
type Problem struct {
	Kind Kind
	Path *field.Path
	// Value is the invalid value as decoded JSON, or the unknown field or role name.
	Value any
}

// maxProblems is the maximum number of problems reported, which limits the work for a large invalid object.
const maxProblems = 20

type parser struct{ problems []Problem }

// Parse returns the valid parts of a ModelServing's eviction strategy, and a Problem for each invalid part, up to a
// limit.
func Parse(ms *v1alpha1.ModelServing) (Strategy, []Problem) {
	rollout := ms.Spec.RolloutStrategy
	if rollout == nil || rollout.EvictionStrategy == nil || len(rollout.EvictionStrategy.Raw) == 0 {
		return Strategy{}, nil
	}
	var value any
	if err := json.Unmarshal(rollout.EvictionStrategy.Raw, &value); err != nil {
		value = string(rollout.EvictionStrategy.Raw)
	}
	var p parser
	var s Strategy
	if fields := p.object(value, Path); fields != nil {
		s = p.strategy(fields, ms.Spec.Template.Roles)
	}
	return s, p.problems
}

func (p *parser) strategy(fields map[string]any, roles []v1alpha1.Role) Strategy {
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if name != FieldLevel && name != FieldGroups && name != FieldRoles {
			p.report(UnknownField, Path, name)
		}
	}
	s := Strategy{Roles: p.roles(fields[FieldRoles], roles)}
	if value := fields[FieldGroups]; value != nil {
		s.Groups = p.minimum(value, Path.Child(FieldGroups))
	}

	var used, unused string
	switch level := fields[FieldLevel]; level {
	case nil, "", "ServingGroup":
		used, unused, s.Roles = FieldGroups, FieldRoles, nil
	case "Role":
		used, unused, s.Groups = FieldRoles, FieldGroups, Minimum{}
	default:
		p.report(UnknownLevel, Path.Child(FieldLevel), level)
		return Strategy{}
	}
	if isEmpty(fields[used]) {
		p.report(MissingMinimum, Path.Child(used), nil)
	}
	if !isEmpty(fields[unused]) {
		s.Unused = unused
	}
	return s
}

func (p *parser) roles(value any, roles []v1alpha1.Role) map[string]Minimum {
	path := Path.Child(FieldRoles)
	entries := p.object(value, path)
	minimums := map[string]Minimum{}
	for i := range roles {
		name := roles[i].Name
		if entry, listed := entries[name]; listed {
			minimums[name] = p.minimum(entry, path.Key(name))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		if _, known := minimums[name]; !known {
			p.report(UnknownRole, path, name)
		}
	}
	return minimums
}

func (p *parser) minimum(value any, path *field.Path) Minimum {
	switch v := value.(type) {
	case float64:
		if v >= 0 && v <= math.MaxInt32 && v == math.Trunc(v) {
			return Minimum{value: int(v)}
		}
	case string:
		digits, isPercent := strings.CutSuffix(v, "%")
		if n, err := strconv.ParseUint(digits, 10, 8); isPercent && err == nil && n <= 100 {
			return Minimum{value: int(n), percent: true}
		}
	}
	p.report(InvalidMinimum, path, value)
	return Minimum{}
}

func (p *parser) object(value any, path *field.Path) map[string]any {
	fields, isObject := value.(map[string]any)
	if !isObject && value != nil {
		p.report(NotAnObject, path, value)
	}
	return fields
}

func (p *parser) report(kind Kind, path *field.Path, value any) {
	if len(p.problems) < maxProblems {
		p.problems = append(p.problems, Problem{kind, path, value})
	}
}

func isEmpty(value any) bool {
	fields, isObject := value.(map[string]any)
	return value == nil || isObject && len(fields) == 0
}
