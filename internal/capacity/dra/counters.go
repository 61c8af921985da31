package dra

import (
	"slices"
)

// counter identifies a shared counter in one of a resource pool's counter sets. Partitions of one GPU, such as dynamic
// MIG devices, overlap if they consume the same counters.
type counter struct {
	set  ID
	name string
}

// consumption returns how much the device consumes of each shared counter, in thousandths.
func (d *Device) consumption() map[counter]int64 {
	amounts := map[counter]int64{}
	for _, c := range d.Spec.ConsumesCounters {
		for name, amount := range c.Counters {
			amounts[counter{ID{d.Driver, d.Pool, c.CounterSet}, name}] = amount.Value.MilliValue()
		}
	}
	return amounts
}

// IsPartition reports whether the device consumes shared counters, so that allocating it can make other devices
// unavailable.
func (d *Device) IsPartition() bool { return len(d.Spec.ConsumesCounters) > 0 }

// Available returns how many of the candidates can be allocated together while the held devices stay allocated. The number is
// exact unless the candidates include partitions of different sizes, for which it is an upper bound.
func (c *Catalog) Available(candidates, held []*Device) (count int64) {
	var used map[counter]int64
	partitions := map[ID][]map[counter]int64{}
	for _, d := range candidates {
		switch {
		case slices.Contains(held, d):
		case !d.IsPartition():
			count++
		default:
			if used == nil {
				used = consumedBy(held)
			}
			if needs := d.consumption(); c.timesLeft(needs, used, 1) > 0 {
				set := ID{d.Driver, d.Pool, d.Spec.ConsumesCounters[0].CounterSet}
				partitions[set] = append(partitions[set], needs)
			}
		}
	}
	for _, all := range partitions {
		count += c.timesLeft(leastOf(all), used, int64(len(all)))
	}
	return count
}

// Pack returns candidates that can all be allocated together while the held devices stay allocated. It takes each candidate that still
// fits, so the order of the candidates decides between overlapping partitions.
func (c *Catalog) Pack(candidates, held []*Device) (packed []*Device) {
	used := consumedBy(held)
	for _, d := range candidates {
		needs := d.consumption()
		if slices.Contains(held, d) || c.timesLeft(needs, used, 1) == 0 {
			continue
		}
		packed = append(packed, d)
		for name, amount := range needs {
			used[name] += amount
		}
	}
	return packed
}

func consumedBy(held []*Device) map[counter]int64 {
	used := map[counter]int64{}
	for _, d := range held {
		for name, amount := range d.consumption() {
			used[name] += amount
		}
	}
	return used
}

// timesLeft returns how many times the amounts in the needs argument fit into the unused part of the shared counters.
// The result is at most limit.
func (c *Catalog) timesLeft(needs, used map[counter]int64, limit int64) int64 {
	for name, amount := range needs {
		if amount > 0 {
			limit = min(limit, max(0, c.counters[name]-used[name])/amount)
		}
	}
	return limit
}

// leastOf returns, for each counter, the smallest amount that any of the partitions consumes. It overwrites the first
// map in all.
func leastOf(all []map[counter]int64) map[counter]int64 {
	least := all[0]
	for _, needs := range all[1:] {
		for name, amount := range least {
			least[name] = min(amount, needs[name])
		}
	}
	return least
}
