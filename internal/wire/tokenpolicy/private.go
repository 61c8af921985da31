package tokenpolicy

import (
	"bytes"
	"encoding/json"
	"slices"
)

// A proxy Pod receives a changed policy before the routes that refer to its AllowedClientsFilter. In the meantime, a
// release before 0.6.0 would ignore AllowedClients but apply the rest of the edit, such as the removal of the route's
// own keys. All releases block the routes of a policy that they cannot parse, so a private policy contains a JSON field
// with a type that earlier releases do not expect.

// keysBarrier is the start of a private policy's JSON secret. Earlier releases expect every value to be a string, so
// they report an error for the boolean.
const keysBarrier = `{"private":true,`

// CloseForEarlierReleases returns a policy and its secret in a form that only proxy Pods that enforce AllowedClients
// can parse. Earlier releases therefore block the policy's routes.
func CloseForEarlierReleases(c Config, secret []byte) (Config, []byte) {
	if hasKeys := len(secret) > len("{}"); hasKeys {
		// Earlier releases still decode the keys after the barrier, and keep those keys from reaching the models of
		// other teams.
		return c, slices.Concat([]byte(keysBarrier), secret[1:])
	}
	c.Barrier = "private"
	return c, secret
}

// ParseKeys parses the secret of a TokenPolicy's Filter. It skips the prefix that CloseForEarlierReleases adds.
func ParseKeys(secret []byte) (keys Keys, err error) {
	if rest, isPrivate := bytes.CutPrefix(secret, []byte(keysBarrier)); isPrivate {
		secret = slices.Concat([]byte("{"), rest)
	}
	err = json.Unmarshal(secret, &keys)
	return keys, err
}
