package key

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/words"
)

// ellipsis precedes the last characters of a key in the table.
const ellipsis = "..."

// The values of row.Status.
const (
	statusValid   = "Valid"
	statusExpired = "Expired"
	statusInvalid = "Invalid"
)

// row describes a key, and has nothing by which it could be used.
type row struct {
	Secret  string    `json:"secret"`
	Client  string    `json:"client"`
	Ends    string    `json:"ends,omitempty"`
	Created time.Time `json:"created,omitzero"`
	Expires time.Time `json:"expires,omitzero"`
	// Plain says that the Secret has the key itself.
	Plain   bool   `json:"plain,omitempty"`
	Status  string `json:"status"`
	Problem string `json:"problem,omitempty"`

	hash string
}

func newList(o *cli.Options) *cobra.Command {
	s, output := &secrets{Options: o}, ""
	cmd := &cobra.Command{
		Use:     "list [CLIENT]",
		Short:   "List the keys, with their dates",
		Long:    "List the keys of the TokenPolicies in the namespace, with their last characters and their dates.",
		Example: "  kubectl gangway key list\n  kubectl gangway key list alice -o json",
		Args:    cli.Arguments(0, "CLIENT"),
		RunE: func(cmd *cobra.Command, args []string) error {
			rows, err := s.rows(cmd.Context())
			if len(args) > 0 {
				rows = slices.DeleteFunc(rows, func(r row) bool { return r.Client != args[0] })
			}
			switch {
			case err != nil:
				return err
			case output != "":
				return cli.Encode(o.Out, output, map[string][]row{"items": append([]row{}, rows...)})
			case len(rows) == 0:
				fmt.Fprintln(o.ErrOut, "No keys found.")
			default:
				table(rows).Write(o.Out, 0)
			}
			return nil
		},
		ValidArgsFunction: s.completeClients,
	}
	s.addFlag(cmd)
	cli.AddOutputFlag(cmd, &output, "json", "yaml")
	return cmd
}

func (s *secrets) rows(ctx context.Context) (rows []row, _ error) {
	names, err := s.find(ctx)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		secret, err := s.read(ctx, name)
		if err != nil {
			return nil, err
		}
		if secret.ResourceVersion == "" && s.chosen != "" && !s.ofPolicies.Has(name) {
			return nil, fmt.Errorf("the Secret %s/%s does not exist: correct --secret or --namespace", s.namespace, name)
		}
		rows = append(rows, rowsOf(name, secret.Data, s.Clock.Now())...)
	}
	return rows, nil
}

func rowsOf(secret string, data map[string][]byte, now time.Time) (rows []row) {
	owners, isShared := map[string]string{}, map[string]bool{}
	for _, client := range slices.Sorted(maps.Keys(data)) {
		for _, l := range (&entry{lines: readLines(data[client])}).keys() {
			r := row{Secret: secret, Client: client, Ends: words.Printable(l.Ends), Created: l.Created, Expires: l.Expires, Plain: l.IsPlain, Status: statusValid, hash: l.Hash}
			switch {
			case l.problem != nil:
				r.Status, r.Problem = statusInvalid, "it "+l.problem.Error()
			case owners[l.Hash] != "" && owners[l.Hash] != client:
				isShared[l.Hash] = true
			case !l.Expires.IsZero() && !now.Before(l.Expires):
				r.Status = statusExpired
			}
			owners[l.Hash], rows = client, append(rows, r)
		}
	}
	for i := range rows {
		if isShared[rows[i].hash] {
			rows[i].Status, rows[i].Problem = statusInvalid, "another client has the same key; give each its own"
		}
	}
	return rows
}

func table(rows []row) cli.Table {
	t := cli.Table{cli.Cells("SECRET", "CLIENT", "KEY", "CREATED", "EXPIRES", "STATUS")}
	hasOneSecret := rows[0].Secret == rows[len(rows)-1].Secret
	for _, r := range rows {
		created, expires, status := "unknown", "never", r.Status
		if hasOneSecret {
			r.Secret = ""
		}
		if !r.Created.IsZero() {
			created = r.Created.UTC().Format(time.DateOnly)
		}
		if !r.Expires.IsZero() {
			expires = formatTime(r.Expires)
		}
		if r.Problem != "" {
			status += ": " + r.Problem
		} else if r.Plain {
			status += ", not hashed"
		}
		t.Add(cli.Cells(r.Secret, r.Client, ellipsis+r.Ends, created, expires, status)...)
	}
	return t
}
