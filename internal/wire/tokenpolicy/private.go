package tokenpolicy

import (
	"bytes"
	"encoding/json"
	"slices"
)

// A data plane gets a changed policy before the routes that name its AllowedClientsFilter. In between, a release before 0.6.0
// would apply the rest of the edit, such as the removal of the route's own keys, and overlook the AllowedClients. All releases
// close the routes of a policy that they cannot read, so a private policy has a member of a type that they do not expect.

// keysBarrier begins the secret of a private policy. Earlier releases expect a string for each member.
const keysBarrier = `{"private":true,`

// CloseForEarlierReleases returns a policy and its secret in a form that only data planes which enforce AllowedClients can read.
func CloseForEarlierReleases(c Config, secret []byte) (Config, []byte) {
	if hasKeys := len(secret) > len("{}"); hasKeys {
		// Earlier releases still learn the keys that follow, and keep them from the models of other teams.
		return c, slices.Concat([]byte(keysBarrier), secret[1:])
	}
	c.Barrier = "private"
	return c, secret
}

// ParseKeys reads the secret of a Filter.
func ParseKeys(secret []byte) (keys Keys, err error) {
	if rest, isPrivate := bytes.CutPrefix(secret, []byte(keysBarrier)); isPrivate {
		secret = slices.Concat([]byte("{"), rest)
	}
	err = json.Unmarshal(secret, &keys)
	return keys, err
}
