package simulation

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
)

// outsider is the client that has a key, and is not among the allowedClients.
const outsider = "outsider"

// makePrivate allows the clients that a life has so far, so it is the last feature.
func makePrivate(s *setup, _ *rand.Rand) {
	for _, c := range s.Clients {
		if !slices.Contains(s.AllowedClients, c.Name) {
			s.AllowedClients = append(s.AllowedClients, c.Name)
		}
	}
	s.set(tokenPolicy, "allowedClients: [%s]", strings.Join(s.AllowedClients, ", "))
	app := s.client("app")
	s.add(&client{Name: outsider, PerSecond: 0.4, Forms: app.Forms, Stream: app.Stream, Planes: app.Planes})
}

func (j *judge) onlyOutsidersFindNoModel() {
	for r := range j.requests {
		for _, line := range j.world.log.lines[r.number] {
			detail := fmt.Sprintf("%v has status %d after %d attempts", r, line.Status, line.Attempts)
			switch isHidden := line.Status == http.StatusNotFound && line.Attempts == 0 && r.delivered == 0; {
			case r.Name == outsider && !isHidden:
				j.violate(violation{kind: "another client finds the model", detail: detail}, r)
			case r.Name != outsider && isHidden:
				j.violate(violation{kind: "an allowed client does not find the model", detail: detail}, r)
			}
		}
	}
}
