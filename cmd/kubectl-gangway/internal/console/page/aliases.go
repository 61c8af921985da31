package page

import (
	"slices"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/traffichistory"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/metricformat"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// aliasCard compares the traffic of the models that share an alias, side by side.
type aliasCard struct {
	adminapi.SharedAlias
	Gateway, Note string
	Rows          []aliasRow
}

type aliasRow struct {
	metricformat.Compared
	// ID is nil if the user is not allowed to list the model.
	ID *modelinfo.ID
}

// aliasCards returns a card for each shared alias that includes at least one of the shown models.
func aliasCards(r traffichistory.Reading, frame Frame, shown ...modellist.Model) (cards []aliasCard) {
	isShown := func(model string) bool { return findMeasured(model, shown) != nil }
	for _, g := range r.Gateways {
		for _, alias := range g.Aliases {
			if !slices.ContainsFunc(alias.ModelNames(), isShown) {
				continue
			}
			card := aliasCard{SharedAlias: alias, Gateway: g.Gateway, Note: metricformat.ComparisonNote}
			for _, compared := range metricformat.Compare(alias, g.Models) {
				card.Rows = append(card.Rows, aliasRow{compared, findMeasured(compared.Model, frame.Models)})
			}
			cards = append(cards, card)
		}
	}
	return cards
}

// findMeasured returns the ID of the model whose traffic is reported under name, or nil if there is none.
func findMeasured(name string, models []modellist.Model) *modelinfo.ID {
	for i := range models {
		if models[i].Meter == name {
			return &models[i].ID
		}
	}
	return nil
}
