{{- if and .Release.IsInstall (not (hasKey (.Values.config.privacy | default dict) "keys")) }}
{{- fail "config.privacy.keys: a new installation needs a payload key. Put the output of 'openssl rand -base64 32' into the Secret as payload-key, keep a copy outside the cluster, and set: config: { privacy: { keys: [{ id: first, key: \"${file:/run/secrets/tallygate/payload-key}\" }] } }. For an existing installation that has none, set keys: []" }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tallygate.name" . }}
  labels: {{- include "tallygate.labels" . | nindent 4 }}
data:
  tallygate.yaml: |
    {{- include "tallygate.config" . | nindent 4 }}
