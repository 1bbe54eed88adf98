# The bank on three pods. See docs/operate/kubernetes.md for the Secret and the ConfigMap that it needs.
# kustomization.yaml adds TLS and the NetworkPolicy.
apiVersion: v1
kind: Service
metadata:
  name: bank-nodes
spec:
  # Cluster Bootstrap finds the pods by this name. They become ready only after that.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: bank }
  ports:
    - { name: remoting, port: 25520 }
    - { name: direct, port: 25530 }
    - { name: management, port: 7626 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: bank
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: bank }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bank
spec:
  serviceName: bank-nodes
  replicas: 3
  # No pod is ready alone, so they must start together. Updates go one by one, but see update-policy.yaml.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: bank }
  template:
    metadata:
      labels: { app: bank }
    spec:
      # LEAVE_TIMEOUT, and two minutes for the shutdown. A pod whose stop is safe ends within seconds.
      terminationGracePeriodSeconds: 3720
      automountServiceAccountToken: false
      enableServiceLinks: false
      # This and the container's securityContext meet the Pod Security level restricted.
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
      # Two pods on one machine could hold the majority of a shard.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app: bank }
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: bank }
      containers:
        - name: bank
          image: bank:1
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          ports:
            - { name: remoting, containerPort: 25520 }
            - { name: direct, containerPort: 25530 }
            - { name: management, containerPort: 7626 }
          env:
            - name: NODE_ID
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            # Empty, and so no rack, unless the pod has this label when it starts.
            - name: RACK
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } }
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - { name: REMOTING_PORT, value: "25520" }
            - { name: DIRECT_PORT, value: "25530" }
            - { name: MANAGEMENT_PORT, value: "7626" }
            # Probes call the pod's address, and kubectl port-forward calls its loopback address.
            - { name: MANAGEMENT_BIND, value: 0.0.0.0 }
            - { name: DATA_DIR, value: /data/troupe }
            # For a trial, or in a service mesh: whoever reaches a pod without TLS can read and change all data.
            - { name: PRIVATE_NETWORK, value: "on" }
            - { name: TOKEN_FILE, value: /secrets/token }
            # After SIGTERM, a pod serves for up to this time while its stop would cost a shard its majority.
            - { name: LEAVE_TIMEOUT, value: 1h }
            # Without it, the pods take no backups, and `troupe doctor` says so.
            - name: BACKUP_TARGET
              valueFrom: { configMapKeyRef: { name: bank-backups, key: target, optional: true } }
            # For the operator's command.
            - { name: TROUPE_AT, value: "$(NODE_ID).bank-nodes.$(NAMESPACE).svc.cluster.local:$(MANAGEMENT_PORT)" }
            - { name: TROUPE_TOKEN_FILE, value: "$(TOKEN_FILE)" }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: management, mountPath: /secrets, readOnly: true }
          resources:
            requests: { cpu: "1", memory: 2Gi }
            limits: { memory: 2Gi }
          startupProbe:
            httpGet: { path: /alive, port: management }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 300
            terminationGracePeriodSeconds: 10
          livenessProbe:
            httpGet: { path: /alive, port: management }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 5
            # A JVM that hangs ignores SIGTERM, and must not get the pod's long grace period.
            terminationGracePeriodSeconds: 10
          readinessProbe:
            httpGet: { path: /ready, port: management }
            periodSeconds: 2
            timeoutSeconds: 2
      volumes:
        - name: management
          secret: { secretName: bank-management }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 20Gi }
