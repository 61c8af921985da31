package xds

import (
	"errors"

	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
)

// collection contains the xDS resources of one type, and the values that they were built from, in the same order.
type collection[S any] struct {
	sources []S
	set     *Set
}

// update returns a collection with one resource for each source. If a source is equal to its counterpart in last, the
// previous resource is reused. Otherwise, build is called with the source and its counterpart of the same name, or nil.
// Both lists of sources must be sorted by compare.
func update[S any](last *collection[S], sources []S, compare func(a, b *S) int, equal func(a, b *S) bool, build func(source, last *S) (*discoveryv3.Resource, error)) (*collection[S], error) {
	if last == nil {
		last = &collection[S]{set: NewSet()}
	}
	next := &collection[S]{sources: make([]S, len(sources))}
	resources := make([]*discoveryv3.Resource, len(sources))
	var errs []error
	position, unchanged := 0, 0
	for i := range sources {
		source := &next.sources[i]
		*source = sources[i]
		order := 1
		for ; position < len(last.sources); position++ {
			if order = compare(&last.sources[position], source); order >= 0 {
				break
			}
		}
		var before *S
		if order == 0 {
			before = &last.sources[position]
		}
		if before != nil && equal(before, source) {
			*source, resources[i] = *before, last.set.Resources[position]
			unchanged++
			continue
		}
		var err error
		resources[i], err = build(source, before)
		errs = append(errs, err)
	}
	if err := errors.Join(errs...); err != nil {
		return nil, err
	}
	if unchanged == len(sources) && unchanged == len(last.sources) {
		return last, nil
	}
	next.set = NewSet(resources...)
	return next, nil
}
