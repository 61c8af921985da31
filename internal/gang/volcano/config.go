package volcano

import (
	"slices"
	"strings"
	"sync/atomic"

	"sigs.k8s.io/yaml"
)

// These constants locate the scheduler's configuration in an installation from Volcano's manifests or Helm chart.
const (
	ConfigNamespace = "volcano-system"
	ConfigName      = "volcano-scheduler-configmap"
	ConfigKey       = "volcano-scheduler.conf"
)

// Config is the Volcano scheduler's parsed configuration. It must not be modified.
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

// lastParsed caches the latest result of ParseConfig, so that the same text is not parsed in every reconciliation of
// every model.
var lastParsed atomic.Pointer[parsedConfig]

// ParseConfig parses the Volcano scheduler's configuration. It returns nil (unknown) for invalid text, because the
// scheduler then keeps using an earlier configuration.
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

// flag returns a boolean argument of a Volcano plugin, and whether the argument is set. A value that is not a boolean,
// such as "true" in quotes, does not count as set, because Volcano ignores it.
func (c *Config) flag(pluginName, argument string) (value, set bool) {
	if p := c.plugin(pluginName); p != nil {
		value, set = p.Arguments[argument].(bool)
	}
	return value, set
}

// without returns the end of a message about how Volcano behaves when a setting is missing. It names the setting, and
// tells the user what to do.
func (c *Config) without(setting string) string {
	if c == nil {
		return " without " + setting + ", which is not in its default configuration; check the Volcano scheduler configuration"
	}
	return " without " + setting + "; add that to ConfigMap " + ConfigNamespace + "/" + ConfigName
}
