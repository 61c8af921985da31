# The server with which Let's Encrypt tests clients of ACME. The test creates the Secret pebble.
apiVersion: v1
kind: ConfigMap
metadata: {name: pebble}
data:
  config.json: |
    {"pebble": {
      "listenAddress": ":14000", "managementListenAddress": ":15000", "httpPort": 80, "keyAlgorithm": "ecdsa",
      "certificate": "/pebble/tls.crt", "privateKey": "/pebble/tls.key"
    }}
---
apiVersion: v1
kind: Pod
metadata: {name: pebble, labels: {app: pebble}}
spec:
  containers:
  - name: pebble
    image: gangway.local/pebble:latest
    imagePullPolicy: Never
    args: [-config=/pebble/config.json]
    env:
    - {name: PEBBLE_AUTHZREUSE, value: "0"} # A renewal needs a new challenge, as with Let's Encrypt after a month.
    - {name: PEBBLE_VA_NOSLEEP, value: "1"}
    - {name: PEBBLE_WFE_NONCEREJECT, value: "0"}
    readinessProbe: {tcpSocket: {port: 14000}, periodSeconds: 1}
    volumeMounts: [{name: pebble, mountPath: /pebble}]
  volumes:
  - {name: pebble, projected: {sources: [{configMap: {name: pebble}}, {secret: {name: pebble}}]}}
---
apiVersion: v1
kind: Service
metadata: {name: pebble}
spec:
  selector: {app: pebble}
  ports: [{name: acme, port: 14000}, {name: management, port: 15000}]
