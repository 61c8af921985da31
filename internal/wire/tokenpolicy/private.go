package tokenpolicy

import (
	"bytes"
	"encoding/json"
	"slices"
)

// A proxy Pod receives a changed policy before it receives the routes that refer to the policy's AllowedClientsFilter.
// In the meantime, a release before 0.6.0 would ignore AllowedClients but apply the rest of the edit, such as the
// removal of the route's own keys. To prevent that, a private policy contains a JSON field with a type that those
// releases do not expect. They then cannot parse the policy, and all releases block the routes of such a policy.

// keysBarrier is the start of a private policy's JSON secret. It makes earlier releases report an error for the secret,
// because it contains a boolean and they expect every value to be a string.
const keysBarrier = `{"private":true,`

// CloseForEarlierReleases returns a policy and its secret in a form that only proxy Pods that enforce AllowedClients
// can parse. Earlier releases therefore block the policy's routes.
func CloseForEarlierReleases(c Config, secret []byte) (Config, []byte) {
	if hasKeys := len(secret) > len("{}"); hasKeys {
		// Earlier releases still decode the API keys that follow keysBarrier, so they still remove those keys from
		// requests to the models of other teams.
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
