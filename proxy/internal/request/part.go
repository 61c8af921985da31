package request

// partsSent is what an attempt knows of its parts. It keeps only the latest, since a list can have any number of them.
type partsSent struct {
	latest *Attempt
	// times and server are the results of Sent for the earlier parts.
	times  int
	server string
}

func (p *partsSent) sent() (times int, last string) {
	times, last = p.latest.Sent()
	if times == 0 {
		last = p.server
	}
	return p.times + times, last
}

// NewPart returns an attempt that sends a part of what a whole one stands for. The earlier parts must have ended.
func (req *Request) NewPart(whole *Attempt) *Attempt {
	part := req.attemptLike(whole, whole.Destination)
	part.isPart = true
	part.UseLatestServers(req.Config)
	times, server := whole.Sent()
	whole.parts = &partsSent{latest: part, times: times, server: server}
	return part
}
