package tokenpolicy

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// Keys maps the Hash of each API key to the name of its client.
//
// A key that expires has two entries: its hash with an empty client, and "HASH until TIME" with the client. A disabled
// key likewise has its hash with an empty client, and "HASH disabled" with the client, but no entry for its expiry. Any
// other details of a key are in an additional entry, whose map key has the format of Key.Line.
type Keys map[string]string

const (
	until          = " until "
	disabledSuffix = " " + disabled
)

// ParseKeys parses the secret of a TokenPolicy's Filter.
func ParseKeys(secret []byte) (keys Keys, err error) {
	// A control plane of 0.9 begins the keys of a private policy with this member.
	if rest, isPrivate := bytes.CutPrefix(secret, []byte(`{"private":true,`)); isPrivate {
		secret = slices.Concat([]byte("{"), rest)
	}
	err = json.Unmarshal(secret, &keys)
	return keys, err
}

// Hash returns the SHA-256 hash that proxy Pods receive instead of an API key. The time that it takes to look up a hash
// reveals nothing about the keys.
func Hash(key string) string {
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:])
}

// Add adds the entries for one of a client's API keys.
func (k Keys) Add(client string, key Key) {
	// Truncate Ends to its usual length, because users can write it by hand, and it appears in every access log line.
	details := Key{Hash: key.Hash, Ends: key.Ends[max(0, len(key.Ends)-endsLength):], User: key.User, ForUsers: key.ForUsers}
	if details != (Key{Hash: key.Hash}) {
		k[details.Line()] = client
	}
	switch {
	case key.Disabled:
		k[key.Hash], k[key.Hash+disabledSuffix] = "", client
	case !key.Expires.IsZero():
		k[key.Hash], k[key.Hash+until+formatTime(key.Expires)] = "", client
	default:
		k[key.Hash] = client
	}
}

// TakeDetails removes the additional entries from k, so that each API key has a single entry that maps its hash to its
// client. It returns the Expires, Ends, User, ForUsers and Disabled of the keys that have any of these details, keyed
// by hash.
func (k Keys) TakeDetails() (map[string]Key, error) {
	details := map[string]Key{}
	for entry, client := range k {
		if !strings.HasPrefix(entry, hashedForm+" ") {
			continue
		}
		key, err := ParseKey(entry)
		if err != nil {
			return nil, fmt.Errorf("a key of %q %w", client, err)
		}
		delete(k, entry)
		details[key.Hash] = key
	}
	for entry, client := range k {
		if hash, isDisabled := strings.CutSuffix(entry, disabledSuffix); isDisabled {
			delete(k, entry)
			key := details[hash]
			key.Hash, key.Disabled = hash, true
			k[hash], details[hash] = client, key
			continue
		}
		hash, text, expires := strings.Cut(entry, until)
		if !expires {
			continue
		}
		at, err := time.Parse(time.RFC3339, text)
		if err != nil {
			return nil, fmt.Errorf("the expiry of a key of %q: %w", client, err)
		}
		delete(k, entry)
		key := details[hash]
		key.Hash, key.Expires = hash, at
		k[hash], details[hash] = client, key
	}
	return details, nil
}

// ReadKeys parses the API keys in a Secret's data. It skips invalid or conflicting keys and describes them in problems,
// because one mistake must not lock out all clients. The problems never contain a key or a user name.
func ReadKeys(data map[string][]byte) (keys Keys, problems []string) {
	type ownedKey struct {
		client string
		Key
	}
	found := map[string]ownedKey{}
	var shared []string
	for _, client := range slices.Sorted(maps.Keys(data)) {
		lines := slices.DeleteFunc(Lines(data[client]), IsComment)
		if len(lines) == 0 {
			problems = append(problems, fmt.Sprintf("the entry %q is empty; give it a key, or remove it", client))
		}
		for _, line := range lines {
			key, err := ParseKey(line)
			switch earlier, isRepeated := found[key.Hash]; {
			case err != nil:
				problems = append(problems, fmt.Sprintf("a key of the entry %q %v", client, err))
			case isRepeated && earlier.client != client:
				problems = append(problems, fmt.Sprintf("the entries %q and %q have the same key; give each client its own", earlier.client, client))
				shared = append(shared, key.Hash)
			case isRepeated && !key.HasSameUser(earlier.Key):
				problems = append(problems, fmt.Sprintf("the entry %q has the same key on two lines with different users; give each user their own", client))
				shared = append(shared, key.Hash)
			case !isRepeated || key.Disabled || !earlier.Disabled && key.ExpiresBefore(earlier.Expires):
				found[key.Hash] = ownedKey{client, key}
			}
		}
	}
	for _, hash := range shared {
		delete(found, hash)
	}
	keys = Keys{}
	for _, o := range found {
		keys.Add(o.client, o.Key)
	}
	return keys, problems
}
