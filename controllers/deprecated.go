package controllers

import "context"

// OnArrival is the former name of OnServed.
//
// Deprecated: Use [Capabilities.OnServed].
func (c *Capabilities) OnArrival(of Capability, start func(context.Context) error) {
	c.OnServed(of, start)
}
