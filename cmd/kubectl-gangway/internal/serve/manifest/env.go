package manifest

import "slices"

// Variable is one of the engine's environment.
type Variable struct{ Name, Value, Reason string }

// setEnv leaves out a variable that the user has set.
func (c *Choices) setEnv(name, value, reason string) {
	if !c.hasEnv(name) {
		c.Env = append(c.Env, Variable{name, value, reason})
	}
}

func (c *Choices) hasEnv(name string) bool {
	return slices.ContainsFunc(c.Env, func(v Variable) bool { return v.Name == name })
}
