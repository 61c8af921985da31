package stored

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

	"github.com/gangway-serving/gangway/proxy/internal/picking/affinity"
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

// location says where a response is stored. Its hashes are short, because they only select among what a host has.
type location struct {
	backend, server uint32
	// model is set only if the route does not name it, but matches a pattern.
	model string
}

// backendHash identifies a backend under the name of a model, which is empty on a route that does not name one.
func backendHash(model, backend string) uint32 { return shortHash(model + " " + backend) }

func shortHash(text string) uint32 { return uint32(affinity.Hash(text)) }

// Key seals the ids of one Gateway.
type Key struct {
	block cipher.Block
	mac   []byte
}

// NewKey returns a Key that opens the ids of all others with the same seed.
func NewKey(seed []byte) *Key {
	derive := func(purpose string) []byte {
		sum := sha256.Sum256(append([]byte("gangway.dev/response/"+purpose+"/"), seed...))
		return sum[:]
	}
	block, _ := aes.NewCipher(derive("cipher")) // It does not fail with a key of this size.
	return &Key{block, derive("mac")}
}

// isSealed reports whether an id claims to be sealed.
func isSealed(id string) bool { return strings.HasPrefix(id, sealedPrefix) }

// canSeal reports whether an id can be put into a path and into JSON as it is. With vLLM, a client can choose the id.
func canSeal(id string) bool {
	return id != "" && len(id) <= maxID && !strings.ContainsFunc(id, func(c rune) bool { return !isWordCharacter(c) && c != '=' && c != '+' })
}

func isWordCharacter(c rune) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || c == '_' || c == '-'
}

// seal returns what a client gets for the id of a server.
func (k *Key) seal(id string, at location, client string) string {
	content := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, at.backend), at.server)
	if packed, _ := hex.DecodeString(strings.TrimPrefix(id, usualPrefix)); at.model == "" && unpack(packed) == id {
		content = append(append(content, formatHex), packed...)
	} else {
		content = append(append(content, formatText), id+" "+at.model...)
	}
	mac := hmac.New(sha256.New, k.mac)
	mac.Write(binary.AppendUvarint(nil, uint64(len(content))))
	mac.Write(content)
	mac.Write([]byte(client))
	tag := mac.Sum(nil)[:tagSize]
	k.crypt(content, tag)
	return sealedPrefix + new(big.Int).SetBytes(slices.Concat([]byte{1}, tag, content)).Text(base)
}

// open returns the content of an id that was sealed for this client.
func (k *Key) open(sealed, client string) (id string, at location, ok bool) {
	// Sealing again checks the tag, and refuses every other spelling of the number.
	id, at = k.peek(sealed)
	if !canSeal(id) || !hmac.Equal([]byte(k.seal(id, at, client)), []byte(sealed)) {
		return "", location{}, false
	}
	return id, at, true
}

// peek decrypts an id without checking it, which needs its client. The result is as untrusted as a header of the request.
func (k *Key) peek(sealed string) (id string, at location) {
	digits, found := strings.CutPrefix(sealed, sealedPrefix)
	if !found || len(digits) > maxSealed {
		return "", location{}
	}
	number, valid := new(big.Int).SetString(digits, base)
	if !valid || number.BitLen() <= 8*(tagSize+headerSize) {
		return "", location{}
	}
	data := number.Bytes()[1:]
	tag, content := data[:tagSize], data[tagSize:]
	k.crypt(content, tag)
	at = location{backend: binary.BigEndian.Uint32(content), server: binary.BigEndian.Uint32(content[4:])}
	if content[headerSize-1] == formatHex {
		return unpack(content[headerSize:]), at
	}
	id, at.model, _ = strings.Cut(string(content[headerSize:]), " ")
	return id, at
}

func unpack(packed []byte) string { return usualPrefix + hex.EncodeToString(packed) }

// crypt encrypts or decrypts in place.
func (k *Key) crypt(content, tag []byte) {
	var counter [aes.BlockSize]byte
	copy(counter[:], tag)
	cipher.NewCTR(k.block, counter[:]).XORKeyStream(content, content)
}
