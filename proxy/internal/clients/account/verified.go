package account

import "slices"

// Verified returns the request's credentials that the accounts' policies have recognized: the API keys that they
// define, and the last token that they accepted. The request's other credentials are unverified text that the client
// has chosen.
func (c *Credentials) Verified(accounts Accounts) (verified []string) {
	for i, credential := range c.values {
		isKey := slices.ContainsFunc(accounts, func(a Account) bool { return a.Keys[c.hashes[i]] != "" })
		if credential != "" && (isKey || c.IsVerifiedToken(credential)) {
			verified = append(verified, credential)
		}
	}
	return verified
}
