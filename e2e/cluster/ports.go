package cluster

import (
	"fmt"
	"net"
	"strconv"

	"github.com/gangway-serving/gangway/internal/testing/port"
)

const loopback = "127.0.0.1"

// FreePorts returns n different free ports, which are reserved for a minute.
func FreePorts(n int) (ports []int, err error) {
	ports = make([]int, n)
	for i := range ports {
		if ports[i], err = port.Reserve(); err != nil {
			return nil, err
		}
	}
	return ports, nil
}

// choosePorts gives each name a free port. The programs must start within the minute for which their ports are reserved.
func (c *Cluster) choosePorts(names []string) (err error) {
	for _, name := range names {
		if c.state.Ports[name], err = port.Reserve(); err != nil {
			return err
		}
	}
	return nil
}

// checkFree returns an error if a port is invalid or in use.
func checkFree(flag string, port int) error {
	if port < 1 || port > 65535 {
		return fmt.Errorf("%s: %d is not a port; use one from 1 to 65535, or omit it for a free one", flag, port)
	}
	l, err := net.Listen("tcp", address(port))
	if err != nil {
		return fmt.Errorf("%s: port %d on %s is in use (%w); use another one, or omit it for a free one", flag, port, loopback, err)
	}
	return l.Close()
}

func address(port int) string { return net.JoinHostPort(loopback, strconv.Itoa(port)) }
