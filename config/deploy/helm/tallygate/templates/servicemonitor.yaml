{{- if .Values.serviceMonitor.enabled }}
{{- if and .Values.networkPolicy.enabled (not .Values.networkPolicy.managementFrom) }}
{{- fail "serviceMonitor.enabled: Prometheus cannot reach the pods: name it in networkPolicy.managementFrom" }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "tallygate.name" . }}
  labels: {{- merge dict (.Values.serviceMonitor.labels | default dict) (include "tallygate.labels" . | fromYaml) | toYaml | nindent 4 }}
spec:
  # TallygateDown selects job="tallygate".
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      {{- include "tallygate.selector" . | nindent 6 }}
      app.kubernetes.io/component: management
  endpoints:
    - port: management
      path: /metrics
      interval: 15s
      # Otherwise the port's name replaces the "endpoint" label, by which rules and dashboards group.
      honorLabels: true
      {{- if dig "server" "management" "tls" "" .Values.config }}
      scheme: https
      tlsConfig: {{ .Values.serviceMonitor.tlsConfig | toJson }}
      {{- end }}
{{- end }}
