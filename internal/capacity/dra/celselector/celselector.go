// Package celselector evaluates the CEL expressions of DRA device selectors with the library that kube-scheduler uses.
// It is separate from package dra so that the planner does not depend on that library.
package celselector

import (
	"context"
	"sync"

	"k8s.io/dynamic-resource-allocation/cel"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// cachedExpressions is the size of the cache of compiled selectors. It is far above the number of distinct selectors in
// a cluster.
const cachedExpressions = 256

// cache returns the cache of compiled selectors. It is built on first use, so a cluster without DRA does not pay for
// the CEL environment.
var cache = sync.OnceValue(func() *cel.Cache {
	return cel.NewCache(cachedExpressions, cel.Features{EnableConsumableCapacity: true, EnableListTypeAttributes: true})
})

// Compile compiles a device selector's CEL expression into a function that tests a device. It implements dra.Compiler.
func Compile(expression string) (matches func(*dra.Device) (bool, error), err error) {
	compiled := cache().GetOrCompile(expression)
	if compiled.Error != nil {
		return nil, compiled.Error
	}
	return func(d *dra.Device) (bool, error) {
		// The library limits the cost of an evaluation, so it needs no deadline.
		isMatch, _, err := compiled.DeviceMatches(context.Background(), cel.Device{
			Driver: d.Driver, AllowMultipleAllocations: d.Spec.AllowMultipleAllocations, Attributes: d.Spec.Attributes, Capacity: d.Spec.Capacity,
		})
		return isMatch, err
	}, nil
}
