package token

import (
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func describeUsage(c *tokenpolicy.Config, users usersOfKeys, hasValkey bool) string {
	if c.Spending == nil {
		if len(users.withUsers) > 0 || c.HasUserClaim() {
			return "Per-user spending is not recorded, unless another TokenPolicy on the route records usage; add usage: {} to record it."
		}
		return ""
	}
	note := conditions.StoredUsageNote
	if !hasValkey {
		note = "Each proxy Pod counts usage only since it started; set the Gateway's parameter rateLimitStore to persist usage."
	}
	if c.Spending.Budget != nil && !c.APIKeys {
		note += " All requests share one budget, unless a higher-level TokenPolicy has apiKeys or jwt."
	}
	if c.Spending.UserBudgets.Exist() && !c.APIKeys {
		note += " userBudget applies only to users that a higher-level TokenPolicy identifies with apiKeys or jwt."
	}
	return note
}

// usageAtRisk returns a problem if a policy has a budget but the Gateway has no Valkey to store usage. Package status
// adds the problems that proxy Pods detect in a configured Valkey.
func usageAtRisk(c *tokenpolicy.Config, hasValkey bool) report.Problem {
	if hasValkey || !c.Spending.HasAnyBudget() {
		return report.Problem{}
	}
	return report.New(conditions.ReasonNoStore, "The Gateway has no rateLimitStore, so each proxy Pod grants each client the full budget "+
		"and resets the amount spent when it restarts; "+conditions.ValkeyAdvice)
}
