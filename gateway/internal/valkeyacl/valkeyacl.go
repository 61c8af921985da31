// Package valkeyacl isolates Gateways from each other in the Valkey server that is installed with Gangway. Each Gateway
// has a user that can run only the commands that proxy Pods need, and only on keys that begin with the Gateway's name.
//
// The server gets its users in two ways. It reads an ACL file at startup, so the users exist as soon as its data does.
// The control plane also sets them in the running server, because the kubelet takes a minute to update that file.
package valkeyacl

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gomodule/redigo/redis"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
)

const timeout = 5 * time.Second

// ErrWrongPassword means that the server was started with a different administrator password.
var ErrWrongPassword = errors.New("the Valkey server rejected the administrator's password")

// Name returns the name of a Gateway's Valkey user.
func Name(gateway types.NamespacedName) string { return gateway.String() }

// Prefix returns the prefix of all of a Gateway's keys. Kubernetes names cannot contain a colon, so no Gateway's prefix
// is the beginning of another's.
func Prefix(gateway types.NamespacedName) string { return gateway.String() + ":" }

// Users describes all users of the built-in Valkey.
type Users struct {
	// Administrator is the password of Valkey's "default" user.
	Administrator string
	// Gateways contains each Gateway's passwords. A Gateway has two while its proxy Pods move to another GatewayClass.
	Gateways map[types.NamespacedName][]string
}

// rules returns the ACL rules of each Gateway's user, by user name. Each list begins by resetting all of the user's
// earlier rules.
func (u Users) rules() map[string][]string {
	all := map[string][]string{}
	for gateway, passwords := range u.Gateways {
		rules := []string{"reset", "resetchannels", "on", "~" + Prefix(gateway) + "*"}
		for _, password := range slices.Sorted(slices.Values(passwords)) {
			rules = append(rules, hashed(password))
		}
		for _, command := range valkeyerror.Commands {
			rules = append(rules, "+"+command)
		}
		all[Name(gateway)] = rules
	}
	return all
}

// hashed returns the ACL rule that adds a password by its hash. A Gateway's owner can edit the password, but cannot
// inject other rules through a hash.
func hashed(password string) string { return fmt.Sprintf("#%x", sha256.Sum256([]byte(password))) }

// File returns the content of the server's ACL file.
func (u Users) File() []byte {
	file := fmt.Appendf(nil, "user default on %s ~* &* +@all\n", hashed(u.Administrator))
	rules := u.rules()
	for _, name := range slices.Sorted(maps.Keys(rules)) {
		file = fmt.Appendf(file, "user %s %s\n", name, strings.Join(rules[name], " "))
	}
	return file
}

// Apply sets the Gateways' users in a running server, and deletes the users of all other Gateways, which closes their
// connections. It does not delete any keys, so a Gateway that is recreated keeps its usage data.
func (u Users) Apply(ctx context.Context, address string) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	conn, err := redis.DialContext(ctx, "tcp", address, redis.DialPassword(u.Administrator), redis.DialReadTimeout(timeout), redis.DialWriteTimeout(timeout))
	if rejection, ok := errors.AsType[redis.Error](err); ok && strings.HasPrefix(rejection.Error(), "WRONGPASS") {
		return ErrWrongPassword
	}
	if err != nil {
		return fmt.Errorf("connect to Valkey: %w", err)
	}
	defer conn.Close() //nolint:errcheck // All replies were read.
	existing, err := redis.Strings(conn.Do("ACL", "USERS"))
	if err != nil {
		return fmt.Errorf("list the Valkey users: %w", err)
	}
	rules := u.rules()
	for _, name := range existing {
		if ofGateway := strings.Contains(name, "/"); !ofGateway || rules[name] != nil {
			continue
		}
		if _, err := conn.Do("ACL", "DELUSER", name); err != nil {
			return fmt.Errorf("delete the Valkey user %s: %w", name, err)
		}
	}
	for name, list := range rules {
		if _, err := conn.Do("ACL", redis.Args{"SETUSER", name}.AddFlat(list)...); err != nil {
			return fmt.Errorf("set the Valkey user %s: %w", name, err)
		}
	}
	return nil
}
