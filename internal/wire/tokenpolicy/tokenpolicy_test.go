package tokenpolicy

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

func TestKeysAsPeopleSaveThem(t *testing.T) {
	want := Keys{Hash("a"): "alice", Hash("b"): "alice"}
	for _, file := range []string{
		"a\nb", "a\nb\n", "\uFEFFa\r\nb\r\n", "a\rb", " a \n\n\tb\na", "#c\na\n# until May\nb", "\xff\xfea\x00\r\x00\n\x00b\x00", "\xfe\xff\x00a\x00\n\x00b",
	} {
		if got, problems := ReadKeys(map[string][]byte{"alice": []byte(file)}); !maps.Equal(got, want) || problems != nil {
			t.Errorf("%q: got %v, %q", file, got, problems)
		}
	}
}

func TestMistakesLockOutOnlyTheirClients(t *testing.T) {
	got, problems := ReadKeys(map[string][]byte{
		"alice": []byte("sk-a"), "bob": []byte("\n"), "carol": []byte("Bearer sk-c"), "dave": []byte("sk-d"), "erin": []byte("sk-d"),
	})
	if !maps.Equal(got, Keys{Hash("sk-a"): "alice"}) || len(problems) != 3 || strings.Contains(strings.Join(problems, ""), "sk-") {
		t.Errorf("got %v, %q", got, problems)
	}
}

func TestTheExpiryOfAKeyReachesTheDataPlane(t *testing.T) {
	at := time.Date(2027, 3, 29, 10, 0, 0, 0, time.UTC)
	expiring := Key{Hash: Hash("b"), Ends: "9f3a", Created: at.AddDate(0, -3, 0), Expires: at}
	if read, err := ParseKey(expiring.Line()); read != expiring || err != nil {
		t.Errorf("%s is read as %+v, %v", expiring.Line(), read, err)
	}
	// Of two lines for one key, the earlier expiry counts.
	keys, problems := ReadKeys(map[string][]byte{"alice": []byte("sha256 " + strings.ToUpper(Hash("a")) + "\nb\n" + expiring.Line() + "\nb")})
	if client, isKnown := keys[Hash("b")]; keys[Hash("a")] != "alice" || client != "" || !isKnown || problems != nil {
		t.Errorf("got %v, %q", keys, problems)
	}
	details, err := keys.TakeDetails()
	expiring.Created = time.Time{}
	if !maps.Equal(keys, Keys{Hash("a"): "alice", Hash("b"): "alice"}) || !maps.Equal(details, map[string]Key{Hash("b"): expiring}) || err != nil {
		t.Errorf("got %v, %v, %v", keys, details, err)
	}
}

func TestNoPlainKeyIsTakenForAHash(t *testing.T) {
	for _, key := range []string{"sha256", Hash("a"), "sha256:" + Hash("a"), "sha256=" + Hash("a") + ",expires=2020-01-01T00:00:00Z"} {
		got, problems := ReadKeys(map[string][]byte{"alice": []byte(key)})
		details, err := got.TakeDetails()
		if !maps.Equal(got, Keys{Hash(key): "alice"}) || !details[Hash(key)].Expires.IsZero() || problems != nil || err != nil {
			t.Errorf("%q: got %v, %v, %q, %v", key, got, details, problems, err)
		}
	}
}

func TestAMistakeInAHashedKeyGivesNoKey(t *testing.T) {
	long := strings.Repeat("a", spending.MaxUserName+1)
	for rest, want := range map[string]error{
		"0":                             errHash,
		" expires=2027-03-29":           errTime,
		" expires=":                     errTime,
		" expires=0001-01-01T00:00:00Z": errTime,
		" expire=2027-03-29T10:00:00Z":  errAttribute,
		" user=":                        errUser,
		" user=100%":                    errUser,
		" user=%ff":                     errUser,
		` user="bob"`:                   errUser,
		" user=Bob Smith":               errAttribute,
		" user=a user=b":                errAttribute,
		" for-users=false":              errAttribute,
		" user=bob for-users":           errTwoUsers,
		" user=(others)":                spending.CheckUserName(spending.OtherUsers),
		" user=" + long:                 spending.CheckUserName(long),
		" ends=a ends=b":                errAttribute,
		" expires 2027-03-29T10:00:00Z": errTime,
	} {
		got, problems := ReadKeys(map[string][]byte{"alice": []byte("sha256 " + Hash("a") + rest)})
		if len(got) > 0 || len(problems) != 1 || !strings.HasSuffix(problems[0], want.Error()) {
			t.Errorf("%q: got %v, %q", rest, got, problems)
		}
	}
}

func TestTheUserOfAKeyReachesTheDataPlane(t *testing.T) {
	all := []Key{{ForUsers: true}, {Ends: "9f3a"}}
	for _, name := range []string{"alice+ai@example.com", "a until b", "a for-users", "=1+1", "a\r\nb", " ", "100%", `"J\u00fcrgen"`, "王\u00a0芳", strings.Repeat("ü", 128)} {
		all = append(all, Key{User: name})
	}
	for _, key := range all {
		key.Hash = Hash("a")
		sent, problems := ReadKeys(map[string][]byte{"research": []byte(key.Line())})
		secret, _ := json.Marshal(sent)
		if sent[key.Hash] != "research" || strings.Contains(string(secret), until) || problems != nil {
			t.Errorf("%s is sent as %s, %q", key.Line(), secret, problems)
		}
		keys, _ := ParseKeys(secret)
		details, err := keys.TakeDetails()
		if details[key.Hash] != key || !maps.Equal(keys, Keys{key.Hash: "research"}) || err != nil {
			t.Errorf("%s arrives as %v, %+v, %v", key.Line(), keys, details, err)
		}
	}
}

func TestAKeyOfTwoUsersIsRefused(t *testing.T) {
	line := "sha256 " + Hash("a")
	for _, other := range []string{"a", line + " user=bob", line + " for-users"} {
		got, problems := ReadKeys(map[string][]byte{"research": []byte(line + " user=alice\nb\n" + other)})
		if !maps.Equal(got, Keys{Hash("b"): "research"}) || len(problems) != 1 || strings.Contains(problems[0], "alice") {
			t.Errorf("%s: got %v, %q", other, got, problems)
		}
	}
}

func TestAPrivatePolicyFromAControlPlaneOf090IsReadable(t *testing.T) {
	var config Config
	if err := json.Unmarshal([]byte(`{"allowedClients":["alice"],"APIKEYS":"private"}`), &config); err != nil || config.APIKeys {
		t.Errorf("the policy is read as %+v: %v", config, err)
	}
	if keys, err := ParseKeys([]byte(`{"private":true,"0a":"alice"}`)); err != nil || !maps.Equal(keys, Keys{"0a": "alice"}) {
		t.Errorf("its keys are read as %v: %v", keys, err)
	}
}
