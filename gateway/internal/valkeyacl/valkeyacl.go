// Package valkeyacl keeps the Gateways apart in the Valkey that is installed with Gangway. Each has a user that can run only
// the commands of a data plane, and only on the keys that begin with the Gateway's name.
//
// The server gets its users in two ways. It reads a file when it starts, so they are there as soon as its data is. And the
// control plane sets them in the running server, because the kubelet takes a minute to update that file.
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

// ErrWrongPassword means that the server has started with another password of the administrator.
var ErrWrongPassword = errors.New("the Valkey server rejected the administrator's password")

// Name returns the user of a Gateway.
func Name(gateway types.NamespacedName) string { return gateway.String() }

// Prefix returns what all keys of a Gateway begin with. Names have no colon, so no prefix is the start of another.
func Prefix(gateway types.NamespacedName) string { return gateway.String() + ":" }

// Users are all who may use the store.
type Users struct {
	// Administrator is the password of the user default.
	Administrator string
	// Gateways has the passwords of each. There are two while its data planes move to another GatewayClass.
	Gateways map[types.NamespacedName][]string
}

// rules returns the rules of each Gateway's user, by its name. They begin by taking back all earlier ones.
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

// hashed returns the rule for a password. The owner of a Gateway can edit that, but cannot make a hash say anything else.
func hashed(password string) string { return fmt.Sprintf("#%x", sha256.Sum256([]byte(password))) }

// File returns the server's aclfile.
func (u Users) File() []byte {
	file := fmt.Appendf(nil, "user default on %s ~* &* +@all\n", hashed(u.Administrator))
	rules := u.rules()
	for _, name := range slices.Sorted(maps.Keys(rules)) {
		file = fmt.Appendf(file, "user %s %s\n", name, strings.Join(rules[name], " "))
	}
	return file
}

// Apply gives a running server these users of Gateways, and deletes the others, which closes their connections. It leaves all
// keys, so a Gateway that is created again finds its usage.
func (u Users) Apply(ctx context.Context, address string) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	conn, err := redis.DialContext(ctx, "tcp", address, redis.DialPassword(u.Administrator), redis.DialReadTimeout(timeout), redis.DialWriteTimeout(timeout))
	if refusal, ok := errors.AsType[redis.Error](err); ok && strings.HasPrefix(refusal.Error(), "WRONGPASS") {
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
