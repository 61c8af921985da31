package key

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gitops"
	"github.com/gangway-serving/gangway/internal/words"
)

// secrets finds and edits the Secrets that hold API keys.
type secrets struct {
	*cli.Options
	// chosen is the value of --secret.
	chosen string

	client    client.Client
	namespace string
	// policies holds all TokenPolicies in the namespace.
	policies []gangwayv1alpha1.TokenPolicy
	// referenced holds the names of the Secrets that the policies reference. It is nil if the policies could not be
	// read.
	referenced sets.Set[string]
}

func (s *secrets) addFlag(cmd *cobra.Command) {
	cmd.Flags().StringVar(&s.chosen, "secret", "", "Secret that contains the keys. Default: the Secret that the namespace's TokenPolicies use.")
}

// find connects to the cluster, and returns the names of the Secrets that a command applies to: the value of --secret,
// or else the Secrets that the namespace's TokenPolicies reference. It returns an error if there are none.
func (s *secrets) find(ctx context.Context) (_ []string, err error) {
	s.client, err = s.Client()
	if err != nil {
		return nil, err
	}
	s.namespace, err = s.Namespace()
	if err != nil {
		return nil, err
	}
	s.policies, err = s.listPolicies(ctx, s.namespace)
	if err == nil {
		s.referenced = sets.New(secretsByNamespace(s.policies)[s.namespace]...)
	}
	switch {
	case s.chosen != "":
		return []string{s.chosen}, nil // With --secret, the user does not need permission to read policies.
	case err != nil:
		return nil, err
	case len(s.referenced) > 0:
		return sets.List(s.referenced), nil
	}
	remedy := "specify the Secret, as in --secret=api-keys"
	all, _ := s.listPolicies(ctx, metav1.NamespaceAll) // The result is used only for a hint, so an error does not matter.
	if elsewhere := secretsByNamespace(all); len(elsewhere) > 0 {
		remedy = fmt.Sprintf("add --namespace=%s, or %s", slices.Min(slices.Collect(maps.Keys(elsewhere))), remedy)
	}
	return nil, fmt.Errorf("no TokenPolicy in the namespace %q has apiKeys: %s", s.namespace, remedy)
}

func (s *secrets) listPolicies(ctx context.Context, namespace string) ([]gangwayv1alpha1.TokenPolicy, error) {
	var list gangwayv1alpha1.TokenPolicyList
	if err := s.client.List(ctx, &list, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("list the TokenPolicies: %w", err)
	}
	return list.Items, nil
}

func secretsByNamespace(all []gangwayv1alpha1.TokenPolicy) map[string][]string {
	byNamespace := map[string][]string{}
	for _, p := range all {
		if p.Spec.APIKeys != nil {
			byNamespace[p.Namespace] = append(byNamespace[p.Namespace], p.Spec.APIKeys.Secret)
		}
	}
	return byNamespace
}

// read returns the named Secret. If the Secret does not exist, it returns an empty one without a resourceVersion.
func (s *secrets) read(ctx context.Context, name string) (*corev1.Secret, error) {
	secret := &corev1.Secret{Namespace: s.namespace, Name: name}
	if err := s.client.Get(ctx, client.ObjectKeyFromObject(secret), secret); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read the Secret %q: %w", name, err)
	}
	if secret.Type != "" && secret.Type != corev1.SecretTypeOpaque && !s.referenced.Has(name) {
		return nil, fmt.Errorf("the Secret %q has the type %s, so it cannot hold API keys: specify another with --secret", name, secret.Type)
	}
	return secret, nil
}

// contention is the backoff for retrying conflicting writes. It allows enough attempts for a script that edits one
// Secret from a hundred processes at once.
var contention = wait.Backoff{Steps: 200, Duration: 20 * time.Millisecond, Jitter: 10}

// edit applies change to a client's entry, writes the Secret, and returns the Secret's NAMESPACE/NAME. If another
// writer updates the Secret in the meantime, edit calls change again with the new version.
func (s *secrets) edit(ctx context.Context, clientName string, change func(*entry) error) (string, error) {
	names, err := s.find(ctx)
	if err != nil {
		return "", err
	}
	if len(names) > 1 {
		return "", fmt.Errorf("the TokenPolicies in the namespace %q use several Secrets: set --secret to one of %s", s.namespace, strings.Join(names, ", "))
	}
	fullName := s.namespace + "/" + names[0]
	var secret *corev1.Secret
	hasLostRace := func(err error) bool { return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) }
	err = retry.OnError(contention, hasLostRace, func() (err error) {
		secret, err = s.read(ctx, names[0])
		if err != nil {
			return err
		}
		e := &entry{client: clientName, lines: readLines(secret.Data[clientName]), secret: fullName, data: secret.Data}
		if err := change(e); err != nil {
			return err
		}
		// Write a copy, because printNotes needs the Secret as it was read. A write removes a field manager from the
		// Secret if it changes the only entry that the manager owns.
		return s.write(ctx, secret.DeepCopy(), e)
	})
	if err != nil {
		return "", err
	}
	s.printNotes(secret)
	return fullName, nil
}

func (s *secrets) write(ctx context.Context, secret *corev1.Secret, e *entry) (err error) {
	if secret.Immutable != nil && *secret.Immutable {
		return fmt.Errorf("the Secret %s is immutable: copy it to a mutable Secret, and reference the copy in the policy's apiKeys", e.secret)
	}
	if secret.Data == nil {
		secret.Data = map[string][]byte{}
	}
	secret.Data[e.client] = e.encode()
	if secret.Data[e.client] == nil {
		delete(secret.Data, e.client)
	}
	if secret.ResourceVersion == "" {
		err = s.client.Create(ctx, secret)
	} else {
		err = s.client.Update(ctx, secret)
	}
	if apierrors.HasStatusCause(err, metav1.CauseTypeTooLong) {
		return fmt.Errorf("the Secret %s is full: revoke unused keys, or give some routes a policy with another Secret", e.secret)
	}
	if err != nil {
		return fmt.Errorf("write the Secret %s: %w", e.secret, err)
	}
	return nil
}

// printNotes warns if a change may not have the expected effect, because no policy uses the Secret or because another
// tool can revert the change.
func (s *secrets) printNotes(secret *corev1.Secret) {
	if s.referenced != nil && !s.referenced.Has(secret.Name) {
		fmt.Fprintf(s.ErrOut, "note: no TokenPolicy uses this Secret yet; add apiKeys: {secret: %s} to a policy\n", secret.Name)
	}
	if source := sourceOf(secret); source != "" {
		fmt.Fprintf(s.ErrOut, "note: the Secret comes from %s, which can revert this change; make the change there too\n", source)
	}
}

// sourceOf describes the controller, tool or manifest that also writes a Secret. It returns "" if there is none.
func sourceOf(secret *corev1.Secret) string {
	if owner := metav1.GetControllerOf(secret); owner != nil {
		return fmt.Sprintf("the %s %s", words.Printable(owner.Kind), words.Printable(owner.Name))
	}
	if tool := cmp.Or(gitops.Tool(secret), secret.Labels["app.kubernetes.io/managed-by"]); tool != "" {
		return tool
	}
	if gitops.Applier(secret) != "" {
		return "a manifest"
	}
	return ""
}

func (s *secrets) completeClients(cmd *cobra.Command, args []string, toComplete string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return s.Complete(cmd, func(ctx context.Context, _ client.Client, _ string) (clients []string, _ error) {
		rows, err := s.rows(ctx)
		for _, r := range rows {
			if strings.HasPrefix(r.Client, toComplete) {
				clients = append(clients, r.Client)
			}
		}
		return slices.Compact(clients), err
	})
}
