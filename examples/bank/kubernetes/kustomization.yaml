# The bank with TLS on its management port: kubectl apply -k kubernetes
# It needs the Secret bank-tls; see docs/kubernetes.md.
resources: [bank.yaml]
patches:
  - patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: bank
      spec:
        template:
          spec:
            containers:
              - name: bank
                env:
                  - { name: KEY_STORE, value: /tls/node.p12 }
                  - name: KEY_STORE_PASSWORD
                    valueFrom: { secretKeyRef: { name: bank-tls, key: password } }
                  # Cluster Bootstrap calls the pods by the names in the SRV records, and trusts what the JVM trusts.
                  - { name: PEKKO_CLUSTER_BOOTSTRAP_PORT_NAME, value: management }
                  - { name: JDK_JAVA_OPTIONS, value: -Djavax.net.ssl.trustStore=/tls/trust.jks }
                  - { name: TROUPE_CA, value: /tls/ca.crt }
                volumeMounts:
                  - { name: tls, mountPath: /tls, readOnly: true }
                startupProbe: { httpGet: { scheme: HTTPS } }
                livenessProbe: { httpGet: { scheme: HTTPS } }
                readinessProbe: { httpGet: { scheme: HTTPS } }
            volumes:
              - name: tls
                secret: { secretName: bank-tls }
