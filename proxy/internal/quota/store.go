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
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"github.com/gomodule/redigo/redis"

	"github.com/gangway-serving/gangway/internal/wire/storeurl"
)

var (
	//go:embed apply.lua
	applySource string
	//go:embed withdraw.lua
	withdrawSource string

	applyScript, withdrawScript = redis.NewScript(2, applySource), redis.NewScript(1, withdrawSource)

	errDown = errors.New("the store is down")
)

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
	pool    atomic.Pointer[redis.Pool]
	writers chan writer
	// open ends with Close, which waits for the tasks.
	open  context.Context
	stop  context.CancelFunc
	tasks sync.WaitGroup
}

// OpenStore returns after one attempt to connect. credentials is empty, or a directory that can have the files username,
// password, ca.crt, tls.crt and tls.key. They are read for each connection.
func OpenStore(address storeurl.URL, credentials string, log logr.Logger) *Store {
	s := &Store{address: address, credentials: credentials, log: log.WithValues("address", address.Address), writers: make(chan writer, connections)}
	s.open, s.stop = context.WithCancel(context.Background())
	if err := s.probe(); err != nil {
		s.logFailure(err)
	}
	s.repeat(func(context.Context) { _ = s.probe() }) // The first failure is in the log.
	return s
}

// repeat runs a task after each probeInterval until the Store is closed.
func (s *Store) repeat(task func(context.Context)) {
	s.tasks.Go(func() {
		for {
			select {
			case <-time.After(probeInterval):
				task(s.open)
			case <-s.open.Done():
				return
			}
		}
	})
}

// Up reports whether counters are shared. The Store can be nil.
func (s *Store) Up() bool { return s != nil && s.pool.Load() != nil }

// Close ends the probes and the connections. The Store can be nil.
func (s *Store) Close() {
	if s == nil {
		return
	}
	s.stop()
	s.tasks.Wait()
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

// apply returns a *doubt if it has failed after sending its command.
func (s *Store) apply(k Key, l Limits, c change) (state buckets, ok bool, err error) {
	reply, err := s.run(s.pool.Load(), k, l, c)
	if err != nil {
		return state, false, err
	}
	for i := range state {
		state[i] = bucket{reply[1+2*i], reply[2+2*i]}
	}
	return state, reply[0] == 1, nil
}

func (s *Store) run(pool *redis.Pool, k Key, l Limits, c change) (reply []float64, err error) {
	err = s.use(pool, func(ctx context.Context, conn redis.Conn) error {
		w := s.nextWriter()
		args := []any{keyPrefix + k.Owner + ":" + k.Part, w.key}
		for i := range limitCount {
			args = append(args, l.perSecond(i), l.capacity(i), c.needs[i], c.add[i].used, c.add[i].settled)
		}
		reply, err = redis.Float64s(applyScript.DoContext(ctx, conn, append(args, w.number, writerLifetime)...))
		if want := 1 + 2*int(limitCount); err == nil && len(reply) != want {
			err = fmt.Errorf("the reply has %d numbers instead of %d", len(reply), want)
		}
		if err != nil {
			return &doubt{err, w, c.add}
		}
		s.release(w)
		return nil
	})
	return reply, err
}

// withdraw reports whether a command has changed its counter. If not, it never will.
func (s *Store) withdraw(d *doubt) (executed bool, err error) {
	err = s.use(s.pool.Load(), func(ctx context.Context, conn redis.Conn) error {
		executed, err = redis.Bool(withdrawScript.DoContext(ctx, conn, d.key, d.number, writerLifetime))
		return err
	})
	return executed, err
}

// use runs a command, and gives up the pool if that fails.
func (s *Store) use(pool *redis.Pool, command func(context.Context, redis.Conn) error) error {
	if pool == nil {
		return errDown
	}
	// It is not that of the request: a client that disconnects still pays.
	ctx, cancel := context.WithTimeout(context.Background(), s.address.Timeout)
	defer cancel()
	conn, err := pool.GetContext(ctx)
	if err == nil {
		err = command(ctx, conn)
		_ = conn.Close() // It goes back to the pool.
	}
	if err != nil {
		if s.pool.CompareAndSwap(pool, nil) {
			s.logFailure(err)
		}
		_ = pool.Close() // Its connections are of no use.
	}
	return err
}

func (s *Store) dial(ctx context.Context) (redis.Conn, error) {
	username, usernameErr := s.credential("username")
	password, passwordErr := s.credential("password")
	config, configErr := s.tlsConfig()
	if err := errors.Join(usernameErr, passwordErr, configErr); err != nil {
		return nil, err
	}
	a := s.address
	return redis.DialContext(ctx, "tcp", a.Address, redis.DialDatabase(a.Database),
		redis.DialUsername(username), redis.DialPassword(password), redis.DialUseTLS(a.TLS), redis.DialTLSConfig(config),
		redis.DialTLSHandshakeTimeout(a.Timeout), redis.DialReadTimeout(a.Timeout), redis.DialWriteTimeout(a.Timeout))
}

func (s *Store) tlsConfig() (*tls.Config, error) {
	authorities, err := s.credential("ca.crt")
	if err != nil {
		return nil, err
	}
	config := &tls.Config{MinVersion: tls.VersionTLS12, GetClientCertificate: s.clientCertificate}
	if authorities != "" {
		if config.RootCAs = x509.NewCertPool(); !config.RootCAs.AppendCertsFromPEM([]byte(authorities)) {
			return nil, errors.New("ca.crt has no certificate in PEM format")
		}
	}
	return config, nil
}

// clientCertificate returns an empty one if there is none that the server would take, since it may be optional. The
// Secret can be the server's own, with a certificate that is not for clients.
func (s *Store) clientCertificate(request *tls.CertificateRequestInfo) (*tls.Certificate, error) {
	chain, chainErr := s.credential("tls.crt")
	key, keyErr := s.credential("tls.key")
	if err := errors.Join(chainErr, keyErr); err != nil || key == "" {
		return &tls.Certificate{}, err
	}
	pair, err := tls.X509KeyPair([]byte(chain), []byte(key))
	if err != nil {
		return nil, fmt.Errorf("tls.crt and tls.key must be a certificate and its key in PEM format: %w", err)
	}
	usages := pair.Leaf.ExtKeyUsage
	if forClients := len(usages) == 0 || slices.Contains(usages, x509.ExtKeyUsageClientAuth); !forClients || request.SupportsCertificate(&pair) != nil {
		return &tls.Certificate{}, nil
	}
	return &pair, nil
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
