package quarantine

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/body"
)

func request(t *testing.T, l *List, text string) *Request {
	content, err := body.FromBytes([]byte(text), &body.Budget{Each: 1 << 20, Total: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	return new(l.Track(Identity{Client: "alice"}, content))
}

func death(address string) Failure { return Failure{Address: address, Died: true} }

// unexplained is an error of a server that says what died points to when it is asked.
func unexplained(address string, died *bool) Failure {
	return Failure{Address: address, HasDied: func(context.Context) bool { return *died }}
}

func expectRefused(t *testing.T, l *List, text string, want bool) {
	t.Helper()
	if err := request(t, l, text).Check(t.Context()); (err != nil) != want {
		t.Errorf("the check of %q gives %v", text, err)
	}
}

func TestAQuarantineEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := NewList(nil)
		request(t, l, "a").Failed(death("1"))
		expectRefused(t, l, "a", false)
		request(t, l, "a").Failed(death("2"))
		time.Sleep(Duration - time.Second)
		request(t, l, "b").Failed(death("3"))
		expectRefused(t, l, "a", true)
		time.Sleep(2 * time.Second)
		expectRefused(t, l, "a", false)
		request(t, l, "a").Failed(death("4"))
		expectRefused(t, l, "a", false)
	})
}

func TestAServerCountsOnceForEachDeath(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := NewList(nil)
		for range 10 {
			request(t, l, "a").Failed(death("1"))
			time.Sleep(dyingTime / 2)
		}
		expectRefused(t, l, "a", false)
		time.Sleep(dyingTime)
		request(t, l, "a").Failed(death("1"))
		expectRefused(t, l, "a", true)
	})
}

func TestOnlyADeathSoonAfterAnErrorCounts(t *testing.T) {
	for survives, refused := range map[time.Duration]bool{dyingTime / 2: true, dyingTime: false} {
		synctest.Test(t, func(t *testing.T) {
			l, died := NewList(nil), false
			request(t, l, "a").Failed(unexplained("1", &died))
			request(t, l, "a").Failed(unexplained("2", &died))
			time.Sleep(survives)
			expectRefused(t, l, "a", false)
			died = true
			expectRefused(t, l, "a", refused)
		})
	}
}

func TestAFloodOfBadRequestsIsBoundedAndFreesNoOther(t *testing.T) {
	l := NewList(nil)
	request(t, l, "a").Failed(death("1"))
	request(t, l, "a").Failed(death("2"))
	for n := range maxRecords + 100 {
		request(t, l, fmt.Sprint(n)).Failed(unexplained("3", new(false)))
	}
	expectRefused(t, l, "a", true)
	if len(l.records) != maxRecords {
		t.Errorf("there are %d records", len(l.records))
	}
}
