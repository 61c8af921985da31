package manifest

import "slices"

// Variable is one of the engine's environment.
type Variable struct {
	Name, Value, Reason string
	// Secret has a key of that name, which replaces Value.
	Secret string
}

// setEnv leaves out a variable that the user has set.
func (c *Choices) setEnv(name, value, reason string) {
	if !c.hasEnv(name) {
		c.Env = append(c.Env, Variable{Name: name, Value: value, Reason: reason})
	}
}

func (c *Choices) hasEnv(name string) bool {
	return slices.ContainsFunc(c.Env, func(v Variable) bool { return v.Name == name })
}

// envValue returns "" for a variable that is not set.
func (c *Choices) envValue(name string) string {
	for _, v := range c.Env {
		if v.Name == name {
			return v.Value
		}
	}
	return ""
}
