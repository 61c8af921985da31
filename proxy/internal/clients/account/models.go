package account

import "slices"

// LimitsModels reports whether any policy restricts the client to a list of models.
func (all Accounts) LimitsModels() bool {
	return slices.ContainsFunc(all, func(a Account) bool { return a.Models[a.Client] != nil })
}

// MayUse reports whether the client may request a model name. Every policy with a list must include the name, so that a
// route's policy cannot extend the Gateway's list.
func (all Accounts) MayUse(name string) bool {
	return !slices.ContainsFunc(all, func(a Account) bool {
		listed := a.Models[a.Client]
		return listed != nil && !slices.Contains(listed, name)
	})
}

// Models returns the model names that the client may request, possibly with duplicates. The result is meaningful only
// if LimitsModels is true.
func (all Accounts) Models() (names []string) {
	for _, a := range all {
		names = append(names, a.Models[a.Client]...)
	}
	return slices.DeleteFunc(names, func(name string) bool { return !all.MayUse(name) })
}
