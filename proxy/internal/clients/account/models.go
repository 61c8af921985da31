package account

import "slices"

// LimitsModels reports whether any policy lists the models of the client.
func (all Accounts) LimitsModels() bool {
	return slices.ContainsFunc(all, func(a Account) bool { return a.Models[a.Client] != nil })
}

// MayUse reports whether the client can ask for a name. Each list must have it, so that a route cannot widen that of its Gateway.
func (all Accounts) MayUse(name string) bool {
	return !slices.ContainsFunc(all, func(a Account) bool {
		listed := a.Models[a.Client]
		return listed != nil && !slices.Contains(listed, name)
	})
}

// Models returns the names that a client can ask for, if LimitsModels.
func (all Accounts) Models() (names []string) {
	for _, a := range all {
		names = append(names, a.Models[a.Client]...)
	}
	return slices.DeleteFunc(names, func(name string) bool { return !all.MayUse(name) })
}
