# The bank with TLS on all ports, and its NetworkPolicy: kubectl apply -k kubernetes
# It needs the Secrets bank-tls and bank-nodes-tls; see docs/operate/kubernetes.md.
resources: [bank.yaml, network-policy.yaml]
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
                  - { name: PRIVATE_NETWORK, value: "off" }
                  - { name: KEY_STORE, value: /tls/node.p12 }
                  - name: KEY_STORE_PASSWORD
                    valueFrom: { secretKeyRef: { name: bank-tls, key: password } }
                  # Cluster Bootstrap calls the pods by the names in the SRV records, and trusts what the JVM trusts.
                  - { name: PEKKO_CLUSTER_BOOTSTRAP_PORT_NAME, value: management }
                  - { name: JDK_JAVA_OPTIONS, value: -Djavax.net.ssl.trustStore=/tls/trust.jks }
                  - { name: TROUPE_CA, value: /tls/ca.crt }
                  # Between the nodes. Pods with and without this cannot talk to each other.
                  - { name: REMOTING_TRANSPORT, value: tls-tcp }
                  - { name: NODES_KEY, value: /nodes-tls/tls.key }
                  - { name: NODES_CERTIFICATE, value: /nodes-tls/tls.crt }
                  - { name: NODES_CA, value: /nodes-tls/ca.crt }
                volumeMounts:
                  - { name: nodes-tls, mountPath: /nodes-tls, readOnly: true }
                  - { name: tls, mountPath: /tls, readOnly: true }
                startupProbe: { httpGet: { scheme: HTTPS } }
                livenessProbe: { httpGet: { scheme: HTTPS } }
                readinessProbe: { httpGet: { scheme: HTTPS } }
            volumes:
              - name: nodes-tls
                secret: { secretName: bank-nodes-tls }
              - name: tls
                secret: { secretName: bank-tls }
