package volcano

import (
	"slices"
	"strings"
	"sync/atomic"

	"sigs.k8s.io/yaml"
)

// Where Volcano's manifests and its Helm chart put the configuration of the scheduler.
const (
	ConfigNamespace = "volcano-system"
	ConfigName      = "volcano-scheduler-configmap"
	ConfigKey       = "volcano-scheduler.conf"
)

// Config is the configuration of Volcano's scheduler. It is read-only.
type Config struct {
	Actions string `json:"actions"`
	Tiers   []struct {
		Plugins []plugin `json:"plugins"`
	} `json:"tiers"`
}

type plugin struct {
	Name        string         `json:"name"`
	Preemptable *bool          `json:"enablePreemptable"`
	JobReady    *bool          `json:"enableJobReady"`
	Arguments   map[string]any `json:"arguments"`
}

type parsedConfig struct {
	text   string
	config *Config
}

// lastParsed saves each pass of each model from parsing the same text.
var lastParsed atomic.Pointer[parsedConfig]

// ParseConfig returns nil for a text that is no configuration: the scheduler then keeps an earlier one.
func ParseConfig(text string) *Config {
	if last := lastParsed.Load(); last != nil && last.text == text {
		return last.config
	}
	c := &Config{}
	if err := yaml.Unmarshal([]byte(text), c); err != nil || c.Actions == "" {
		c = nil
	}
	lastParsed.Store(&parsedConfig{text, c})
	return c
}

func (c *Config) hasAction(anyOf ...string) bool {
	if c == nil {
		return false
	}
	for action := range strings.SplitSeq(c.Actions, ",") {
		if slices.Contains(anyOf, strings.TrimSpace(action)) {
			return true
		}
	}
	return false
}

func (c *Config) plugin(name string) *plugin {
	if c == nil {
		return nil
	}
	for _, tier := range c.Tiers {
		if i := slices.IndexFunc(tier.Plugins, func(p plugin) bool { return p.Name == name }); i >= 0 {
			return &tier.Plugins[i]
		}
	}
	return nil
}

// flag returns an argument of a plugin. Volcano ignores one that is no boolean, such as "true" in quotes.
func (c *Config) flag(pluginName, argument string) (value, set bool) {
	if p := c.plugin(pluginName); p != nil {
		value, set = p.Arguments[argument].(bool)
	}
	return value, set
}

// without completes a sentence about what Volcano does without a setting.
func (c *Config) without(setting string) string {
	if c == nil {
		return " without " + setting + ", which is not in its default configuration; check the Volcano scheduler configuration"
	}
	return " without " + setting + "; add that to ConfigMap " + ConfigNamespace + "/" + ConfigName
}
