package spending

import (
	"cmp"
	"fmt"
	"math/bits"
	"strconv"
	"strings"
)

const (
	decimals     = 12
	picosPerUnit = 1_000_000_000_000
	million      = 1_000_000

	// maxNumber is the value at which sums saturate instead of overflowing. Valkey adds them in Lua, whose numbers are
	// exact up to 2^53.
	maxNumber = 4_000_000_000_000_000
)

// Money is an exact amount in an unspecified currency. It has 12 decimal places, which can represent the cost of one
// token when the price per million tokens has 6 decimal places, so costs are never rounded.
type Money struct {
	// Units is the whole part of the amount, and Picos is the fractional part in trillionths.
	Units, Picos int64
}

// ParseMoney parses a decimal number such as 0.20.
func ParseMoney(text string) (Money, error) {
	whole, fraction, hasPoint := strings.Cut(text, ".")
	units, unitsErr := strconv.ParseUint(whole, 10, 64)
	picos, picosErr := strconv.ParseUint(fraction+strings.Repeat("0", max(0, decimals-len(fraction))), 10, 64)
	hasValidFraction := picosErr == nil && len(fraction) <= decimals && hasPoint == (fraction != "")
	if unitsErr != nil || units > maxNumber || !hasValidFraction {
		return Money{}, fmt.Errorf("%.40q is not an amount of money; write a decimal number such as 0.20", text)
	}
	return Money{int64(units), int64(picos)}, nil
}

// String formats the amount as a decimal number without trailing zeros in the fraction.
func (m Money) String() string {
	return strings.TrimSuffix(strings.TrimRight(fmt.Sprintf("%d.%0*d", m.Units, decimals, m.Picos), "0"), ".")
}

// MarshalText makes the amount a string in JSON, because most JSON parsers would round a number.
func (m Money) MarshalText() ([]byte, error) { return []byte(m.String()), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (m *Money) UnmarshalText(text []byte) (err error) {
	*m, err = ParseMoney(string(text))
	return err
}

// IsZero reports whether the amount is zero.
func (m Money) IsZero() bool { return m == Money{} }

// Compare returns -1 if m is less than other, 0 if they are equal, and 1 if m is greater.
func (m Money) Compare(other Money) int {
	return cmp.Or(cmp.Compare(m.Units, other.Units), cmp.Compare(m.Picos, other.Picos))
}

// Plus returns the sum of m and other. The whole part saturates instead of overflowing.
func (m Money) Plus(other Money) Money {
	picos := m.Picos + other.Picos
	return Money{add(m.Units, other.Units+picos/picosPerUnit), picos % picosPerUnit}
}

// Minus returns m minus other, or zero if other is greater.
func (m Money) Minus(other Money) Money {
	if m.Compare(other) <= 0 {
		return Money{}
	}
	if m.Picos < other.Picos {
		m = Money{m.Units - 1, m.Picos + picosPerUnit}
	}
	return Money{m.Units - other.Units, m.Picos - other.Picos}
}

// approximate returns the amount as a float64. Use it for metrics, and never for billing.
func (m Money) approximate() float64 { return float64(m.Units) + float64(m.Picos)/picosPerUnit }

func add(a, b int64) int64 { return min(a+b, maxNumber) }

// Price is the cost of one million tokens of each type. Each amount has at most 9 digits before the decimal point and 6
// after it.
type Price struct {
	Input       Money `json:"input,omitzero"`
	CachedInput Money `json:"cachedInput,omitzero"`
	// CacheWrite is the price of input tokens that are written to a cache. It is nil if they cost the same as other
	// input tokens.
	CacheWrite *Money `json:"cacheWrite,omitempty"`
	Output     Money  `json:"output,omitzero"`
}

// Cost returns the cost of one request's tokens. cached and written are subsets of input, and are capped if a server
// reports more.
func (p Price) Cost(input, cached, written, output int64) Money {
	cached = min(cached, input)
	written = min(written, input-cached)
	ofCache := costOf(cached, p.CachedInput).Plus(costOf(written, *cmp.Or(p.CacheWrite, &p.Input)))
	return costOf(input-cached-written, p.Input).Plus(ofCache).Plus(costOf(output, p.Output))
}

// DependsOnCache reports whether a prompt's cost can change if the server reads the prompt from its cache or writes it
// to the cache.
func (p Price) DependsOnCache() bool { return p.CachedInput != p.Input || p.CacheWrite != nil }

func costOf(tokens int64, ofMillion Money) Money {
	picosPerToken := ofMillion.Units*million + ofMillion.Picos/million
	high, low := bits.Mul64(uint64(picosPerToken), uint64(tokens))
	if high >= picosPerUnit {
		return Money{Units: maxNumber}
	}
	units, picos := bits.Div64(high, low, picosPerUnit)
	return Money{int64(min(units, maxNumber)), int64(picos)}
}
