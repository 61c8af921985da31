// Package responseid seals the ids of stored responses. A sealed id tells each data plane which server has the response, hides
// that server from the client, and is valid only for the API client that got the id.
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

// A sealed id is the prefix and, in base 62, a number with these bytes:
//
//	1 | tag (8) | encrypted: backend (4), server (4), format (1), the server's own id
//
// The tag authenticates the content and the API client, and is also the initial counter of the cipher (SIV, RFC 5297). So
// a response always has the same id, and no room goes to a nonce: the ids of vLLM, SGLang and OpenAI stay within the 64
// characters that OpenAI allows.
const (
	usualPrefix  = "resp_"
	sealedPrefix = usualPrefix + "gw"
	base         = 62
	tagSize      = 8
	headerSize   = 9

	// formatText is followed by the id, a space and the name of the model. formatHex is for an id of usualPrefix and hex
	// digits, which take half the room.
	formatText, formatHex = 0, 1

	// maxID is the length of the longest id that is sealed, and maxSealed leaves room for the name of a model.
	maxID, maxSealed = 1 << 10, 8 << 10
)

// Location says where a response is stored. Its hashes are short, because they only select among what a host has.
type Location struct {
	Backend, Server uint32
	// Model is set only if the route matches a pattern of names.
	Model string
}

// ID is a sealed id and its content. Until Key.IsFor has checked the ID, the content is as untrusted as a header of the request.
type ID struct {
	Sealed string
	// Original is the server's own id.
	Original string
	Location
}

// BackendHash identifies a backend under the name of a model, which is empty on a route that does not name one.
func BackendHash(model, backend string) uint32 { return ShortHash(model + " " + backend) }

// ShortHash identifies a server by its address.
func ShortHash(text string) uint32 { return uint32(affinity.Hash(text)) }

// Key seals the ids of one Gateway.
type Key struct {
	block cipher.Block
	mac   []byte
}

// NewKey returns a Key that opens the ids of every Key with the same seed.
func NewKey(seed []byte) *Key {
	derive := func(purpose string) []byte {
		sum := sha256.Sum256(append([]byte("gangway.dev/response/"+purpose+"/"), seed...))
		return sum[:]
	}
	block, _ := aes.NewCipher(derive("cipher")) // It does not fail with a key of this size.
	return &Key{block, derive("mac")}
}

// KeyOf returns the key of a configuration, or nil under a control plane that sends none.
func KeyOf(t *routing.Table) *Key {
	for _, f := range t.Filters {
		if f.Name == knownfilters.StoredResponses {
			return NewKey(f.Secret)
		}
	}
	return nil
}

// IsSealed reports whether an id claims to be sealed.
func IsSealed(id string) bool { return strings.HasPrefix(id, sealedPrefix) }

// CanSeal reports whether an id can be put into a path and into JSON as it is. With vLLM, a client can choose the id.
func CanSeal(id string) bool {
	return id != "" && len(id) <= maxID && !strings.ContainsFunc(id, func(c rune) bool { return !IsWordCharacter(c) && c != '=' && c != '+' })
}

// IsWordCharacter reports whether a character would continue an id within a text.
func IsWordCharacter(c rune) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || c == '_' || c == '-'
}

// Seal returns what a client gets for the id of a server.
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

// IsFor reports whether an id was sealed for this client.
func (k *Key) IsFor(id *ID, client string) bool {
	// Sealing again checks the tag, and refuses every other spelling of the number.
	return CanSeal(id.Original) && hmac.Equal([]byte(k.Seal(id.Original, id.Location, client)), []byte(id.Sealed))
}

// Decrypt does not check the id: the check needs the API client, which is known only after the id has selected a route.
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
