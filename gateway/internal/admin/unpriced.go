package admin

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// unpricedModels returns the models whose requests have no cost in a Gateway's usage data. It returns nil unless at
// least one of the Gateway's policies has prices. The usage response includes these names because whoever reads a bill
// may not be allowed to read policies and routes.
func unpricedModels(s *ir.Snapshot) []string {
	if s == nil {
		return nil
	}
	configs, hasPrices := map[string]*tokenpolicy.Config{}, false
	for _, f := range s.Filters {
		if f.Name == tokenpolicy.Filter {
			config := &tokenpolicy.Config{}
			_ = json.Unmarshal(f.Config, config) // This cannot fail, because the translator encoded the same type.
			configs[f.Policy] = config
			hasPrices = hasPrices || config.Spending != nil && len(config.Spending.Prices) > 0
		}
	}
	if !hasPrices {
		return nil
	}
	isModel := map[string]bool{}
	for _, b := range s.Backends {
		isModel[b.Name] = b.Model
	}
	unpriced := sets.New[string]()
	for _, table := range s.Tables {
		for _, host := range table.Hosts {
			for _, r := range host.Routes {
				for _, model := range modelsOfRoute(r, isModel) {
					if !hasPriceInUsage(model, r, configs) {
						unpriced.Insert(model)
					}
				}
			}
		}
	}
	return sets.List(unpriced)
}

// modelsOfRoute returns the models among a route's backends. A backend counts if it is known to be a model, or if the
// route matches on a model name. This excludes, for example, a web page on the same Gateway.
func modelsOfRoute(r *ir.Route, isModel map[string]bool) (models []string) {
	matchesName := false
	for _, h := range r.Match.Headers {
		matchesName = matchesName || strings.EqualFold(h.Name, modelrouting.Header)
	}
	for _, b := range r.Backends {
		if isKnownModel, exists := isModel[b.Backend]; isKnownModel || exists && matchesName {
			models = append(models, spending.ModelOf(b.Backend))
		}
	}
	return models
}

func hasPriceInUsage(model string, r *ir.Route, configs map[string]*tokenpolicy.Config) bool {
	pricing := spending.Pricing{Model: model}
	for _, f := range r.Filters {
		if config := configs[f.Policy]; f.Name == tokenpolicy.Filter && config != nil {
			pricing.Pass(config.Spending, config.APIKeys)
		}
	}
	return pricing.InUsage.IsListed
}

// withUnpriced inserts the field adminapi.Usage.Unpriced into the JSON object that a proxy Pod has sent. It streams the
// object, which can be too large to decode.
func withUnpriced(body io.ReadCloser, models []string) (io.ReadCloser, error) {
	if len(models) == 0 {
		return body, nil
	}
	if _, err := io.CopyN(io.Discard, body, int64(len("{"))); err != nil {
		_ = body.Close()
		return nil, fmt.Errorf("read the usage from a proxy Pod: %w", err)
	}
	list, _ := json.Marshal(models) // Encoding strings cannot fail.
	return struct {
		io.Reader
		io.Closer
	}{io.MultiReader(bytes.NewReader(fmt.Appendf(nil, `{"unpriced":%s,`, list)), body), body}, nil
}
