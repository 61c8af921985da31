package podproblem

// The released type status.Problem has no field for Details, and programs compare it by value, so it cannot get one. The two types in
// this file carry the Details around it. Released types embed them under unexported names.

// Collector receives the complete problems that status.Problems finds. Its zero value ignores them.
type Collector struct{ byGroup map[string]Problem }

func (c *Collector) collector() *Collector { return c }

// Collect returns the map to which Note adds the problems from now on, by the name of their ServingGroup.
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

// Carrier takes the Details of a ServingGroup's problem to package explain.
type Carrier struct{ carried Details }

// Carry wraps details for DetailsOf.
func Carry(details Details) Carrier { return Carrier{details} }

func (c Carrier) details() Details { return c.carried }

// DetailsOf returns the details of a value that embeds a Carrier.
func DetailsOf(group interface{ details() Details }) Details { return group.details() }
