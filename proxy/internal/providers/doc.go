// Package providers groups the packages that call the hosted provider behind an AIService.
//
//   - providerclient sends the request. Start reading there.
//   - parameters adapts a request that was written for another model.
//   - anthropic translates between OpenAI's API and Anthropic's.
package providers
