package spending

import (
	"encoding/json"
	"fmt"
	"math/big"
	"math/rand/v2"
	"reflect"
	"testing"
	"time"
)

func money(t *testing.T, text string) Money {
	t.Helper()
	m, err := ParseMoney(text)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestMoneyAsText(t *testing.T) {
	for text, want := range map[string]string{"0": "0", "0.20": "0.2", "500": "500", "0100.000001": "100.000001", "0.000000000001": "0.000000000001"} {
		if got, _ := json.Marshal(money(t, text)); string(got) != `"`+want+`"` {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
	for _, text := range []string{"", ".", "1.", ".5", "-1", "+1", "1.-5", "1e3", "1,5", "$1", "0.0000000000001", "9999999999999999999"} {
		if m, err := ParseMoney(text); err == nil {
			t.Errorf("%q is read as %s", text, m)
		}
	}
}

func TestABillEqualsExactArithmetic(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	upTo := func(digits int) int64 {
		return random.Int64N(new(big.Int).Exp(big.NewInt(10), big.NewInt(random.Int64N(int64(digits+1))), nil).Int64())
	}
	var got Money
	want := new(big.Rat)
	for range 2000 {
		amountFor := func(tokens int64) Money {
			text := fmt.Sprintf("%d.%06d", upTo(9), upTo(6))
			price, _ := new(big.Rat).SetString(text)
			want.Add(want, price.Mul(price, big.NewRat(tokens, 1e6)))
			return money(t, text)
		}
		fresh, cached, output := upTo(9), upTo(9), upTo(9)
		cost := Price{Input: amountFor(fresh), CachedInput: amountFor(cached), Output: amountFor(output)}.Cost(fresh+cached, cached, 0, output)
		if back := got.Plus(cost).Minus(cost); back != got {
			t.Fatalf("%s plus and minus %s is %s", got, cost, back)
		}
		got = got.Plus(cost)
	}
	if got != money(t, want.FloatString(decimals)) {
		t.Errorf("got %s, want %s", got, want.FloatString(decimals))
	}
}

func TestAbsurdCountsMakeNoCredit(t *testing.T) {
	price := Price{Input: money(t, "999999999.999999"), CachedInput: money(t, "1")}
	if got := price.Cost(10, 500, 500, 0); got != money(t, "0.00001") {
		t.Errorf("more cached tokens than input cost %s", got)
	}
	var sum Money
	for range 5000 {
		sum = sum.Plus(price.Cost(1<<62, 0, 0, 0))
	}
	if sum.Units != maxNumber {
		t.Errorf("got %s", sum)
	}
}

func TestThePriceOfABackend(t *testing.T) {
	prices := Prices{"chat": {Input: Money{Units: 1}}, "team/chat": {Input: Money{Units: 2}}, "gpt": {Input: Money{Units: 3}}}
	prices["AIService/ai/chat"] = Price{Input: Money{Units: 4}} // The status and the usage have this name.
	for backend, want := range map[string]string{
		"AIService/ai/chat/0": "AIService/ai/chat 4", "AIService/ai/other/0": "AIService/ai/other 0",
		"VLLMService/ai/chat/8000": "ai/chat 1", "Service/ai/chat/80/H2C": "ai/chat 1", "ModelServing/team/chat/8000": "team/chat 2",
		"AIService/ai/gpt/0": "AIService/ai/gpt 3", "AIService/team/chat/0": "AIService/team/chat 2", "Service/chat/other/80": "chat/other 0",
	} {
		price, _ := prices.Of(ModelOf(backend))
		if got := ModelOf(backend) + " " + price.Input.String(); got != want {
			t.Errorf("%s: got %s, want %s", backend, got, want)
		}
	}
}

func TestPeriodsAreInUTC(t *testing.T) {
	at := time.Date(2028, time.March, 1, 0, 30, 0, 0, time.FixedZone("", 3600))
	got := fmt.Sprint(Day.Start(at), Day.End(at), Month.Start(at), Month.End(at))
	const want = "2028-02-29 00:00:00 +0000 UTC 2028-03-01 00:00:00 +0000 UTC 2028-02-01 00:00:00 +0000 UTC 2028-03-01 00:00:00 +0000 UTC"
	if got != want {
		t.Errorf("got %s", got)
	}
}

func TestInvalidPeriods(t *testing.T) {
	for _, q := range []Query{{}, {From: "2026-12", To: "2026-12-31"}, {From: "2026-12-02", To: "2026-12-01"}, {From: "2020-01-01", To: "2026-01-01"}} {
		if q.Validate() == nil {
			t.Errorf("%+v is valid", q)
		}
	}
}

func TestMerge(t *testing.T) {
	one, early := Totals{Requests: 1, Cost: money(t, "0.6")}, time.Unix(1, 0)
	two := Totals{Requests: 2, Cost: money(t, "1.2")}
	got := Merge(
		Report{Rows: []Row{{Client: "b", Totals: one}}, Budgets: []Budget{{Client: "b", Spent: one}}, Since: time.Unix(2, 0)},
		Report{Rows: []Row{{Client: "a", Totals: one}, {Client: "b", Totals: one}}, Budgets: []Budget{{Client: "b", Spent: one}}, Since: early},
	)
	want := Report{Rows: []Row{{Client: "a", Totals: one}, {Client: "b", Totals: two}}, Budgets: []Budget{{Client: "b", Spent: two}}, Since: early}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
