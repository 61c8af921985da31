apiVersion: apps/v1
kind: Deployment
metadata:
  name: gangway
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
    app.kubernetes.io/component: manager
spec:
  # Both replicas serve the webhooks. The leader runs the controllers.
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: gangway
      app.kubernetes.io/component: manager
  strategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gangway
        app.kubernetes.io/component: manager
      annotations:
        kubectl.kubernetes.io/default-container: manager
    spec:
      serviceAccountName: gangway
      priorityClassName: gangway
      # Longer than the preStop delay and --shutdown-timeout together.
      terminationGracePeriodSeconds: 45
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
            app.kubernetes.io/component: manager
        matchLabelKeys: [pod-template-hash]
      containers:
      - name: manager
        image: gangway:dev
        args:
        - --cert-mode=self-managed
        ports:
        - name: webhook
          containerPort: 9443
        - name: metrics
          containerPort: 8080
        - name: probes
          containerPort: 8081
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
          timeoutSeconds: 3
        lifecycle:
          preStop:
            # API servers continue to call this Pod until they receive the new EndpointSlice.
            sleep:
              seconds: 5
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
