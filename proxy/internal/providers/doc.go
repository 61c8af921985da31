// Package providers has no code. Its folders answer the question: how does one talk to the provider of an AIService?
//
//   - provider sends the request. Begin there.
//   - parameters adapts a request that was written for another model.
//   - anthropic translates between OpenAI's API and Anthropic's.
package providers
