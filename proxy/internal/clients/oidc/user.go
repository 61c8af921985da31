package oidc

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// maxName is the maximum length of a subject that OpenID Connect allows. It also applies to the claim value that names
// an unlisted client, and so bounds the size of a tokenCache entry.
const maxName = 255

// ErrUserName means that a token is valid, but the value of its UserClaim cannot be used as a user name.
var ErrUserName = errors.New("the user's name in the token")

var (
	errLongName        = fmt.Errorf("the token's subject or client is longer than %d bytes", maxName)
	errUnverifiedEmail = errors.New("the issuer has not verified the email address in the token (email_verified)")
)

// User is the sender of a verified token.
type User struct {
	// Client is the name of one of the policy's clients. A client that the policy does not list is named ISSUER#VALUE,
	// which cannot collide with the name of an entry in a Secret.
	Client string
	// ID is ISSUER#SUBJECT, because a subject is unique only for its issuer.
	ID string
	// Name is ISSUER#VALUE, where VALUE comes from the UserClaim. It is empty if the token does not name a user. VALUE
	// is in canonical form unless it is the subject.
	Name string
}

// GroupOf returns the issuer's URL for an unlisted client (one that is named after a claim in its token), and the
// unchanged name for any other client.
func GroupOf(client string) string {
	if end := strings.IndexAny(client, "#?"); end >= 0 {
		return client[:end]
	}
	return client
}

// userOf returns the client and the user of a token whose signature is valid. If the error is ErrUserName, the result
// lacks only the user's name.
func (i *issuer) userOf(t *Token) (User, error) {
	claims, err := t.claims()
	if err != nil {
		return User{}, errMalformed
	}
	if isUnverified(claims, i.ClientClaim) {
		return User{}, errUnverifiedEmail
	}
	subject := t.registered.Subject
	if len(subject) > maxName {
		return User{}, errLongName
	}
	client, err := i.clientOf(claims, subject)
	if err != nil {
		return User{}, err
	}
	name, err := i.nameOf(claims, subject)
	return User{Client: client, ID: i.qualified(subject), Name: name}, err
}

// qualified prefixes a claim value with the issuer's URL, so that no other issuer can produce the same name.
func (i *issuer) qualified(value string) string { return i.URL + "#" + value }

// bySubject returns the name for the holder of a token that lacks the configured claim. An issuer's URL has no query,
// so the name cannot collide with a result of qualified.
func (i *issuer) bySubject(subject string) string { return i.URL + "?sub=" + subject }

// isUnverified reports whether claim is "email" and the token marks the address as unverified, so the user may have
// made it up. Some issuers send email_verified as a string.
func isUnverified(claims map[string]any, claim string) bool {
	verified := claims["email_verified"]
	return claim == "email" && (verified == false || verified == "false")
}

func (i *issuer) clientOf(claims map[string]any, subject string) (string, error) {
	values := texts(find(claims, i.ClientClaim))
	first := len(i.Clients)
	for _, value := range values {
		if position, isListed := i.firstClient[value]; isListed {
			first = min(first, position)
		}
	}
	switch {
	case first < len(i.Clients):
		return i.Clients[first].Name, nil
	case len(values) == 0 && find(claims, "_claim_names."+i.ClientClaim) != nil:
		// Entra ID omits the claim for a user with more than 200 groups. The user may well be in a listed group, and
		// must not be treated as an unlisted client.
		return "", fmt.Errorf("the issuer omitted the claim %q from the token because it is too long; configure the issuer to list only this application's groups", i.ClientClaim)
	case len(values) == 0 && (!i.AllowUnlisted || subject == ""):
		return "", fmt.Errorf("the token has no claim %q, which identifies its client; configure the issuer to add it", i.ClientClaim)
	case !i.AllowUnlisted:
		return "", fmt.Errorf("the token does not belong to any client of this route: no value of its claim %q is listed in claimValues", i.ClientClaim)
	case len(values) == 0:
		return i.bySubject(subject), nil
	}
	// Use the smallest value, which does not depend on the order in which the issuer lists the values.
	value := slices.Min(values)
	if len(value) > maxName {
		return "", errLongName
	}
	return i.qualified(value), nil
}

// nameOf returns the canonical name of a token's user. It falls back to the subject, so that
// a token without a usable claim still counts against a user's budget.
func (i *issuer) nameOf(claims map[string]any, subject string) (string, error) {
	claim := cmp.Or(i.UserClaim, "sub")
	values := texts(find(claims, claim))
	if !i.NamesUsersBySubject() {
		values = slices.DeleteFunc(values, spending.NamesNobody)
	}
	if len(values) == 0 || isUnverified(claims, claim) {
		if subject == "" {
			return "", nil
		}
		return i.bySubject(subject), nil
	}
	value := slices.Min(values)
	if len(value) > spending.MaxUserName {
		return "", fmt.Errorf("%w has %d bytes in the claim %q, but at most %d are allowed; shorten it, or set another userClaim",
			ErrUserName, len(value), claim, spending.MaxUserName)
	}
	if !i.NamesUsersBySubject() {
		value = spending.CanonicalUser(value)
	}
	return i.qualified(value), nil
}

// find returns a claim by its name, or a nested claim by a dotted path. The names in the path can contain dots
// themselves, as in kubernetes.io.namespace.
func find(claims map[string]any, path string) any {
	if value, exists := claims[path]; exists {
		return value
	}
	for end := strings.LastIndexByte(path, '.'); end > 0; end = strings.LastIndexByte(path[:end], '.') {
		if inner, isObject := claims[path[:end]].(map[string]any); isObject {
			return find(inner, path[end+1:])
		}
	}
	return nil
}

// texts returns the non-empty strings in a claim that is either a string or a list.
func texts(claim any) (all []string) {
	list, isList := claim.([]any)
	if !isList {
		list = []any{claim}
	}
	for _, item := range list {
		if text, _ := item.(string); text != "" {
			all = append(all, text)
		}
	}
	return all
}
