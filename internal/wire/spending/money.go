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

	// maxNumber is where sums stop instead of overflowing. Lua, in which a store adds them, is exact up to 2^53.
	maxNumber = 4_000_000_000_000_000
)

// Money is an amount of any currency. Its 12 decimals hold one token at a price with 6 decimals for a million, so nothing is
// ever rounded.
type Money struct {
	// Picos are trillionths, and fewer than one unit.
	Units, Picos int64
}

// ParseMoney reads a decimal number such as 0.20.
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

// String has as many decimals as the amount needs.
func (m Money) String() string {
	return strings.TrimSuffix(strings.TrimRight(fmt.Sprintf("%d.%0*d", m.Units, decimals, m.Picos), "0"), ".")
}

// MarshalText makes it a string in JSON, since most readers round numbers.
func (m Money) MarshalText() ([]byte, error) { return []byte(m.String()), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (m *Money) UnmarshalText(text []byte) (err error) {
	*m, err = ParseMoney(string(text))
	return err
}

// IsZero reports whether the amount is nothing.
func (m Money) IsZero() bool { return m == Money{} }

// Compare returns -1, 0 or 1.
func (m Money) Compare(other Money) int {
	return cmp.Or(cmp.Compare(m.Units, other.Units), cmp.Compare(m.Picos, other.Picos))
}

// Plus returns the sum.
func (m Money) Plus(other Money) Money {
	picos := m.Picos + other.Picos
	return Money{add(m.Units, other.Units+picos/picosPerUnit), picos % picosPerUnit}
}

// Minus returns by how much the amount exceeds another, or zero.
func (m Money) Minus(other Money) Money {
	if m.Compare(other) <= 0 {
		return Money{}
	}
	if m.Picos < other.Picos {
		m = Money{m.Units - 1, m.Picos + picosPerUnit}
	}
	return Money{m.Units - other.Units, m.Picos - other.Picos}
}

// approximate is for metrics, and never for a bill.
func (m Money) approximate() float64 { return float64(m.Units) + float64(m.Picos)/picosPerUnit }

func add(a, b int64) int64 { return min(a+b, maxNumber) }

// Price is what a million tokens cost. Each amount has at most 9 digits before the point and 6 after it.
type Price struct {
	Input       Money `json:"input,omitzero"`
	CachedInput Money `json:"cachedInput,omitzero"`
	// CacheWrite is nil if tokens that are written to a cache cost what other input does.
	CacheWrite *Money `json:"cacheWrite,omitempty"`
	Output     Money  `json:"output,omitzero"`
}

// Cost returns what the tokens of one request cost. cached and written are parts of input, also if a server reports more.
func (p Price) Cost(input, cached, written, output int64) Money {
	cached = min(cached, input)
	written = min(written, input-cached)
	ofCache := costOf(cached, p.CachedInput).Plus(costOf(written, *cmp.Or(p.CacheWrite, &p.Input)))
	return costOf(input-cached-written, p.Input).Plus(ofCache).Plus(costOf(output, p.Output))
}

// DependsOnCache reports whether a prompt has another cost if the server reads it from its cache, or writes it there.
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
