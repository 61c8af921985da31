package tokenpolicy

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// Keys has the name of a client for the Hash of each API key.
//
// A key that expires has two entries: its hash without a client, and "HASH until TIME" with the client. So a data plane of 0.4.0,
// which would accept it for ever, refuses it, and still keeps it from the routes of other teams.
//
// What else data planes learn of a key is in a further entry, in the form of a Key's line. Releases before 0.7.0 take that entry
// for a hash that no key has.
type Keys map[string]string

const until = " until "

// Hash is what data planes get in the place of a key. The time that it takes to look a hash up says nothing about the keys.
func Hash(key string) string {
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:])
}

// Add adds the key of a client.
func (k Keys) Add(client string, key Key) {
	// Ends is cut to its usual length, because it can be written by hand, and goes into each line of the access log.
	details := Key{Hash: key.Hash, Ends: key.Ends[max(0, len(key.Ends)-endsLength):], User: key.User, ForUsers: key.ForUsers}
	if details != (Key{Hash: key.Hash}) {
		k[details.Line()] = client
	}
	if key.Expires.IsZero() {
		k[key.Hash] = client
		return
	}
	k[key.Hash] = ""
	k[key.Hash+until+formatTime(key.Expires)] = client
}

// TakeDetails leaves each key with one entry, which has its client. It returns by hash the Expires, Ends, User and ForUsers of the
// keys that have any of these.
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

// ReadKeys returns the keys in the data of a Secret, and why it has left out others. One mistake must not lock out all
// clients. No problem has the text of a key, or the name of a user.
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
			case !isRepeated || key.ExpiresBefore(earlier.Expires):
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
