// Package twin lets the simulation start a data plane without the rules for trouble that no setting turns off: the quarantine,
// and newest first in a queue. Such a twin shows what the rules cost ordinary traffic.
//
// proxy.Options embeds an Option, which has no exported field or method. So it adds nothing to what a release promises to keep.
package twin

// Option says whether a data plane is a twin. Its zero value is the ordinary data plane.
type Option struct{ lacksRules bool }

func (o *Option) option() *Option { return o }

// Options is a struct that embeds an Option.
type Options interface{ option() *Option }

// RemoveRules makes the options those of a twin.
func RemoveRules(o Options) { o.option().lacksRules = true }

// LacksRules reports whether the options are those of a twin.
func LacksRules(o Options) bool { return o.option().lacksRules }
