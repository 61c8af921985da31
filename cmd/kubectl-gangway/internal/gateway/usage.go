package gateway

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/adminclient"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/metricformat"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

type usageFlags struct {
	connection      adminclient.Connection
	month, day, by  string
	gateway, output string
	allNamespaces   bool
}

// NewUsage returns the kubectl gangway usage command.
func NewUsage(o *cli.Options) *cobra.Command {
	var f usageFlags
	cmd := &cobra.Command{
		Use:   "usage",
		Short: "Show token usage, cost, and budgets by client and user",
		Long: `Show the requests, tokens, and cost for clients of Gangway's own Gateways, by month or by day (UTC). Usage is tracked only
for a TokenPolicy that has prices, a budget, or usage: {}.

The command covers Gateways in all namespaces if you have permission to list them, and otherwise only your own namespace.`,
		Example: `  kubectl gangway usage
  kubectl gangway usage --by=client,user
  kubectl gangway usage --month=2026-12 --by=client,model -o csv
  kubectl gangway usage --day=2026-12-24 --by=model --gateway=ai/llm`,
		Args:              cli.Arguments(0),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              func(cmd *cobra.Command, _ []string) error { return f.run(cmd, o) },
	}
	cmd.Flags().StringVar(&f.month, "month", "", "Month to show, such as 2026-12. Default: the current month.")
	cmd.Flags().StringVar(&f.day, "day", "", "Show one day instead of a month, such as 2026-12-24.")
	cmd.Flags().StringVar(&f.by, "by", adminapi.ByClient, "Group rows by client, user, model, or day. Separate multiple values with commas. "+
		"Grouping by user also groups by client.")
	cli.CompleteFlag(cmd, "by", cobra.FixedCompletions([]string{adminapi.ByClient, adminapi.ByUser, adminapi.ByModel, adminapi.ByDay}, cobra.ShellCompDirectiveNoFileComp))
	cmd.Flags().StringVar(&f.gateway, "gateway", "", "Show only this Gateway, specified as NAME or NAMESPACE/NAME.")
	cmd.Flags().BoolVarP(&f.allNamespaces, "all-namespaces", "A", false, "Include all namespaces, even if --namespace is set.")
	f.connection.AddFlags(cmd.Flags())
	cmd.Flag("admin-token-file").Usage = "File that contains a full-access token for the admin API. Default: a new token for each Gateway's ServiceAccount."
	cli.AddOutputFlag(cmd, &f.output, "csv", "json", "yaml")
	return cmd
}

// run prints the usage of the Gateways that could be read, and then fails if any could not, so that a Gateway cannot be
// missing from a bill unnoticed.
func (f *usageFlags) run(cmd *cobra.Command, o *cli.Options) error {
	now := o.Clock.Now()
	q, err := f.query(now)
	if err != nil {
		return err
	}
	c, err := f.connection.Connect(cmd.Context(), o)
	if err != nil {
		return err
	}
	gateways, err := c.FindGateways(cmd.Context(), o, f.gateway, f.allNamespaces)
	if err != nil {
		return err
	}
	all, failures := c.ReadUsage(cmd.Context(), gateways, q)
	if len(all) == 0 {
		return failures
	}
	sheet := usageSheet{query: q, gateways: all, now: now}
	switch f.output {
	case "":
		sheet.writeTable(o.Out)
	case "csv":
		err = sheet.writeCSV(o.Out)
	default:
		err = cli.Encode(o.Out, f.output, adminapi.Page[adminclient.GatewayUsage]{Items: all, Total: len(all)})
	}
	for _, note := range metricformat.UsageNotes(q, all) {
		fmt.Fprintln(o.ErrOut, note)
	}
	return cmp.Or(err, failures)
}

// query builds the usage query that is sent to each Gateway from the --month, --day and --by flags.
func (f *usageFlags) query(now time.Time) (spending.Query, error) {
	period, start := spending.Month, spending.Month.Start(now)
	var err error
	switch {
	case f.month != "" && f.day != "":
		return spending.Query{}, errors.New("--month and --day cannot be used together; to see each day of a month, use --by=day")
	case f.month != "":
		start, err = time.Parse("2006-01", f.month)
		if err != nil {
			return spending.Query{}, fmt.Errorf("--month=%q is not a month; use the format %s", f.month, now.UTC().Format("2006-01"))
		}
	case f.day != "":
		period = spending.Day
		start, err = time.Parse(time.DateOnly, f.day)
		if err != nil {
			return spending.Query{}, fmt.Errorf("--day=%q is not a day; use the format %s", f.day, now.UTC().Format(time.DateOnly))
		}
	}
	last := period.End(start).AddDate(0, 0, -1)
	q, err := adminapi.ParseUsageQuery(url.Values{"from": {start.Format(time.DateOnly)}, "to": {last.Format(time.DateOnly)}, "by": {f.by}})
	if err != nil {
		return q, fmt.Errorf("--by: %w", err)
	}
	return q, nil
}
