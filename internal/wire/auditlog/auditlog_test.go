package auditlog

import (
	"strings"
	"testing"
)

func TestNamesMatchOnlyInTheirNamespace(t *testing.T) {
	names, err := ParseNames("team-a/chat,\r\n sandbox/*  ai//bots\n")
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]bool{
		"team-a/chat": true, "sandbox/anything": true, "ai//bots": true, "team-b/chat": false, "team-a/chat2": false, "team-a/*": false,
	} {
		namespace, name, _ := strings.Cut(text, "/")
		if got := names.Has(namespace, name); got != want {
			t.Errorf("Has(%s) = %t, want %t", text, got, want)
		}
	}
}

func TestInvalidNamesAreQuoted(t *testing.T) {
	for _, item := range []string{"chat", "*", "*/chat", "team-a/", "team-a/ch*", "Team/chat", "a/$(HOME)", "[a/b]"} {
		if _, err := ParseNames("ai/chat, " + item); err == nil || !strings.Contains(err.Error(), `"`+item+`" is neither`) {
			t.Errorf("%s: got %v", item, err)
		}
	}
	if _, err := ParseNames(strings.Repeat("a/b ", maxNamesLength)); err == nil {
		t.Error("a list that is too long for an argument was accepted")
	}
}

func TestParseOnFailure(t *testing.T) {
	for text, want := range map[string]OnFailure{"Drop": Drop, "Reject": Reject, "reject": "", "": ""} {
		if got, err := ParseOnFailure(text); got != want || (err == nil) != (want != "") {
			t.Errorf("%q: got %q, %v", text, got, err)
		}
	}
}
