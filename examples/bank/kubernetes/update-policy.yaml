# Holds an update of the bank while a pod is not ready. A disruption budget does not bind updates.
# These objects belong to no namespace, so an administrator of the cluster applies them, after watch-statefulsets.yaml.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: bank-updates
spec:
  paramKind: { apiVersion: apps/v1, kind: StatefulSet }
  matchConstraints:
    objectSelector:
      matchLabels: { app: bank }
    resourceRules:
      - { apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [DELETE] }
  matchConditions:
    - name: by-the-controller
      expression: request.userInfo.username == 'system:serviceaccount:kube-system:statefulset-controller'
  variables:
    - name: isReady
      expression: oldObject.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')
    - name: isScaledAway
      expression: int(oldObject.metadata.labels['apps.kubernetes.io/pod-index']) >= params.spec.replicas
    # The status does not count a pod that is being created again.
    - name: areAllReady
      expression: params.status.?readyReplicas.orValue(0) >= [params.spec.replicas, params.status.replicas].max()
    - name: showsUpdate
      expression: >-
        params.metadata.generation != params.status.?observedGeneration.orValue(0)
        || params.status.?updatedReplicas.orValue(0) < params.status.replicas
  validations:
    - expression: variables.areAllReady || variables.isScaledAway || !variables.isReady
      message: the update waits until all pods are ready
    # The controller has no other reason to delete a ready pod, so the readiness above is out of date.
    - expression: variables.showsUpdate || variables.isScaledAway || !variables.isReady
      message: >-
        the API server's copy of the StatefulSet is out of date. If that lasts, apply
        watch-statefulsets.yaml and restart the API server, or delete the pods by hand, one at a time
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: bank-updates
spec:
  policyName: bank-updates
  validationActions: [Deny]
  # The StatefulSet of this name in the pod's namespace.
  paramRef: { name: bank, parameterNotFoundAction: Allow }
