package tokenpolicy

import (
	"testing"
	"time"
)

// linesByKey has a line in each form that a key can have.
var linesByKey = map[string]string{
	"plain":    "plain",
	"disabled": "disabled",
	"hashed":   NewKey("hashed").Line(),
	"expiring": Key{Hash: Hash("expiring"), Ends: "ring", Expires: time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC), User: "disabled"}.Line(),
	"page":     Key{Hash: Hash("page"), ForUsers: true}.Line(),
}

func TestADisabledKeyKeepsItsLine(t *testing.T) {
	for key, line := range linesByKey {
		off := SetDisabled(line, true)
		if got := SetDisabled(off, false); got != line {
			t.Errorf("%q is enabled as %q", line, got)
		}
		for _, entry := range []string{off, off + "\n" + line, line + "\n" + off} {
			keys, problems := ReadKeys(map[string][]byte{"alice": []byte(entry)})
			details, err := keys.TakeDetails()
			if hash := Hash(key); err != nil || problems != nil || len(keys) != 1 || keys[hash] != "alice" || !details[hash].Disabled {
				t.Errorf("%q: got %v and %+v, %q, %v", entry, keys, details, problems, err)
			}
		}
	}
}
