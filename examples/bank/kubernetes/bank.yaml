# The bank on three pods. It needs the Secret bank-management; see docs/kubernetes.md.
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
  # No pod is ready alone, so they must start together. Updates still go one by one.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: bank }
  template:
    metadata:
      labels: { app: bank }
    spec:
      # STOP_WAIT_SECONDS, and a minute for the shutdown.
      terminationGracePeriodSeconds: 300
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: { app: bank }
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: bank }
      containers:
        - name: bank
          image: bank:1
          ports:
            - { name: remoting, containerPort: 25520 }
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
            - { name: MANAGEMENT_PORT, value: "7626" }
            - { name: DATA_DIR, value: /data/troupe }
            - { name: TOKEN_FILE, value: /secrets/token }
            # Set it to "off" after the first start.
            - { name: MAY_FOUND, value: "on" }
            # A majority of the replicas above: fewer pods form no Pekko Cluster.
            - { name: REQUIRED_PODS, value: "2" }
            - { name: STOP_WAIT_SECONDS, value: "240" }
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
          livenessProbe:
            httpGet: { path: /alive, port: management }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /ready, port: management }
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop:
              exec:
                # Waits until the stop is safe. A hook cannot refuse: SIGTERM follows in any case.
                command:
                  - sh
                  - -c
                  - |
                    end=$(( $(date +%s) + STOP_WAIT_SECONDS ))
                    until curl -fsS -m 15 -H "Authorization: Bearer $(cat "$TOKEN_FILE")" \
                        "http://$POD_IP:$MANAGEMENT_PORT/troupe/can-stop"; do
                      [ "$(date +%s)" -lt "$end" ] || exit 1
                      sleep 1
                    done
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
