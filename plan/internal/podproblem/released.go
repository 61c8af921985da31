package podproblem

// The type status.Problem is part of Gangway's released Go API, and has no field for Details. It cannot get such a
// field, because programs compare its values. The two types in this file therefore pass the Details separately. Types
// in the released API embed them under unexported names.

// Collector receives the problems that status.Problems finds, including their Details. The zero value discards them.
type Collector struct{ byGroup map[string]Problem }

func (c *Collector) collector() *Collector { return c }

// Collect enables the Collector that is embedded in its argument. It returns the map to which Note then adds problems,
// keyed by ServingGroup name.
func Collect(embedder interface{ collector() *Collector }) map[string]Problem {
	c := embedder.collector()
	c.byGroup = map[string]Problem{}
	return c.byGroup
}

// Note records a ServingGroup's problem if the caller has asked for that with Collect.
func Note(c Collector, group string, p Problem) {
	if c.byGroup != nil {
		c.byGroup[group] = p
	}
}

// Carrier passes the Details of a ServingGroup's problem to package explain. A public type embeds it, because that type
// is part of a released Go API and cannot get a field for the Details.
type Carrier struct{ carried Details }

// Carry wraps details in a Carrier, from which DetailsOf can read them.
func Carry(details Details) Carrier { return Carrier{details} }

func (c Carrier) details() Details { return c.carried }

// DetailsOf returns the details of a value that embeds a Carrier.
func DetailsOf(group interface{ details() Details }) Details { return group.details() }
