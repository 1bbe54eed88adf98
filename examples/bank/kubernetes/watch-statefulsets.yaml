# Lets update-policy.yaml be deleted and applied again. Apply this file first, and do not delete it.
# When no policy reads StatefulSets any more, the API server stops following them until its next start
# (Kubernetes' bug 130887). This policy reads them, matches no pod and refuses nothing.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: watch-statefulsets
spec:
  paramKind: { apiVersion: apps/v1, kind: StatefulSet }
  failurePolicy: Ignore
  matchConstraints:
    objectSelector:
      matchLabels: { watch-statefulsets: never-set }
    resourceRules:
      - { apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [DELETE] }
  validations:
    - expression: "true"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: watch-statefulsets
spec:
  policyName: watch-statefulsets
  validationActions: [Audit]
  paramRef: { name: none, parameterNotFoundAction: Allow }
