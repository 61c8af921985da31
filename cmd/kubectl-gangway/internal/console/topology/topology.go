// Package topology arranges the parts of a model for the eye: a card for each ServingGroup, a row for each role, and a square for
// each Pod. What would not fit on a screen is counted instead of drawn.
package topology

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
)

const (
	// maxCards is the number of ServingGroups that get a card each. Beyond it, those that look the same share one.
	maxCards = 12
	// maxSquares is the number of Pods that are drawn for a role.
	maxSquares = 48
	// maxOverview is the number of ServingGroups that the overview of a large model has a square for.
	maxOverview = 1000
)

// Diagram shows a model.
type Diagram struct {
	// Legend counts the Pods, of which there are Total.
	Legend []Square
	Total  int
	Cards  []Card
	// Overview has a square for each ServingGroup, if they share cards.
	Overview []Square
	// Omitted is the number of ServingGroups that no card stands for.
	Omitted int
}

// Card stands for Count ServingGroups, of which it names the first, or for a Deployment.
type Card struct {
	Name, Revision string
	State          modelstatus.State
	Look           Look
	Count          int
	Roles          []Role
}

// Others returns the number of ServingGroups that the card does not name.
func (c Card) Others() int { return c.Count - 1 }

// Role has the squares of each of its replicas or, if these are too many, a Tally.
type Role struct {
	Name     string
	State    modelstatus.State
	Replicas [][]Square
	Tally    []Square
}

// Square is one object with a Title, or Count objects that look the same.
type Square struct {
	Look  Look
	Title string
	Count int
}

// Draw gets the parts of a model. isEarlier says whether a rollout has yet to replace the Pod with a name.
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

// groupsOf gives a Deployment, and the Pods that a deleted model has left, the form of a ServingGroup.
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

// tally counts squares by their look.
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

// fold joins the cards that look the same, and keeps those that need the most attention.
func (p *Diagram) fold() {
	var folded []Card
	index := map[string]int{}
	for _, card := range p.Cards {
		if len(p.Cards) <= maxOverview {
			p.Overview = append(p.Overview, Square{Look: card.Look, Title: card.Name + ": " + string(card.State), Count: 1})
		}
		appearance := fmt.Sprint(card.State, card.Revision)
		for _, role := range card.Roles {
			appearance += fmt.Sprint(role.Name, role.Tally, tally(slices.Concat(role.Replicas...)))
		}
		if i, found := index[appearance]; found {
			folded[i].Count++
			continue
		}
		index[appearance], folded = len(folded), append(folded, card)
	}
	slices.SortStableFunc(folded, func(a, b Card) int { return cmp.Compare(b.Look, a.Look) })
	shown := min(len(folded), maxCards)
	for _, card := range folded[shown:] {
		p.Omitted += card.Count
	}
	p.Cards = folded[:shown]
}
