// Package rolecoordination parses and validates spec.rolloutStrategy.roleCoordination, for the admission webhooks and
// the planner. The CRD schema does not validate the field, because stored objects may contain any value in it.
package rolecoordination

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// Policy is a parsed and validated roleCoordination.
type Policy struct {
	// Roles are the names of the roles whose rollouts are coordinated.
	Roles []string
	// MaxSkew is how far a role's rollout can be ahead of the slowest role, as a percentage from 1 to 100.
	MaxSkew int
	// DependsOn maps each role to the roles that it calls.
	DependsOn map[string][]string
}

type stored struct {
	Roles        []string `json:"roles"`
	MaxSkew      any      `json:"maxSkew"`
	Dependencies []struct {
		Role      string   `json:"role"`
		DependsOn []string `json:"dependsOn"`
	} `json:"dependencies"`
}

// Path returns the field path of roleCoordination, for use in validation errors.
func Path() *field.Path { return field.NewPath("spec", "rolloutStrategy", "roleCoordination") }

// Parse returns the Policy in a spec, or nil if roleCoordination is unset or invalid. Each error's detail says how to
// fix it. An unknown role is reported as a NotFound error.
func Parse(spec *workloadv1alpha1.ModelServingSpec) (*Policy, field.ErrorList) {
	if spec.RolloutStrategy == nil || spec.RolloutStrategy.RoleCoordination == nil {
		return nil, nil
	}
	var s stored
	raw := spec.RolloutStrategy.RoleCoordination.Raw
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&s); err != nil {
		fix := "use the form {roles: [a, b], maxSkew: 25%, dependencies: [{role: a, dependsOn: [b]}]}"
		if name, unknown := strings.CutPrefix(err.Error(), "json: unknown field "); unknown {
			fix = "remove " + name + ", and " + fix
		}
		return nil, field.ErrorList{field.Invalid(Path(), string(raw), fix)}
	}
	p := &Policy{DependsOn: map[string][]string{}}
	if errs := append(p.readMaxSkew(s.MaxSkew), p.readRoles(s, spec.Template.Roles)...); len(errs) > 0 {
		return nil, errs
	}
	return p, nil
}

func (p *Policy) readMaxSkew(value any) field.ErrorList {
	text, _ := value.(string)
	digits, isPercent := strings.CutSuffix(text, "%")
	if p.MaxSkew, _ = strconv.Atoi(digits); isPercent && p.MaxSkew >= 1 && p.MaxSkew <= 100 {
		return nil
	}
	if value != nil {
		text = fmt.Sprint(value)
	}
	return field.ErrorList{field.Invalid(Path().Child("maxSkew"), text, "use a percentage from 1% to 100%")}
}

func (p *Policy) readRoles(s stored, roles []workloadv1alpha1.Role) (errs field.ErrorList) {
	exists := map[string]bool{}
	for i := range roles {
		if exists[roles[i].Name] = true; len(s.Roles) == 0 || slices.Contains(s.Roles, roles[i].Name) {
			p.Roles = append(p.Roles, roles[i].Name)
		}
	}
	takesPart := func(role string, at *field.Path) bool {
		switch {
		case !exists[role]:
			errs = append(errs, field.NotFound(at, role))
		case !slices.Contains(p.Roles, role):
			errs = append(errs, field.Invalid(at, role, "add the role to roleCoordination.roles"))
		default:
			return true
		}
		return false
	}
	for i, role := range s.Roles {
		takesPart(role, Path().Child("roles").Index(i))
	}
	seen := map[[2]string]bool{}
	for i, d := range s.Dependencies {
		dependency := Path().Child("dependencies").Index(i)
		valid := takesPart(d.Role, dependency.Child("role"))
		for j, callee := range d.DependsOn {
			at, edge := dependency.Child("dependsOn").Index(j), [2]string{d.Role, callee}
			if !takesPart(callee, at) || !valid || seen[edge] {
				continue
			}
			seen[edge] = true
			if back := p.chain(callee, d.Role, map[string]bool{}); back != nil {
				errs = append(errs, field.Invalid(at, callee, "remove one step of the cycle "+d.Role+" -> "+strings.Join(back, " -> ")))
				continue
			}
			p.DependsOn[d.Role] = append(p.DependsOn[d.Role], callee)
		}
	}
	return errs
}

// Needs reports whether role depends on other, directly or indirectly.
func (p *Policy) Needs(role, other string) bool {
	return role != other && p.chain(role, other, map[string]bool{}) != nil
}

// chain returns a dependency path between two roles, including both ends, or nil if there is none.
func (p *Policy) chain(from, to string, visited map[string]bool) []string {
	if from == to {
		return []string{to}
	}
	if visited[from] {
		return nil
	}
	visited[from] = true
	for _, next := range p.DependsOn[from] {
		if rest := p.chain(next, to, visited); rest != nil {
			return append([]string{from}, rest...)
		}
	}
	return nil
}
