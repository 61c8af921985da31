// Package responseid seals (encrypts and authenticates) the IDs of responses that servers store for the Responses API.
// A sealed ID tells every proxy Pod which server has the response, hides that server from the client, and is valid only
// for the API client that received it.
package responseid

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"math/big"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// A sealed ID is sealedPrefix followed by a base-62 number that consists of these bytes:
//
//	1 | tag (8) | encrypted: backend (4), server (4), format (1), the server's own ID
//
// The tag authenticates the content and the API client, and is also the cipher's initial counter (SIV, RFC 5297). A
// response therefore always has the same ID, and no space is needed for a nonce. This keeps sealed IDs from vLLM,
// SGLang and OpenAI within the 64 characters that OpenAI allows.
const (
	usualPrefix  = "resp_"
	sealedPrefix = usualPrefix + "gw"
	base         = 62
	tagSize      = 8
	headerSize   = 9

	// formatText and formatHex are the values of the format byte. formatText is followed by the ID, a space and the
	// model name. formatHex is used if there is no model name and the ID consists of usualPrefix and hex digits, which
	// are packed into half the space.
	formatText, formatHex = 0, 1

	// maxID is the maximum length of an ID that can be sealed. maxSealed is the maximum length of a sealed ID without
	// its prefix, and leaves space for a model name.
	maxID, maxSealed = 1 << 10, 8 << 10
)

// Location identifies where a response is stored. Its hashes are short, because they only have to distinguish the
// backends and servers of one host.
type Location struct {
	Backend, Server uint32
	// Model is the model name. It is set only if the route matches names by a pattern.
	Model string
}

// ID is a sealed response ID with its decrypted content. Until Key.IsFor has verified the ID, the content is as
// untrusted as a request header.
type ID struct {
	Sealed string
	// Original is the ID that the server gave the response.
	Original string
	Location
}

// BackendHash returns the hash that identifies a backend and model name in a Location. model is empty on a route that
// does not name a model.
func BackendHash(model, backend string) uint32 { return ShortHash(model + " " + backend) }

// ShortHash returns the 32-bit hash that a Location uses, for example to identify a server by its address.
func ShortHash(text string) uint32 { return uint32(affinity.Hash(text)) }

// Key seals and opens the response IDs of one Gateway.
type Key struct {
	block cipher.Block
	mac   []byte
}

// NewKey derives a Key from seed. Keys with the same seed can open each other's IDs.
func NewKey(seed []byte) *Key {
	derive := func(purpose string) []byte {
		sum := sha256.Sum256(append([]byte("gangway.dev/response/"+purpose+"/"), seed...))
		return sum[:]
	}
	block, _ := aes.NewCipher(derive("cipher")) // NewCipher cannot fail with a 32-byte key.
	return &Key{block, derive("mac")}
}

// KeyOf returns the Key from a routing table, or nil if the control plane has not sent one.
func KeyOf(t *routing.Table) *Key {
	for _, f := range t.Filters {
		if f.Name == knownfilters.StoredResponses {
			return NewKey(f.Secret)
		}
	}
	return nil
}

// IsSealed reports whether id has the prefix of a sealed ID. It does not verify the ID.
func IsSealed(id string) bool { return strings.HasPrefix(id, sealedPrefix) }

// CanSeal reports whether id is short enough, and can be put into a URL path and into JSON without escaping. The check
// is needed because vLLM lets the client choose the ID.
func CanSeal(id string) bool {
	return id != "" && len(id) <= maxID && !strings.ContainsFunc(id, func(c rune) bool { return !IsWordCharacter(c) && c != '=' && c != '+' })
}

// IsWordCharacter reports whether c is an ASCII letter, a digit, '_' or '-'. Such a character would continue an ID that
// appears within a text.
func IsWordCharacter(c rune) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || c == '_' || c == '-'
}

// Seal returns the sealed ID that the client receives in place of the server's own ID.
func (k *Key) Seal(id string, at Location, client string) string {
	content := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, at.Backend), at.Server)
	if packed, _ := hex.DecodeString(strings.TrimPrefix(id, usualPrefix)); at.Model == "" && unpack(packed) == id {
		content = append(append(content, formatHex), packed...)
	} else {
		content = append(append(content, formatText), id+" "+at.Model...)
	}
	mac := hmac.New(sha256.New, k.mac)
	mac.Write(binary.AppendUvarint(nil, uint64(len(content))))
	mac.Write(content)
	mac.Write([]byte(client))
	tag := mac.Sum(nil)[:tagSize]
	k.crypt(content, tag)
	return sealedPrefix + new(big.Int).SetBytes(slices.Concat([]byte{1}, tag, content)).Text(base)
}

// IsFor reports whether id is authentic and was sealed for the given API client.
func (k *Key) IsFor(id *ID, client string) bool {
	// Sealing the content again verifies the tag, and also rejects any other base-62 spelling of the same number.
	return CanSeal(id.Original) && hmac.Equal([]byte(k.Seal(id.Original, id.Location, client)), []byte(id.Sealed))
}

// Decrypt decodes a sealed ID without verifying it. Verification needs the API client, which is known only after the ID
// has selected a route.
func (k *Key) Decrypt(sealed string) *ID {
	id := &ID{Sealed: sealed}
	digits, found := strings.CutPrefix(sealed, sealedPrefix)
	if !found || len(digits) > maxSealed {
		return id
	}
	number, valid := new(big.Int).SetString(digits, base)
	if !valid || number.BitLen() <= 8*(tagSize+headerSize) {
		return id
	}
	data := number.Bytes()[1:]
	tag, content := data[:tagSize], data[tagSize:]
	k.crypt(content, tag)
	id.Location = Location{Backend: binary.BigEndian.Uint32(content), Server: binary.BigEndian.Uint32(content[4:])}
	if content[headerSize-1] == formatHex {
		id.Original = unpack(content[headerSize:])
	} else {
		id.Original, id.Model, _ = strings.Cut(string(content[headerSize:]), " ")
	}
	return id
}

func unpack(packed []byte) string { return usualPrefix + hex.EncodeToString(packed) }

// crypt encrypts or decrypts in place.
func (k *Key) crypt(content, tag []byte) {
	var counter [aes.BlockSize]byte
	copy(counter[:], tag)
	cipher.NewCTR(k.block, counter[:]).XORKeyStream(content, content)
}
