---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: pay-tallygate
  labels:
    app.kubernetes.io/instance: pay
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tallygate
    app.kubernetes.io/version: VERSION
    helm.sh/chart: tallygate-VERSION
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: tallygate
      app.kubernetes.io/instance: pay
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{ port: callbacks, protocol: TCP }]
  egress:
    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    - {}

---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pay-tallygate
  labels:
    app.kubernetes.io/instance: pay
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tallygate
    app.kubernetes.io/version: VERSION
    helm.sh/chart: tallygate-VERSION
spec:
  minAvailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: tallygate
      app.kubernetes.io/instance: pay

---
apiVersion: v1
kind: ConfigMap
metadata:
  name: pay-tallygate
  labels:
    app.kubernetes.io/instance: pay
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tallygate
    app.kubernetes.io/version: VERSION
    helm.sh/chart: tallygate-VERSION
data:
  tallygate.yaml: |
    data-dir: /data
    database:
      password: ${file:/run/secrets/tallygate/db-password}
      pool-size: 10
      url: jdbc:mysql://db:3306/tallygate
      username: tallygate
    endpoints:
    - name: shop
      provider: stripe
      route: orders
      secrets:
      - ${file:/run/secrets/tallygate/stripe}
    mode: production
    privacy:
      keys: []
    routes:
      orders:
        handler:
          kind: http
          secret: none
          url: http://orders.internal/events
    server:
      callbacks:
        bind: 0.0.0.0:8080
        proxy-protocol: "off"
        trusted-proxies: []
      drain:
        delay: 10s
        wait: 10s
      management:
        bind: 0.0.0.0:8081

---
apiVersion: v1
kind: Service
metadata:
  name: pay-tallygate
  labels:
    app.kubernetes.io/instance: pay
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tallygate
    app.kubernetes.io/version: VERSION
    helm.sh/chart: tallygate-VERSION
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: tallygate
    app.kubernetes.io/instance: pay
  ports:
    - { name: callbacks, port: 8080, targetPort: callbacks }
---
apiVersion: v1
kind: Service
metadata:
  name: pay-tallygate-management
  labels:
    app.kubernetes.io/component: management
    app.kubernetes.io/instance: pay
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tallygate
    app.kubernetes.io/version: VERSION
    helm.sh/chart: tallygate-VERSION
spec:
  type: ClusterIP
  sessionAffinity: ClientIP
  selector:
    app.kubernetes.io/name: tallygate
    app.kubernetes.io/instance: pay
  ports:
    - { name: management, port: 8081, targetPort: management }

---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pay-tallygate
  labels:
    app.kubernetes.io/instance: pay
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tallygate
    app.kubernetes.io/version: VERSION
    helm.sh/chart: tallygate-VERSION
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: tallygate
      app.kubernetes.io/instance: pay
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: pay
        app.kubernetes.io/name: tallygate
      annotations:
        checksum/config: 0d94e9c08ed98ca60fe6d05e507410e955027aea17b4c9812404c82c110c6ce2
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
      terminationGracePeriodSeconds: 50
      containers:
        - name: tallygate
          image: "tallygate:VERSION"
          imagePullPolicy: IfNotPresent
          env:
            - name: TALLYGATE_JAVA_OPTS
              value: "-XX:MaxRAMPercentage=60 -Djava.io.tmpdir=/data"
          ports:
            - { name: callbacks, containerPort: 8080 }
            - { name: management, containerPort: 8081 }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          startupProbe:
            httpGet: { path: /livez, port: management, scheme: HTTP }
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /livez, port: management, scheme: HTTP }
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          readinessProbe:
            httpGet: { path: /readyz, port: management, scheme: HTTP }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: "1"
              memory: 768Mi
          volumeMounts:
            - { name: config, mountPath: /etc/tallygate/tallygate.yaml, subPath: tallygate.yaml, readOnly: true }
            - { name: secrets, mountPath: /run/secrets/tallygate, readOnly: true }
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: config
          configMap: { name: pay-tallygate }
        - name: secrets
          secret: { secretName: tallygate, defaultMode: 0440 }
        - name: data
          emptyDir: { sizeLimit: 512Mi }
        - name: tmp
          emptyDir: { sizeLimit: 64Mi }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: tallygate
              app.kubernetes.io/instance: pay
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: tallygate
              app.kubernetes.io/instance: pay
