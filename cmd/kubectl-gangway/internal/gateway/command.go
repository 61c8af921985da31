// Package gateway implements kubectl gangway gateway, top and usage, which query the control plane's admin API.
package gateway

import (
	"context"
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/net/http/httpguts"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/adminclient"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

const scope = `

The command covers all of Gangway's own Gateways. With --namespace, it covers only the Gateways in that namespace and the
Gateways that the namespace's routes use.`

// NewCommand returns the kubectl gangway gateway command with its subcommands.
func NewCommand(o *cli.Options) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "gateway",
		Short:   "Inspect Gangway's own Gateways",
		Long:    "Show Gateways, their routes, and their proxy Pods, or explain how a request would be routed." + scope,
		Example: "  kubectl gangway gateway status",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return cmd.Help()
			}
			var names []string
			for _, c := range cmd.Commands() {
				names = append(names, c.Name())
			}
			return fmt.Errorf("gateway has no command %q; %s", args[0], cli.Suggest(args[0], names))
		},
	}
	cmd.AddCommand(
		newList(o, "status", "Show the Gateways and their problems", view[adminapi.Gateway]{path: "/v1/summary", noun: "Gateways", print: printGateways}),
		newList(o, "routes", "List routes, with the reason for any that are not served", view[adminapi.Route]{path: "/v1/routes", noun: "routes", print: printRoutes}),
		newList(o, "nodes", "List proxy Pods and whether their configuration is up to date",
			view[adminapi.Node]{path: "/v1/nodes", noun: "proxy Pods", print: printNodes}),
		newExplain(o),
	)
	return cmd
}

// view holds the flags and the printer of a command that reads one collection from the admin API and prints it.
type view[T any] struct {
	path, noun string
	print      func(*cli.Options, []T)

	connection      adminclient.Connection
	gateway, output string
	allNamespaces   bool
}

func (v *view[T]) addFlags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&v.gateway, "gateway", "", "Show only this Gateway, specified as NAME or NAMESPACE/NAME.")
	cmd.Flags().BoolVarP(&v.allNamespaces, "all-namespaces", "A", false, "Include all namespaces, even if --namespace is set.")
	v.connection.AddFlags(cmd.Flags())
	cli.AddOutputFlag(cmd, &v.output, "json", "yaml")
	cmd.ValidArgsFunction = cobra.NoFileCompletions
}

func (v *view[T]) show(ctx context.Context, o *cli.Options, values url.Values, explained ...string) error {
	c, err := v.connection.Connect(ctx, o)
	if err != nil {
		return err
	}
	values.Set("gateway", v.gateway)
	if !v.allNamespaces {
		values.Set("namespace", *o.Config.Namespace)
	}
	items, err := adminclient.List[T](ctx, c, v.path, values, explained...)
	switch {
	case err != nil:
		return err
	case v.output != "":
		return cli.Encode(o.Out, v.output, adminapi.Page[T]{Items: items, Total: len(items)})
	case len(items) == 0:
		fmt.Fprintf(o.ErrOut, "No %s found.\n", v.noun)
	default:
		v.print(o, items)
	}
	return nil
}

func newList[T any](o *cli.Options, name, short string, v view[T]) *cobra.Command {
	problems := false
	cmd := &cobra.Command{
		Use:     name + " [GATEWAY]",
		Short:   short,
		Long:    short + "." + scope,
		Example: fmt.Sprintf("  kubectl gangway gateway %[1]s\n  kubectl gangway gateway %[1]s ai-demo/llm --problems", name),
		Args:    cli.Arguments(0, "GATEWAY"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				v.gateway = args[0]
			}
			if problems {
				v.noun += " with problems"
			}
			return v.show(cmd.Context(), o, url.Values{"problems": {strconv.FormatBool(problems)}})
		},
	}
	v.addFlags(cmd)
	cmd.Flags().BoolVar(&problems, "problems", false, "Show only "+v.noun+" that have a problem.")
	return cmd
}

func newExplain(o *cli.Options) *cobra.Command {
	v := view[adminapi.Explanation]{path: "/v1/explain", noun: "Gateways", print: printExplanations}
	var method, model string
	var headers []string
	cmd := &cobra.Command{
		Use:   "explain URL",
		Short: "Explain how a request would be routed",
		Long: "Explain which listener, route, policies, and servers would handle a request, and why the others would not.\n" +
			"The command does not send the request." + scope,
		Example: `  kubectl gangway gateway explain http://llm.example.com:8080/v1/chat/completions --model=qwen
  kubectl gangway gateway explain https://chat.example.com/v1/files -X DELETE -H 'X-Canary: true'`,
		Args: cli.Arguments(1, "URL"),
		RunE: func(cmd *cobra.Command, args []string) error {
			for i, h := range headers {
				if !httpguts.ValidHeaderFieldValue(h) {
					return fmt.Errorf("header number %d has a control character; use the form NAME: VALUE on one line", i+1)
				}
			}
			return v.show(cmd.Context(), o, url.Values{"url": args, "method": {strings.ToUpper(method)}, "model": {model}}, headers...)
		},
	}
	v.addFlags(cmd)
	cmd.Flags().StringVarP(&method, "method", "X", "", "HTTP method of the request. Default: GET, or POST if --model is set.")
	cmd.Flags().StringArrayVarP(&headers, "header", "H", nil, "Request header, in the form NAME: VALUE. Can be repeated.")
	cmd.Flags().StringVar(&model, "model", "", "Value of the model field in the request body.")
	return cmd
}
