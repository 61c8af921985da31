package prompts

// An Engine has this cache, and needs these times for a token.
const (
	CacheBlocks         = 1000
	PrefillMilliseconds = 0.1
	DecodeMilliseconds  = 25
)

// Engine computes one prompt at a time, in the order of arrival, and generates any number of answers at once.
// It has no clock: all times are milliseconds of the caller's clock.
type Engine struct {
	cache *Cache
	// free is when the last prompt will be done.
	free float64
}

// NewEngine returns an idle Engine with an empty cache.
func NewEngine() *Engine { return NewEngineWith(NewCache(CacheBlocks)) }

// NewEngineWith returns an idle Engine with another cache than the usual one.
func NewEngineWith(cache *Cache) *Engine { return &Engine{cache: cache} }

// Answer says when an Engine sends the first and the last token for a call, and how many blocks it found in its cache.
type Answer struct {
	FirstToken, End float64
	Hits            int
}

// Accept gives the engine a call that arrives now.
func (e *Engine) Accept(c Call, now float64) Answer {
	hits := e.cache.Use(c.Blocks)
	e.free = max(e.free, now) + float64((len(c.Blocks)-hits)*BlockTokens)*PrefillMilliseconds
	return Answer{FirstToken: e.free, End: e.free + float64(c.Output)*DecodeMilliseconds, Hits: hits}
}
