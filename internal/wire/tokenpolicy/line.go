package tokenpolicy

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/gangway-serving/gangway/internal/textfile"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// Key is an API key, as described by one line in a policy's Secret. The line is either the plain key, or
//
//	sha256 HASH ends=9f3a created=2026-12-29T10:00:00Z expires=2027-03-29T10:00:00Z user=alice
//
// where everything after the hash is optional. A plain key cannot contain a space, so the two forms cannot be
// confused. Both forms can be followed by the word "disabled".
type Key struct {
	Hash string
	// Ends contains the last characters of the key, which help people recognize it. It can be empty.
	Ends string
	// Created is zero if the creation time is unknown. Expires is zero if the key never expires.
	Created, Expires time.Time
	// User is the name of the client's user who owns the key, spelled as in the line. It can be empty.
	User string
	// ForUsers is true if the key belongs to an application that identifies the user of each request in a header. Such
	// a key has no User.
	ForUsers bool
	// Disabled is true if the key is suspended.
	Disabled bool
	// IsPlain is true if the line contains the plain key instead of its hash.
	IsPlain bool
}

const (
	hashedForm = "sha256"
	forUsers   = "for-users"
	disabled   = "disabled"
	endsLength = 4
	// minLengthWithEnds is the minimum length of a key for which Ends is recorded, so that Ends does not reveal too
	// much of a short key.
	minLengthWithEnds = 20
)

// These errors are predicates to which the caller adds a subject, such as "a key of the entry". They never quote the
// key.
var (
	errPlain = errors.New("contains a space or a character that is not printable ASCII; write one key on each line, and nothing else; " +
		"kubectl gangway key create can give a key a user or an expiry")
	errHash      = errors.New("has no valid hash; write sha256, a space, and 64 hexadecimal digits")
	errTime      = errors.New("has an invalid time; write it like expires=2027-03-29T10:00:00Z")
	errAttribute = errors.New("has unexpected text after its hash, where only one each of ends=, created=, expires=, user=, for-users and disabled is allowed; remove the rest, and write a space in a name as %20")
	errUser      = errors.New("has an invalid user; write the name in UTF-8 without quotes, with %20 for a space and %25 for %, like user=Alice%20Smith")
	errTwoUsers  = errors.New("has both user= and for-users; keep user= for a person, or for-users for an application that identifies its users")
)

// NewKey returns the Key to store in a Secret for a plain API key: its hash and, if the key is long enough, its last
// characters.
func NewKey(text string) Key {
	key := Key{Hash: Hash(text)}
	if len(text) >= minLengthWithEnds {
		key.Ends = text[len(text)-endsLength:]
	}
	return key
}

// ParseKey parses one line of a Secret's entry, as returned by Lines. The line must not be a comment.
func ParseKey(line string) (Key, error) {
	words := strings.Fields(line)
	if len(words) > 1 && words[0] == hashedForm {
		return parseHashed(words[1], words[2:])
	}
	isDisabled := len(words) == 2 && words[1] == disabled
	if isDisabled {
		line = words[0]
	}
	if strings.ContainsFunc(line, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return Key{}, errPlain
	}
	key := NewKey(line)
	key.IsPlain, key.Disabled = true, isDisabled
	return key, nil
}

// parseHashed parses the hash and the attributes of a key's line. It rejects unknown attributes, because a misspelled
// expiry must not result in a key that never expires.
func parseHashed(hash string, attributes []string) (Key, error) {
	sum, err := hex.DecodeString(hash)
	if err != nil || len(sum) != sha256.Size {
		return Key{}, errHash
	}
	key, seen := Key{Hash: hex.EncodeToString(sum)}, map[string]bool{}
	for _, attribute := range attributes {
		name, value, _ := strings.Cut(attribute, "=")
		switch {
		case seen[name]:
			err = errAttribute
		case name == "ends":
			key.Ends = value
		case name == "created":
			key.Created, err = parseTime(value)
		case name == "expires":
			key.Expires, err = parseTime(value)
		case name == "user":
			key.User, err = parseUser(value)
		case attribute == forUsers:
			key.ForUsers = true
		case attribute == disabled:
			key.Disabled = true
		default:
			err = errAttribute
		}
		if err != nil {
			return Key{}, err
		}
		seen[name] = true
	}
	if key.ForUsers && key.User != "" {
		return Key{}, errTwoUsers
	}
	return key, nil
}

func parseUser(text string) (string, error) {
	name, err := url.PathUnescape(text)
	if err != nil || name == "" || !utf8.ValidString(name) || strings.Contains(text, `"`) {
		return "", errUser
	}
	if err := spending.CheckUserName(name); err != nil {
		return "", fmt.Errorf("has a user whose name %w", err)
	}
	return name, nil
}

func parseTime(text string) (time.Time, error) {
	t, err := time.Parse(time.RFC3339, text)
	// Reject year 1, because the zero time means "never", and years after 9999, because formatTime writes four digits.
	if year := t.UTC().Year(); err != nil || year <= 1 || year > 9999 {
		return time.Time{}, errTime
	}
	return t, nil
}

func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// Line formats the key as a line for a Secret. It uses the hashed form even for a plain key.
func (k Key) Line() string {
	line := hashedForm + " " + k.Hash
	if k.Ends != "" {
		line += " ends=" + k.Ends
	}
	if !k.Created.IsZero() {
		line += " created=" + formatTime(k.Created)
	}
	if !k.Expires.IsZero() {
		line += " expires=" + formatTime(k.Expires)
	}
	if k.User != "" {
		line += " user=" + url.PathEscape(k.User)
	}
	if k.ForUsers {
		line += " " + forUsers
	}
	if k.Disabled {
		line += " " + disabled
	}
	return line
}

// SetDisabled returns a valid line with its key disabled or enabled. Unlike Line, it keeps a plain key, so that
// enabling a key restores the line that was disabled.
func SetDisabled(line string, isDisabled bool) string {
	words := strings.Fields(line)
	// The first word is never the attribute, but it can be a plain key with the same spelling.
	attributes := slices.DeleteFunc(words[1:], func(word string) bool { return word == disabled })
	if isDisabled {
		attributes = append(attributes, disabled)
	}
	return strings.Join(append(words[:1:1], attributes...), " ")
}

// HasSameUser reports whether requests with k and with other, two keys of the same client, are attributed to the same
// user.
func (k Key) HasSameUser(other Key) bool {
	return spending.SameUser(k.User, other.User) && k.ForUsers == other.ForUsers
}

// ExpiresBefore reports whether the key expires before t. A zero t means never, so every key with an expiry expires
// before it.
func (k Key) ExpiresBefore(t time.Time) bool {
	return !k.Expires.IsZero() && (t.IsZero() || k.Expires.Before(t))
}

// Lines splits a Secret's entry into trimmed, non-blank lines.
func Lines(entry []byte) (all []string) {
	for line := range strings.FieldsFuncSeq(string(textfile.Decode(entry)), func(r rune) bool { return r == '\n' || r == '\r' }) {
		trimmed := strings.TrimSpace(line)
		if trimmed != "" {
			all = append(all, trimmed)
		}
	}
	return all
}

// IsComment reports whether a line returned by Lines is a comment. Comments are ignored, so that a key that was
// commented out does not become a different valid key.
func IsComment(line string) bool { return line[0] == '#' }
