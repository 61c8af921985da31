// Package topology lays out a model's components as a diagram for the console: a card for each ServingGroup, a row for
// each role, and a square for each Pod. Components that would not fit on a screen are counted instead of drawn.
package topology

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
)

const (
	// maxCards is the maximum number of cards. If a model has more ServingGroups, groups that look the same share a
	// card.
	maxCards = 12
	// maxSquares is the maximum number of Pods that are drawn individually for a role.
	maxSquares = 48
	// maxOverview is the maximum number of ServingGroups for which a large model gets an overview, with one square per
	// group.
	maxOverview = 1000
)

// Diagram is the layout of a model's ServingGroups, roles and Pods.
type Diagram struct {
	// Legend counts the Pods by their Look, the state that a square shows. Total is the number of Pods.
	Legend []Square
	Total  int
	Cards  []Card
	// Overview has one square per ServingGroup. It is set only if the model has too many groups to give each its own
	// card, but no more than maxOverview.
	Overview []Square
	// Omitted is the number of ServingGroups that are not represented by any card.
	Omitted int
}

// Card represents either a Deployment or Count ServingGroups that look the same. Name is the name of the first of those
// groups.
type Card struct {
	Name, Revision string
	State          modelstatus.State
	Look           Look
	Count          int
	Roles          []Role
}

// Others returns the number of ServingGroups that the card represents in addition to the named group.
func (c Card) Others() int { return c.Count - 1 }

// Role is the row for one role in a card. Replicas holds the Pod squares of each role replica. If there are too many
// Pods to draw, Tally counts them instead.
type Role struct {
	Name     string
	State    modelstatus.State
	Replicas [][]Square
	Tally    []Square
}

// Square represents either one Pod or ServingGroup, which Title describes, or Count objects that look the same.
type Square struct {
	Look  Look
	Title string
	Count int
}

// Draw lays out the diagram for a model's components. isEarlier reports whether the named Pod was created from an
// earlier revision than the one that is being rolled out.
func Draw(parts []modelstatus.Part, isEarlier func(pod string) bool) Diagram {
	var p Diagram
	var all []Square
	for _, group := range groupsOf(parts) {
		card, pods := cardOf(group, isEarlier)
		p.Cards, all = append(p.Cards, card), append(all, pods...)
	}
	p.Legend, p.Total = tally(all), len(all)
	if len(p.Cards) > maxCards {
		p.fold()
	}
	return p
}

// groupsOf returns the components that get a card: the ServingGroups, a Deployment, and the Pods that remain of a
// deleted model. It converts the latter two to the shape of a ServingGroup.
func groupsOf(parts []modelstatus.Part) (groups []modelstatus.Part) {
	asGroup := func(group modelstatus.Part, pods []modelstatus.Part) modelstatus.Part {
		role := modelstatus.Part{Kind: "Role", Name: "Pods"}
		for _, pod := range pods {
			role.Parts = append(role.Parts, modelstatus.Part{Parts: []modelstatus.Part{pod}})
		}
		group.Parts = []modelstatus.Part{role}
		return group
	}
	for _, part := range parts {
		switch {
		case part.Kind == "ServingGroup":
			groups = append(groups, part)
		case part.Kind == "Deployment" && len(part.Parts) > 0:
			groups = append(groups, asGroup(part, part.Parts))
		}
	}
	if left := ofKind(parts, "Pod"); len(left) > 0 {
		groups = append(groups, asGroup(modelstatus.Part{Name: "Remaining Pods", State: modelstatus.Deleting}, left))
	}
	return groups
}

func ofKind(parts []modelstatus.Part, kind string) []modelstatus.Part {
	return slices.DeleteFunc(slices.Clone(parts), func(p modelstatus.Part) bool { return p.Kind != kind })
}

func cardOf(group modelstatus.Part, isEarlier func(string) bool) (card Card, all []Square) {
	card = Card{Name: group.Name, Revision: group.Revision, State: group.State, Look: lookOfGroup(group), Count: 1}
	for _, part := range ofKind(group.Parts, "Role") {
		role := Role{Name: part.Name, State: part.State}
		for _, replica := range part.Parts {
			var squares []Square
			for _, pod := range ofKind(replica.Parts, "Pod") {
				squares = append(squares, Square{Look: lookOfPod(pod, isEarlier(pod.Name)), Title: titleOf(pod), Count: 1})
			}
			if len(squares) > 0 {
				role.Replicas = append(role.Replicas, squares)
			}
		}
		pods := slices.Concat(role.Replicas...)
		if len(pods) > maxSquares {
			role.Replicas, role.Tally = nil, tally(pods)
		}
		card.Roles, all = append(card.Roles, role), append(all, pods...)
	}
	return card, all
}

func titleOf(pod modelstatus.Part) string {
	title := pod.Name + ": " + string(pod.State)
	if pod.Node != "" {
		title += ", on " + pod.Node
	}
	if pod.Revision != "" {
		title += ", revision " + pod.Revision
	}
	if pod.Restarts > 0 {
		title += fmt.Sprintf(", restarts: %d", pod.Restarts)
	}
	return title
}

// tally groups the squares by the state that they show (their Look). It returns one Square per state, whose Count is
// the total for that state.
func tally(squares []Square) (counts []Square) {
	byLook := map[Look]int{}
	for _, s := range squares {
		byLook[s.Look] += s.Count
	}
	for _, look := range slices.Sorted(maps.Keys(byLook)) {
		counts = append(counts, Square{Look: look, Count: byLook[look]})
	}
	return counts
}

// fold merges the cards that look the same, and keeps the maxCards cards that need the most attention.
func (d *Diagram) fold() {
	var folded []Card
	index := map[string]int{}
	for _, card := range d.Cards {
		if len(d.Cards) <= maxOverview {
			d.Overview = append(d.Overview, Square{Look: card.Look, Title: card.Name + ": " + string(card.State), Count: 1})
		}
		var appearance strings.Builder
		fmt.Fprint(&appearance, card.State, card.Revision)
		for _, role := range card.Roles {
			fmt.Fprint(&appearance, role.Name, role.Tally, tally(slices.Concat(role.Replicas...)))
		}
		if i, found := index[appearance.String()]; found {
			folded[i].Count++
			continue
		}
		index[appearance.String()], folded = len(folded), append(folded, card)
	}
	slices.SortStableFunc(folded, func(a, b Card) int { return cmp.Compare(b.Look, a.Look) })
	shown := min(len(folded), maxCards)
	for _, card := range folded[shown:] {
		d.Omitted += card.Count
	}
	d.Cards = folded[:shown]
}
