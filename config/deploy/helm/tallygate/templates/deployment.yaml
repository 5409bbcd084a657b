{{- $server := (include "tallygate.config" . | fromYaml).server -}}
{{- $state := include "tallygate.state" . -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "tallygate.name" . }}
  labels: {{- include "tallygate.labels" . | nindent 4 }}
spec:
  {{- if eq $state "maintenance" }}
  replicas: 1
  {{- else if or (eq $state "stopped") (not .Values.autoscaling.enabled) }}
  replicas: {{ .Values.replicas }}
  {{- end }}
  selector:
    matchLabels: {{- include "tallygate.selector" . | nindent 6 }}
  strategy:
    type: RollingUpdate
    {{- if .Values.stopOldPods }}
    rollingUpdate: { maxSurge: 1, maxUnavailable: 100% }
    {{- else }}
    # A new pod must be ready before an old one stops.
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
    {{- end }}
  template:
    metadata:
      labels: {{- include "tallygate.podLabels" . | nindent 8 }}
      annotations:
        # a changed configuration replaces the pods one by one
        checksum/config: {{ include "tallygate.config" . | sha256sum }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . }}
        {{- end }}
      {{- end }}
      {{- with include "tallygate.serviceAccount" . }}
      serviceAccountName: {{ quote . }}
      # Kubernetes copies the name to this older field. Unless Helm owns it too, a rollback keeps a deleted account there.
      serviceAccount: {{ quote . }}
      {{- end }}
      automountServiceAccountToken: {{ (.Values.serviceAccount).automountToken | default false }}
      enableServiceLinks: false
      securityContext:
        {{- with .Values.podSecurityContext }}{{ toYaml . | nindent 8 }}{{ else }}
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
        {{- end }}
      # drain.delay + 2 x drain.wait + 20s. A killed pod loses nothing, but providers have to retry.
      terminationGracePeriodSeconds: {{ add (include "tallygate.seconds" $server.drain.delay) (mul 2 (include "tallygate.seconds" $server.drain.wait)) 20 }}
      {{- with .Values.initContainers }}
      initContainers: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: tallygate
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          {{- if .Values.maintenance }}
          # As process 1, sleep alone would ignore SIGTERM.
          command: [sh, -c, "trap 'exit 0' TERM; sleep infinity & wait"]
          {{- else if .Values.paused }}
          args: [serve, --config, /etc/tallygate/tallygate.yaml, --paused]
          {{- end }}
          env:
            - name: TALLYGATE_JAVA_OPTS
              value: {{ .Values.javaOptions | quote }}
            {{- with .Values.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- with .Values.extraEnvFrom }}
          envFrom: {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- /* The Services select ports by name, so they send nothing to a pod without them. */}}
          {{- if not .Values.maintenance }}
          ports:
            - { name: callbacks, containerPort: {{ splitList ":" $server.callbacks.bind | last }} }
            - { name: management, containerPort: {{ splitList ":" $server.management.bind | last }} }
          {{- end }}
          securityContext:
            {{- with .Values.securityContext }}{{ toYaml . | nindent 12 }}{{ else }}
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
            {{- end }}
          {{- if not .Values.maintenance }}
          # Allows five minutes for startup.
          startupProbe:
            {{ include "tallygate.probe" (dict "path" "/livez" "management" $server.management) }}
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            {{ include "tallygate.probe" (dict "path" "/livez" "management" $server.management) }}
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          # Fails until the database is first reached and the warm-up has ended, and while the pod drains.
          readinessProbe:
            {{ include "tallygate.probe" (dict "path" "/readyz" "management" $server.management) }}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          {{- end }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - { name: config, mountPath: /etc/tallygate/tallygate.yaml, subPath: tallygate.yaml, readOnly: true }
            - { name: secrets, mountPath: /run/secrets/tallygate, readOnly: true }
            {{- if .Values.callbacks.tlsSecretName }}
            - { name: tls, mountPath: /etc/tallygate/tls, readOnly: true }
            {{- end }}
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
        {{- with .Values.extraContainers }}{{ toYaml . | nindent 8 }}{{ end }}
      volumes:
        - name: config
          configMap: { name: {{ include "tallygate.name" . }} }
        - name: secrets
          secret: { secretName: {{ .Values.secretName }}, defaultMode: 0440 }
        {{- if .Values.callbacks.tlsSecretName }}
        - name: tls
          secret: { secretName: {{ .Values.callbacks.tlsSecretName }}, defaultMode: 0440 }
        {{- end }}
        # Disposable: durable state is in the database.
        {{- /* The audit heads are also logged. In maintenance it holds a backup. */}}
        - name: data
          emptyDir: {{ if .Values.maintenance }}{}{{ else }}{ sizeLimit: 512Mi }{{ end }}
        - name: tmp
          emptyDir: { sizeLimit: 64Mi }
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      topologySpreadConstraints:
        {{- if .Values.topologySpreadConstraints }}
        {{- toYaml .Values.topologySpreadConstraints | nindent 8 }}
        {{- else }}
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - maxSkew: 1
          topologyKey: {{ . }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "tallygate.selector" $ | nindent 14 }}
        {{- end }}
        {{- end }}
