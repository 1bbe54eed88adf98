# Closes the bank's pods to all other pods. Add a rule for each port that your application serves.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bank
spec:
  podSelector:
    matchLabels: { app: bank }
  policyTypes: [Ingress]
  ingress:
    # Artery, Troupe's own port, and Cluster Bootstrap. Not all network plugins know ports by name.
    - from:
        - podSelector:
            matchLabels: { app: bank }
      ports: [{ port: 25520 }, { port: 25530 }, { port: 7626 }]
    # Prometheus and operators: pods of this namespace with this label, or namespaces with it.
    - from:
        - podSelector:
            matchLabels: { bank-management: allowed }
        - namespaceSelector:
            matchLabels: { bank-management: allowed }
      ports: [{ port: 7626 }]
