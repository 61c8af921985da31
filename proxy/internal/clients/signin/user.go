package signin

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// maxName is the length of a subject that OpenID Connect allows. It also holds for the value that names an unlisted client, and
// so bounds the size of an entry in the memory.
const maxName = 255

var (
	errLongName        = fmt.Errorf("the subject or the client of the token has more than %d bytes", maxName)
	errUnverifiedEmail = errors.New("the issuer has not verified the address in the token (email_verified)")
)

// User is the sender of a verified token.
type User struct {
	// Client is the name of a client of the policy. That of an unlisted client is ISSUER#VALUE, which no entry of a Secret can have.
	Client string
	// ID is ISSUER#SUBJECT, because a subject is unique only for its issuer.
	ID string
}

// GroupOf returns the issuer of an unlisted client, and the name of any other.
func GroupOf(client string) string {
	if end := strings.IndexAny(client, "#?"); end >= 0 {
		return client[:end]
	}
	return client
}

// userOf finds the client of a token whose signature is valid.
func (i *issuer) userOf(t *Token) (User, error) {
	claims, err := t.claims()
	if err != nil {
		return User{}, errMalformed
	}
	// Some issuers let their users enter any address. Some write the flag as a string.
	if verified := claims["email_verified"]; i.ClientClaim == "email" && (verified == false || verified == "false") {
		return User{}, errUnverifiedEmail
	}
	subject := t.registered.Subject
	user := User{ID: i.URL + "#" + subject}
	if len(subject) > maxName {
		return User{}, errLongName
	}
	values := texts(find(claims, i.ClientClaim))
	first := len(i.Clients)
	for _, value := range values {
		if position, isListed := i.firstClient[value]; isListed {
			first = min(first, position)
		}
	}
	if first < len(i.Clients) {
		user.Client = i.Clients[first].Name
		return user, nil
	}

	switch {
	case len(values) == 0 && find(claims, "_claim_names."+i.ClientClaim) != nil:
		// Entra ID does this beyond 200 groups. The user may well be listed, and must not get the terms of the others.
		return User{}, fmt.Errorf("the issuer has left the claim %q out of the token, because it is too long; have it list only the groups of this application", i.ClientClaim)
	case len(values) == 0 && (!i.AllowUnlisted || subject == ""):
		return User{}, fmt.Errorf("the token has no claim %q, which says who its client is; have the issuer add it", i.ClientClaim)
	case !i.AllowUnlisted:
		return User{}, fmt.Errorf("the token belongs to no client of this route: no value of its claim %q is listed in claimValues", i.ClientClaim)
	case len(values) == 0:
		// An issuer's URL has no query, so this is the name of no value.
		user.Client = i.URL + "?sub=" + subject
		return user, nil
	}
	// The least value is the same in whatever order the issuer lists them.
	value := slices.Min(values)
	if len(value) > maxName {
		return User{}, errLongName
	}
	user.Client = i.URL + "#" + value
	return user, nil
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
