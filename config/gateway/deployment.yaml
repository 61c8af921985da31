apiVersion: apps/v1
kind: Deployment
metadata:
  name: gangway-gateway
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
    app.kubernetes.io/component: gateway
spec:
  # Both replicas configure proxy Pods. The leader writes to the API server.
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: gangway
      app.kubernetes.io/component: gateway
  strategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gangway
        app.kubernetes.io/component: gateway
    spec:
      serviceAccountName: gangway-gateway
      # Longer than shutdownTimeout in the configuration.
      terminationGracePeriodSeconds: 30
      securityContext:
        # The image sets the user. OpenShift assigns a different user and rejects a Pod that specifies its own.
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: gangway
            app.kubernetes.io/component: gateway
        matchLabelKeys: [pod-template-hash]
      containers:
      - name: control-plane
        image: gangway:dev
        command: [/gangway-gateway]
        args:
        - --config=/etc/gangway/config.yaml
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        ports:
        - name: xds
          containerPort: 18080
        - name: admin
          containerPort: 18081
        - name: metrics
          containerPort: 18082
        - name: probes
          containerPort: 18083
        livenessProbe:
          httpGet:
            path: /healthz
            port: probes
          initialDelaySeconds: 10
          periodSeconds: 10
          failureThreshold: 6
        readinessProbe:
          httpGet:
            path: /readyz
            port: probes
          periodSeconds: 5
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
          limits:
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        volumeMounts:
        - name: configuration
          mountPath: /etc/gangway
          readOnly: true
      volumes:
      - name: configuration
        configMap:
          name: gangway-gateway
