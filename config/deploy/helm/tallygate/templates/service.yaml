apiVersion: v1
kind: Service
metadata:
  name: {{ include "tallygate.name" . }}
  labels: {{- include "tallygate.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  {{- if ne .Values.service.type "ClusterIP" }}
  externalTrafficPolicy: {{ .Values.service.externalTrafficPolicy }}
  {{- end }}
  selector: {{- include "tallygate.selector" . | nindent 4 }}
  ports:
    - { name: callbacks, port: {{ .Values.service.port }}, targetPort: callbacks }
---
# Console, API and metrics, within the cluster only.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tallygate.name" . }}-management
  labels: {{- set (include "tallygate.labels" . | fromYaml) "app.kubernetes.io/component" "management" | toYaml | nindent 4 }}
spec:
  type: ClusterIP
  # Logins work on any pod, but statement previews and import jobs stay on the pod that received the file.
  sessionAffinity: ClientIP
  selector: {{- include "tallygate.selector" . | nindent 4 }}
  ports:
    - { name: management, port: 8081, targetPort: management }
