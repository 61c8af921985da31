package metricformat

import (
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

func TestASpentBudgetSaysIfFreeModelsRemain(t *testing.T) {
	five := spending.Money{Units: 5}
	for want, spent := range map[string]spending.Totals{
		"20%": {Cost: spending.Money{Units: 1}}, "spent, free models only": {Cost: five}, "spent": {Cost: five, Input: 9},
	} {
		budget := spending.Budget{Cost: five, Tokens: 9, AllowFreeModels: true, Spent: spent}
		if got := OfBudget(budget).State; got != want {
			t.Errorf("with %+v, got %q, want %q", spent, got, want)
		}
	}
}
