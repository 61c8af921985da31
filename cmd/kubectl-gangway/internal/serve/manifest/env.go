package manifest

import "slices"

// Variable is an environment variable of the engine's container.
type Variable struct {
	Name, Value, Reason string
	// Secret, if set, names a Secret that provides the value instead of Value. The Secret's key is the variable's name.
	Secret string
}

// setEnv adds an environment variable with the reason for it, unless the variable is already set, for example by the
// user.
func (c *Choices) setEnv(name, value, reason string) {
	if !c.hasEnv(name) {
		c.Env = append(c.Env, Variable{Name: name, Value: value, Reason: reason})
	}
}

func (c *Choices) hasEnv(name string) bool {
	return slices.ContainsFunc(c.Env, func(v Variable) bool { return v.Name == name })
}

// envValue returns the value of an environment variable, or "" if it is not set.
func (c *Choices) envValue(name string) string {
	for _, v := range c.Env {
		if v.Name == name {
			return v.Value
		}
	}
	return ""
}
