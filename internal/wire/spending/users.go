package spending

import "fmt"

const (
	// MaxUserName is the most bytes that a key, a header or a claim can have as the name of a user.
	MaxUserName = 256
	// MaxUsers is how many users of one client are counted by their names in a month.
	MaxUsers = 10_000
	// OtherUsers stands for all further users of a client, who share one row and one budget.
	OtherUsers = "(others)"
)

// CheckUserName returns why a text cannot name a user, or nil. The error continues a sentence about the name.
func CheckUserName(name string) error {
	switch {
	case len(name) > MaxUserName:
		return fmt.Errorf("is %d bytes long, but at most %d are allowed; use a shorter name, such as the user's ID", len(name), MaxUserName)
	case name == OtherUsers:
		return fmt.Errorf("is %s, which is reserved for the users beyond a client's first %d; use another name", OtherUsers, MaxUsers)
	}
	return nil
}
