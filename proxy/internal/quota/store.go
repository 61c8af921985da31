package quota

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	_ "embed" // for the script
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"github.com/gomodule/redigo/redis"

	"github.com/gangway-serving/gangway/internal/wire/storeurl"
)

//go:embed apply.lua
var applySource string

var applyScript = redis.NewScript(1, applySource)

const (
	keyPrefix     = "gangway:quota:"
	probeInterval = time.Second
	connections   = 32
)

// Store is a Valkey or Redis server. After an error no request waits for it, until it has answered a probe.
type Store struct {
	address     storeurl.URL
	credentials string
	log         logr.Logger
	// pool is nil while the server is down.
	pool   atomic.Pointer[redis.Pool]
	stop   context.CancelFunc
	probes sync.WaitGroup
}

// OpenStore returns after one attempt to connect. credentials is empty, or a directory that can have the files username,
// password and ca.crt. They are read for each connection.
func OpenStore(address storeurl.URL, credentials string, log logr.Logger) *Store {
	ctx, stop := context.WithCancel(context.Background())
	s := &Store{address: address, credentials: credentials, log: log.WithValues("address", address.Address), stop: stop}
	if err := s.probe(); err != nil {
		s.logFailure(err)
	}
	s.probes.Go(func() {
		for {
			select {
			case <-time.After(probeInterval):
				_ = s.probe() // The first failure is in the log.
			case <-ctx.Done():
				return
			}
		}
	})
	return s
}

// Up reports whether counters are shared. The Store can be nil.
func (s *Store) Up() bool { return s != nil && s.pool.Load() != nil }

// Close ends the probes and the connections. The Store can be nil.
func (s *Store) Close() {
	if s == nil {
		return
	}
	s.stop()
	s.probes.Wait()
	if pool := s.pool.Swap(nil); pool != nil {
		_ = pool.Close() // Nothing is lost.
	}
}

// probe writes, because a server that is full or has become a replica still answers a ping. It starts with new
// connections after a failure: the name may lead to another server by now.
func (s *Store) probe() error {
	pool := s.pool.Load()
	down := pool == nil
	if down {
		pool = &redis.Pool{DialContext: s.dial, MaxIdle: connections, MaxActive: connections, Wait: true, IdleTimeout: 10 * time.Second}
	}
	_, err := s.run(pool, Key{Owner: "probe"}, Limits{}, change{})
	if down && err == nil {
		s.pool.Store(pool)
		s.log.Info("The store of rate limits is available; limits hold for all data planes together")
	}
	return err
}

func (s *Store) logFailure(err error) {
	s.log.Error(err, "The store of rate limits is not available; limits hold for each data plane")
}

func (s *Store) apply(k Key, l Limits, c change) (state buckets, ok bool, err error) {
	pool := s.pool.Load()
	if pool == nil {
		return state, false, errors.New("the store is down")
	}
	reply, err := s.run(pool, k, l, c)
	if err != nil {
		return state, false, err
	}
	for i := range state {
		state[i] = bucket{reply[1+2*i], reply[2+2*i]}
	}
	return state, reply[0] == 1, nil
}

// run runs the script, and gives up the pool if that fails.
func (s *Store) run(pool *redis.Pool, k Key, l Limits, c change) (reply []float64, err error) {
	args := []any{keyPrefix + k.Owner + ":" + k.Part}
	for i := range limitCount {
		args = append(args, l.perSecond(i), l.capacity(i), c.needs[i], c.add[i].used, c.add[i].settled)
	}
	// It is not that of the request: a client that disconnects still pays.
	ctx, cancel := context.WithTimeout(context.Background(), s.address.Timeout)
	defer cancel()
	conn, err := pool.GetContext(ctx)
	if err == nil {
		reply, err = redis.Float64s(applyScript.DoContext(ctx, conn, args...))
		_ = conn.Close() // It goes back to the pool.
	}
	if want := 1 + 2*int(limitCount); err == nil && len(reply) != want {
		err = fmt.Errorf("the reply has %d numbers instead of %d", len(reply), want)
	}
	if err != nil {
		if s.pool.CompareAndSwap(pool, nil) {
			s.logFailure(err)
		}
		_ = pool.Close() // Its connections are of no use.
	}
	return reply, err
}

func (s *Store) dial(ctx context.Context) (redis.Conn, error) {
	username, usernameErr := s.credential("username")
	password, passwordErr := s.credential("password")
	authorities, authoritiesErr := s.credential("ca.crt")
	if err := errors.Join(usernameErr, passwordErr, authoritiesErr); err != nil {
		return nil, err
	}
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if authorities != "" {
		if config.RootCAs = x509.NewCertPool(); !config.RootCAs.AppendCertsFromPEM([]byte(authorities)) {
			return nil, errors.New("ca.crt has no certificate in PEM format")
		}
	}
	a := s.address
	return redis.DialContext(ctx, "tcp", a.Address, redis.DialDatabase(a.Database),
		redis.DialUsername(username), redis.DialPassword(password), redis.DialUseTLS(a.TLS), redis.DialTLSConfig(config),
		redis.DialTLSHandshakeTimeout(a.Timeout), redis.DialReadTimeout(a.Timeout), redis.DialWriteTimeout(a.Timeout))
}

// credential returns the text of a file, or "" if there is none.
func (s *Store) credential(name string) (string, error) {
	if s.credentials == "" {
		return "", nil
	}
	text, err := os.ReadFile(filepath.Join(s.credentials, name))
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	return strings.Trim(string(text), "\uFEFF\r\n"), err
}
