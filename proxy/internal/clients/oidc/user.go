package oidc

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// maxName is the length of a subject that OpenID Connect allows. It also holds for the value that names an unlisted client, and
// so bounds the size of an entry in the memory.
const maxName = 255

// ErrUserName says that a valid token has a UserClaim that cannot name a user.
var ErrUserName = errors.New("the user's name in the token")

var (
	errLongName        = fmt.Errorf("the token's subject or client is longer than %d bytes", maxName)
	errUnverifiedEmail = errors.New("the issuer has not verified the email address in the token (email_verified)")
)

// User is the sender of a verified token.
type User struct {
	// Client is the name of a client of the policy. That of an unlisted client is ISSUER#VALUE, which no entry of a Secret can have.
	Client string
	// ID is ISSUER#SUBJECT, because a subject is unique only for its issuer.
	ID string
	// Name is ISSUER#VALUE with the value of the UserClaim. It is empty for a token that names nobody. VALUE is canonical unless it
	// is the subject, whereas Spelling has it exactly as in the token.
	Name, Spelling string
}

// GroupOf returns the issuer of an unlisted client, and the name of any other.
func GroupOf(client string) string {
	if end := strings.IndexAny(client, "#?"); end >= 0 {
		return client[:end]
	}
	return client
}

// userOf finds the client and the user of a token whose signature is valid. With ErrUserName, only the name is missing.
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
	name, spelling, err := i.nameOf(claims, subject)
	return User{Client: client, ID: i.qualified(subject), Name: name, Spelling: spelling}, err
}

// qualified returns a value of a claim in a form that no other issuer can produce.
func (i *issuer) qualified(value string) string { return i.URL + "#" + value }

// bySubject names the holder of a token that lacks a claim. An issuer's URL has no query, so no qualified value looks the same.
func (i *issuer) bySubject(subject string) string { return i.URL + "?sub=" + subject }

// isUnverified reports whether a claim is an address that its user may have made up. Some issuers write the flag as a string.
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
		// Entra ID does this beyond 200 groups. The user may well be listed, and must not get the terms of the others.
		return "", fmt.Errorf("the issuer omitted the claim %q from the token because it is too long; configure the issuer to list only this application's groups", i.ClientClaim)
	case len(values) == 0 && (!i.AllowUnlisted || subject == ""):
		return "", fmt.Errorf("the token has no claim %q, which identifies its client; configure the issuer to add it", i.ClientClaim)
	case !i.AllowUnlisted:
		return "", fmt.Errorf("the token does not belong to any client of this route: no value of its claim %q is listed in claimValues", i.ClientClaim)
	case len(values) == 0:
		return i.bySubject(subject), nil
	}
	// The least value is the same in whatever order the issuer lists them.
	value := slices.Min(values)
	if len(value) > maxName {
		return "", errLongName
	}
	return i.qualified(value), nil
}

// nameOf falls back to the subject, so that a token without a usable claim still counts against a user's budget.
func (i *issuer) nameOf(claims map[string]any, subject string) (name, spelling string, _ error) {
	claim := cmp.Or(i.UserClaim, "sub")
	values := texts(find(claims, claim))
	if !i.NamesUsersBySubject() {
		values = slices.DeleteFunc(values, spending.NamesNobody)
	}
	if len(values) == 0 || isUnverified(claims, claim) {
		if subject == "" {
			return "", "", nil
		}
		return i.bySubject(subject), i.bySubject(subject), nil
	}
	value := slices.Min(values)
	if len(value) > spending.MaxUserName {
		return "", "", fmt.Errorf("%w has %d bytes in the claim %q, but at most %d are allowed; shorten it, or set another userClaim",
			ErrUserName, len(value), claim, spending.MaxUserName)
	}
	spelling = i.qualified(value)
	if canonical := spending.CanonicalUser(value); canonical != value && !i.NamesUsersBySubject() {
		return i.qualified(canonical), spelling, nil
	}
	return spelling, spelling, nil
}

// find returns a claim by its name, or by a path with dots. The names on the way can have dots themselves, as in
// kubernetes.io.namespace.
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

// texts returns a string, or those of a list, without empty ones.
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
