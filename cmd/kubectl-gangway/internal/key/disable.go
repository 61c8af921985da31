package key

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/sets"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/words"
)

func newDisable(o *cli.Options) *cobra.Command {
	return newSwitch(o, true, &cobra.Command{
		Use:   "disable CLIENT",
		Short: "Suspend the API keys of a client",
		Long: "Suspend the API keys of a client and all of its users until you enable them again. New requests that use these keys are\n" +
			"rejected with status 401 and the code disabled_api_key. Requests in progress finish normally.",
		Example: "  kubectl gangway key disable batch\n  kubectl gangway key disable research --user=alice\n  kubectl gangway key disable research --key=9f3a",
	})
}

func newEnable(o *cli.Options) *cobra.Command {
	return newSwitch(o, false, &cobra.Command{
		Use:     "enable CLIENT",
		Short:   "Enable the disabled API keys of a client",
		Long:    "Enable the disabled API keys of a client and all of its users. A key that has expired remains expired.",
		Example: "  kubectl gangway key enable batch\n  kubectl gangway key enable research --user=alice",
	})
}

// newSwitch completes the command that disables keys, or the command that enables them.
func newSwitch(o *cli.Options, disables bool, cmd *cobra.Command) *cobra.Command {
	s, which := &secrets{Options: o}, keyFilter{}
	cmd.Args, cmd.ValidArgsFunction = cli.Arguments(1, "CLIENT"), s.completeClients
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return s.setDisabled(cmd.Context(), args[0], which, disables)
	}
	s.addFlag(cmd)
	cmd.Flags().Var(&which.user, "user", "Select only the keys of this user.")
	cmd.Flags().Var(&which.ends, "key", "Select only the key that ends with these characters, as shown by key list.")
	return cmd
}

func (s *secrets) setDisabled(ctx context.Context, client string, which keyFilter, disables bool) error {
	var chosen []*line
	var changed int
	var notes []string
	var edited *entry
	name, err := s.edit(ctx, client, func(e *entry) (err error) {
		if chosen, err = e.choose(which); err != nil {
			return err
		}
		edited = e
		changed, notes = e.setDisabled(chosen, disables)
		return nil
	})
	if err != nil {
		return err
	}
	if similar := similarUsers(string(which.user), edited.users()); which.user != "" && len(similar) > 0 {
		notes = append(notes, noteOnSimilar(similar))
	}
	verb := "Enabled"
	if disables {
		verb, notes = "Disabled", append(notes, s.remainingAccess(ctx, edited, chosen)...)
	}
	fmt.Fprintf(s.Out, "%s %s of %s in the Secret %s.\n", verb, words.Count(changed, "key"), holder(client, string(which.user)), name)
	for _, note := range notes {
		fmt.Fprintln(s.ErrOut, note)
	}
	return nil
}

// setDisabled disables or enables the keys in the given lines. It returns how many lines have changed, and notes on the
// others.
func (e *entry) setDisabled(lines []*line, disables bool) (changed int, notes []string) {
	ofOthers := sets.New[string]()
	for client, data := range e.data {
		if client != e.client {
			maps.Copy(ofOthers, hashesOf(readLines(data)))
		}
	}
	var unchanged, invalid int
	for _, l := range lines {
		switch {
		// A key that two clients have is rejected already.
		case l.problem != nil || disables && ofOthers.Has(l.Hash):
			invalid++
		case l.Disabled == disables:
			unchanged++
		default:
			l.setDisabled(disables)
			changed++
		}
	}
	if unchanged > 0 {
		state := "enabled"
		if disables {
			state = "disabled"
		}
		notes = append(notes, fmt.Sprintf("note: %s %s already %s", words.Count(unchanged, "key"), words.Plural(unchanged, "was", "were"), state))
	}
	if invalid > 0 {
		notes = append(notes, fmt.Sprintf("note: skipped %s, which Gateways reject until you correct the Secret; for details, run kubectl gangway key list",
			words.Count(invalid, "invalid key")))
	}
	return changed, notes
}

// remainingAccess returns notes on the credentials that can still admit the owners of the keys that were just disabled.
// It searches all Secrets that the namespace's policies use.
func (s *secrets) remainingAccess(ctx context.Context, e *entry, disabled []*line) (notes []string) {
	data := maps.Clone(e.data)
	data[e.client] = e.encode()
	rows := rowsOf(e.secret, data, s.Clock.Now())
	for _, name := range sets.List(s.referenced) {
		fullName := s.namespace + "/" + name
		if fullName == e.secret {
			continue
		}
		if other, err := s.read(ctx, name); err != nil {
			notes = append(notes, fmt.Sprintf("note: the Secret %s cannot be read, so check whether it has keys for the same people", fullName))
		} else {
			rows = append(rows, rowsOf(fullName, other.Data, s.Clock.Now())...)
		}
	}
	hashes := hashesOf(disabled)
	personal := slices.DeleteFunc(slices.Clone(disabled), func(l *line) bool { return l.User == "" })
	for _, r := range rows {
		var where string
		if r.Secret != e.secret {
			where = " in the Secret " + r.Secret
		}
		switch {
		case r.Status != statusValid:
		case hashes.Has(r.key.Hash):
			notes = append(notes, fmt.Sprintf("note: the same key is still valid for %s%s, so disable it there too", r.Client, where))
		case r.ForUsers && len(personal) > 0:
			notes = append(notes, fmt.Sprintf("note: the --for-users key of %s%s still admits every user of that application, so block the user there too", r.Client, where))
		case slices.ContainsFunc(personal, func(l *line) bool { return spending.SameUser(l.User, r.User) }):
			notes = append(notes, fmt.Sprintf("note: %s still has the valid key %s%s", holder(r.Client, r.User), ellipsis+r.Ends, where))
		}
	}
	if s.referenced == nil {
		notes = append(notes, "note: the TokenPolicies cannot be listed, so check whether one of them still admits the same people through SSO")
	}
	for _, p := range s.policies {
		mapsToClient := slices.ContainsFunc(p.Spec.Clients, func(c gangwayv1alpha1.TokenPolicyClient) bool { return c.Name == e.client && c.ClaimValues != nil })
		if len(p.Spec.JWT) > 0 && (len(personal) > 0 || mapsToClient) {
			notes = append(notes, fmt.Sprintf("note: the TokenPolicy %s still accepts SSO tokens, so suspend the same people at the identity provider too", p.Name))
		}
	}
	return slices.Compact(notes)
}

// disableRepeats disables the lines that repeat a disabled key. Gateways reject the key if any of its lines is
// disabled, so removing only that line would enable the key.
func disableRepeats(lines []*line) {
	disabled := hashesOf(slices.DeleteFunc(slices.Clone(lines), func(l *line) bool { return !l.Disabled }))
	for _, l := range lines {
		if disabled.Has(l.Hash) {
			l.setDisabled(true)
		}
	}
}

// areDisabled reports whether the successor of the old keys must be disabled. Expired keys count only if there are no
// others. It returns an error if the keys differ, because the new key would either lift a suspension or lock its owner
// out.
func (e *entry) areDisabled(old []*line, now time.Time) (bool, error) {
	isDisabled := func(l *line) bool { return l.Disabled }
	current := slices.DeleteFunc(slices.Clone(old), func(l *line) bool { return l.hasExpired(now) })
	if len(current) == 0 {
		return slices.ContainsFunc(old, isDisabled), nil
	}
	hasDisabled := slices.ContainsFunc(current, isDisabled)
	if hasDisabled && len(slices.DeleteFunc(current, isDisabled)) > 0 {
		return false, fmt.Errorf("only some of these keys of %s are disabled, so one key cannot replace them all: "+
			"add --key with a value from kubectl gangway key list", e.client)
	}
	return hasDisabled, nil
}
