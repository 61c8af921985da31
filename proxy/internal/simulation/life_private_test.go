package simulation

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
)

// outsider is the name of the client that has a valid API key, but is not in allowedClients.
const outsider = "outsider"

// makePrivate restricts the first model, and possibly others, to the clients that exist so far, so it must be the last
// feature. The retired model stays open to all clients, so that its fallback leads the outsider to a private model.
func makePrivate(s *setup, random *rand.Rand) {
	for _, c := range s.Clients {
		if !slices.Contains(s.AllowedClients, c.Name) {
			s.AllowedClients = append(s.AllowedClients, c.Name)
		}
	}
	for _, m := range s.models[1:] {
		if !m.IsStopped && oneIn(random, 2) {
			m.AllowedClients = s.AllowedClients
		}
	}
	app := s.client("app")
	s.add(&client{Name: outsider, PerSecond: 0.4, Forms: app.Forms, Stream: app.Stream, Planes: app.Planes})
}

func (ck *checker) outsidersReachNoPrivateModel() {
	for r := range ck.requests {
		for _, m := range ck.models {
			if r.Name != outsider || m.AllowedClients == nil {
				continue
			}
			detail := fmt.Sprintf("%v asks for %v, and %s is private", r, r.target(), m.name())
			if slices.ContainsFunc(r.seenBy, func(e *engine) bool { return e.model == m }) {
				ck.violate(violation{kind: "another client reaches the model", detail: detail}, r)
			}
			if r.reported.header == m.name() || r.reported.trailer == m.name() {
				ck.violate(violation{kind: "another client is told of the model", detail: detail}, r)
			}
		}
	}
}

func (ck *checker) onlyOutsidersFindNoModel() {
	for r := range ck.requests {
		isAllowed := r.Name != outsider || slices.ContainsFunc(ck.modelsAt(r.target()), func(m *model) bool { return m.AllowedClients == nil })
		for _, line := range ck.world.log.lines[r.number] {
			detail := fmt.Sprintf("%v has status %d after %d attempts", r, line.Status, line.Attempts)
			switch isHidden := line.Status == http.StatusNotFound && line.Attempts == 0 && r.delivered == 0; {
			case !isAllowed && !isHidden:
				ck.violate(violation{kind: "another client finds the model", detail: detail}, r)
			case isAllowed && isHidden:
				ck.violate(violation{kind: "an allowed client does not find the model", detail: detail}, r)
			}
		}
	}
}
