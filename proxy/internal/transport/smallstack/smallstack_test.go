package smallstack

import (
	"fmt"
	"strings"
	"testing"
)

func TestBorrowWaitsForTheCall(t *testing.T) {
	called := false
	Borrow(func() { called = true })
	if !called {
		t.Error("Borrow has returned before the call")
	}
}

func TestBorrowPassesAPanicToItsCaller(t *testing.T) {
	defer func() {
		if got := fmt.Sprint(recover()); !strings.HasPrefix(got, "broken\n") || !strings.Contains(got, "stack_test.go") {
			t.Errorf("got the panic %q, want its reason and its origin", got)
		}
	}()
	Borrow(func() { panic("broken") })
}
