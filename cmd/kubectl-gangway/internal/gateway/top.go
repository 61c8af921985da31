package gateway

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/metricformat"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/words"
)

// NewTop returns the kubectl gangway top command.
func NewTop(o *cli.Options) *cobra.Command {
	v := view[adminapi.Traffic]{path: "/v1/top", noun: "Gateways", print: printTraffic}
	var window time.Duration
	watch := false
	cmd := &cobra.Command{
		Use:   "top [MODEL | ALIAS]",
		Short: "Show the request rate, token throughput, and latency of each model",
		Long: `Measure the request rate, token throughput, and latency of each model across all proxy Pods for a few seconds. You do not
need Prometheus. A request and its tokens are counted when the request finishes, so use a longer --window for long responses.

Models that share an alias are also compared side by side, with their traffic weights. To select one model, pass its object
name or the model name that clients use. The output then also includes the models that share an alias with it.` + scope,
		Example: "  kubectl gangway top\n  kubectl gangway top -n ai-demo --window=30s --watch\n  kubectl gangway top chat",
		Args:    cli.Arguments(0, "MODEL"),
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx := cmd.Context()
			for first := true; ; first = false {
				// Without proxy Pods, the admin API responds immediately, so this timer keeps --watch from looping too
				// fast.
				next := time.After(window)
				switch err := v.show(ctx, o, url.Values{"window": {window.String()}, "model": candidateNames(args)}); {
				case watch && ctx.Err() != nil:
					return nil
				case !watch || first && err != nil:
					return err
				case err != nil:
					fmt.Fprintln(o.ErrOut, "Warning:", err)
				case v.output == "yaml":
					fmt.Fprintln(o.Out, "---")
				default:
					fmt.Fprintln(o.Out)
				}
				select {
				case <-ctx.Done():
					return nil
				case <-next:
				}
			}
		},
	}
	v.addFlags(cmd)
	cmd.Flags().DurationVar(&window, "window", 5*time.Second, "How long to measure, up to 30s.")
	cmd.Flags().BoolVarP(&watch, "watch", "w", false, "Repeat the measurement until interrupted.")
	return cmd
}

// candidateNames returns the model names that the command's argument could mean. For example, vllm/qwen can be a
// VLLMService, a model in the namespace vllm, or a model name that clients use in requests.
func candidateNames(args []string) []string {
	if len(args) == 0 {
		return nil
	}
	_, name, err := cli.Parse(args[0], cli.ModelServing, cli.VLLMService)
	if err != nil || name == args[0] {
		return args
	}
	return []string{args[0], name}
}

// printTraffic prints the traffic of each Gateway's models, busiest first, followed by tables with further details.
func printTraffic(o *cli.Options, gateways []adminapi.Traffic) {
	// 4XX comes last, because scripts read the other columns by position.
	table := cli.Table{cli.Cells("MODEL", "GATEWAY", "OPEN", "WAITING", "REQ/S", "ERRORS", "LIMITED", "IN TOK/S", "CACHED", "OUT TOK/S", "TTFT", "TTFT P95", "TPOT", "4XX")}
	for _, g := range gateways {
		for _, warning := range metricformat.Warnings(g) {
			fmt.Fprintln(o.ErrOut, "Warning:", words.Printable(warning))
		}
		slices.SortStableFunc(g.Models, func(a, b adminapi.Model) int {
			return cmp.Or(cmp.Compare(b.Open, a.Open), cmp.Compare(b.RequestsPerSecond, a.RequestsPerSecond))
		})
		for _, m := range g.Models {
			first, firstP95 := metricformat.Latency(m.TimeToFirstToken)
			each, _ := metricformat.Latency(m.TimePerOutputToken)
			table.Add(cli.Cells(words.Printable(m.Name), g.Gateway, strconv.Itoa(m.Open), strconv.Itoa(m.Waiting),
				fmt.Sprintf("%.2f", m.RequestsPerSecond), metricformat.Percent(m.ErrorsPerSecond, m.RequestsPerSecond), metricformat.Percent(m.LimitedPerSecond, m.RequestsPerSecond),
				fmt.Sprintf("%.0f", m.InputTokensPerSecond), metricformat.Percent(m.CachedTokensPerSecond, m.InputTokensPerSecond),
				fmt.Sprintf("%.0f", m.OutputTokensPerSecond), first, firstP95, each, metricformat.Percent(m.ClientErrorsPerSecond(), m.RequestsPerSecond))...)
		}
	}
	if len(table) == 1 {
		fmt.Fprintln(o.ErrOut, "The proxy Pods have not reported any requests to a model.")
	}
	table.Write(o.Out, 0)
	printAliases(o, gateways)
	printQueues(o, gateways)
	printRoles(o, gateways)
	printRanks(o, gateways)
	printDrains(o, gateways)
	printAutoscalers(o, gateways)
	printClients(o, gateways)
}

// printAliases prints a table that compares the models behind each shared alias.
func printAliases(o *cli.Options, gateways []adminapi.Traffic) {
	table := cli.Table{cli.Cells("ALIAS", "HOST", "MODEL", "GATEWAY", "SERVERS", "WEIGHT", "SHARE", "REQ/S", "ERRORS", "4XX", "TTFT", "TTFT P95", "TPOT")}
	for _, g := range gateways {
		for _, alias := range g.Aliases {
			for _, m := range metricformat.Compare(alias, g.Models) {
				table.Add(cli.Cells(metricformat.QuoteUnprintable(alias.Name), words.Printable(alias.Host), words.Printable(m.Model), g.Gateway, m.Servers, m.Weight, m.Share, m.Requests,
					m.Errors, m.Refused, m.FirstToken, m.FirstTokenP95, m.PerToken)...)
			}
		}
	}
	printExtraTable(o, table)
	if len(table) > 1 {
		fmt.Fprintln(o.Out, metricformat.ComparisonNote)
	}
}

func printQueues(o *cli.Options, gateways []adminapi.Traffic) {
	table := cli.Table{cli.Cells("MODEL", "GATEWAY", "USED SLOTS", "QUEUE WAIT", "QUEUE WAIT P95")}
	for _, g := range gateways {
		for _, m := range g.Models {
			if q := m.Queue; q != nil {
				mean, p95 := metricformat.Latency(q.Wait)
				table.Add(cli.Cells(words.Printable(m.Name), g.Gateway, strconv.Itoa(q.UsedSlots), mean, p95)...)
			}
		}
	}
	printExtraTable(o, table)
}

// printRoles prints an additional table for the models that use prefill/decode disaggregation.
func printRoles(o *cli.Options, gateways []adminapi.Traffic) {
	table := cli.Table{cli.Cells("MODEL", "GATEWAY", "PREFILL OPEN", "DECODE OPEN", "PREFILL TIME", "TRANSFERRED", "NO HAND-OVER", "NO PREFILL")}
	for _, g := range gateways {
		for _, m := range g.Models {
			if r := m.Roles; r != nil {
				mean, _ := metricformat.Latency(r.PrefillTime)
				share := func(part float64) string { return metricformat.Percent(part, r.RequestsPerSecond) }
				table.Add(cli.Cells(words.Printable(m.Name), g.Gateway, strconv.Itoa(r.PrefillOpen), strconv.Itoa(r.DecodeOpen), mean,
					share(r.TransferredPerSecond), share(r.NoHandOverPerSecond), share(r.NoPrefillPerSecond))...)
			}
		}
	}
	printExtraTable(o, table)
}

func printDrains(o *cli.Options, gateways []adminapi.Traffic) {
	table := cli.Table{cli.Cells("MODEL", "GATEWAY", "DRAINING POD", "OPEN")}
	for _, g := range gateways {
		for _, d := range g.Drains {
			table.Add(cli.Cells(words.Printable(d.Model), g.Gateway, words.Printable(d.Pod), strconv.Itoa(d.Open))...)
		}
	}
	printExtraTable(o, table)
}

// printAutoscalers prints a table of the models' autoscalers, or nothing if no model has an autoscaler.
func printAutoscalers(o *cli.Options, gateways []adminapi.Traffic) {
	table, printed := cli.Table{cli.Cells("MODEL", "AUTOSCALER", "ROLE", "SERVING", "DESIRED", "REASON")}, map[string]bool{}
	for _, g := range gateways {
		for _, m := range g.Models {
			if printed[m.Name] {
				continue
			}
			printed[m.Name] = true
			for _, a := range m.Autoscalers {
				table.Add(cli.Cells(words.Printable(m.Name), a.Name, words.Printable(cmp.Or(a.Role, "-")), strconv.Itoa(a.Serving), strconv.Itoa(a.Desired), a.Reason)...)
			}
		}
	}
	printExtraTable(o, table)
}

// maxClients limits the clients that are printed for each Gateway, so that the table fits on one screen.
const maxClients = 20

// printClients prints the busiest clients of each Gateway.
func printClients(o *cli.Options, gateways []adminapi.Traffic) {
	table, omitted := cli.Table{cli.Cells("CLIENT", "MODEL", "GATEWAY", "POLICY", "IN TOK/S", "CACHED", "OUT TOK/S")}, 0
	for _, g := range gateways {
		shown := min(len(g.Clients), maxClients)
		omitted += len(g.Clients) - shown
		for _, c := range metricformat.BusiestFirst(g.Clients)[:shown] {
			table.Add(cli.Cells(metricformat.QuoteUnprintable(metricformat.OrNone(c.Name)), words.Printable(c.Model), g.Gateway, words.Printable(c.Policy), fmt.Sprintf("%.0f", c.InputTokensPerSecond),
				metricformat.Percent(c.CachedTokensPerSecond, c.InputTokensPerSecond), fmt.Sprintf("%.0f", c.OutputTokensPerSecond))...)
		}
	}
	printExtraTable(o, table)
	if omitted > 0 {
		fmt.Fprintf(o.Out, "and %d more; use --output=json to see all\n", omitted)
	}
}

// printExtraTable prints an additional table after a blank line, unless the table has only a header.
func printExtraTable(o *cli.Options, table cli.Table) {
	if len(table) > 1 {
		fmt.Fprintln(o.Out)
		table.Write(o.Out, 0)
	}
}
