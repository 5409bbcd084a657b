# Other settings use the gateway's defaults: docs/en/configuration.md.

image:
  # Set this to the registry that you have pushed the image to; see README.md in the deploy folder.
  repository: tallygate
  # Default: the chart's appVersion. Prefer a digest: tag: "0.13.0@sha256:…"
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Use at least two for availability. 0 stops every pod; any other number is ignored with autoscaling.
replicas: 2
# Each pod pauses all routes when it starts, as after a snapshot. Unset it before you resume them; see README.md.
paused: false
# Replaces the gateways with one idle pod that has their configuration and secrets, for commands such as restore-check.
maintenance: false
# Stops all old pods without waiting for a new one to be ready. Set it once, for the upgrade from before 0.13.0; see README.md.
stopOldPods: false

# Any key of the configuration file. It is merged over what the chart derives from the values below.
# Refer to secrets as ${file:/run/secrets/tallygate/KEY}. Quote numeric ids: Helm rounds long numbers.
config:
  endpoints: []
  routes: {}
  # Required for a new installation. Make the key with "openssl rand -base64 32", and keep a copy outside the cluster.
  # privacy:
  #   keys: [{ id: first, key: "${file:/run/secrets/tallygate/payload-key}" }]

database:
  url: ""                                      # jdbc:mysql://HOST:3306/tallygate, or HOST1,HOST2 to follow the writable one
  username: tallygate
  # A key in the Secret.
  passwordKey: db-password
  poolSize: 10

# An existing Secret whose keys are mounted as files under /run/secrets/tallygate. Create it separately, to keep secrets
# out of the Helm release.
secretName: tallygate

callbacks:
  proxyProtocol: "off"                         # required behind a load balancer that sends it
  # Ingress or load balancer addresses. Forwarding headers are trusted only from these.
  trustedProxies: []
  # A Secret of type kubernetes.io/tls, to terminate TLS at the gateway.
  tlsSecretName: ""

service:
  type: ClusterIP
  port: 8080
  annotations: {}
  # Local preserves the client address behind a layer 4 load balancer.
  externalTrafficPolicy: Cluster

ingress:
  enabled: false
  className: ""
  host: ""
  tlsSecretName: ""
  annotations: {}

drain:
  # longer than your load balancer needs to notice that a pod is not ready
  delaySeconds: 10
  waitSeconds: 10

resources:
  requests: { cpu: "1", memory: 768Mi }
  limits: { memory: 1Gi }

javaOptions: "-XX:MaxRAMPercentage=60 -Djava.io.tmpdir=/data"

# In the format of a Kubernetes pod spec: variables for ${env:NAME}, and files such as CA certificates, statement folders or
# provider definitions (/etc/tallygate/providers).
extraEnv: []
extraEnvFrom: []
extraVolumes: []
extraVolumeMounts: []

autoscaling:
  enabled: false
  minReplicas: 2
  maxReplicas: 6
  # Seconds that the oldest due task of any route has waited. Needs an adapter that serves the metric
  # tallygate_queue_oldest_seconds as an external metric (see README.md in the deploy folder). More gateways do not help if
  # a receiver or the database is the bottleneck. The database must allow over database.poolSize × maxReplicas connections.
  backlogAgeSeconds: 60

podDisruptionBudget:
  enabled: true
  minAvailable: 1

networkPolicy:
  enabled: true
  # Allowed sources of webhooks. Empty: any.
  callbacksFrom: []
  # Allowed clients of the console, API and metrics. Empty: only the kubelet's probes.
  managementFrom: []
  # Allowed destinations besides DNS. Empty: any.
  egressTo: []

serviceMonitor:
  enabled: false
  labels: {}
  # used when config.server.management.tls is set
  tlsConfig: {}

nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
# default: spread over zones and nodes
topologySpreadConstraints: []
podAnnotations: {}
podLabels: {}
# On every object, and on the pods.
commonLabels: {}

serviceAccount:
  create: false
  # Default: the name of the Deployment with create, otherwise the namespace's default account.
  name: ""
  annotations: {}
  # The gateway never calls the Kubernetes API, but a sidecar may.
  automountToken: false

# Sidecars. Make a database proxy an init container with restartPolicy: Always, so that it outlives the gateway's drain.
initContainers: []
extraContainers: []

# Each replaces its default as a whole. The pod's default: non-root user, group and fsGroup 10001, seccomp RuntimeDefault.
# Where the cluster assigns the ids: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
podSecurityContext: {}
# The gateway container's default: a read-only root, no capabilities, no privilege escalation.
securityContext: {}
