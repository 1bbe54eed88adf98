package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The update policy on the real control plane. There are no machines, so no pod runs, and the test
 * says which pods are ready.
 */
@Tag("soak")
class UpdatePolicyTest extends Stories {
  private static final String POLICY = " -f kubernetes/update-policy.yaml";

  @Test
  void policy_that_has_lost_sight_of_the_pods_refuses_and_says_so() throws Exception {
    applyDeleteAndApplyAgain();
    requireHeldUpdate("is out of date");
  }

  @Test
  void policy_still_protects_after_it_was_deleted_and_applied_again() throws Exception {
    api.kubectl("apply -f kubernetes/watch-statefulsets.yaml");
    applyDeleteAndApplyAgain();
    String before = uid("bank-2");
    requireHeldUpdate("the update waits until");

    setReady("True", "bank-1");
    for (int round = 0; round < 10; round++) {
      api.change("DELETE", ControlPlane.PODS + "bank-0", "");
      awaitUnschedulable("bank-0");
      assertEquals(before, uid("bank-2"), "while the pod that is down is replaced, round " + round);
    }
    String second = uid("bank-1");
    setReady("True", "bank-0");
    await("the update", () -> !uid("bank-2").equals(before));
    setReady("True", "bank-2");
    await("the update of the next pod", () -> !uid("bank-1").equals(second));

    api.kubectl("scale statefulset/bank --replicas=0");
    await("the end of all pods", () -> api.get(ControlPlane.PODS).path("items").isEmpty());
  }

  private void applyDeleteAndApplyAgain() throws Exception {
    api.kubectl("apply -f kubernetes/bank.yaml" + POLICY);
    setReady("True", "bank-0", "bank-1", "bank-2");
    awaitReadyPods(3);
    awaitPolicies();
    api.kubectl("delete" + POLICY);
    awaitPolicies();
    api.kubectl("apply" + POLICY);
    awaitPolicies();
  }

  /** The API server reads its policies once a second, and shows no sign of that. */
  private void awaitPolicies() throws Exception {
    Instant read = Instant.now().plusSeconds(3);
    await("the policies", () -> Instant.now().isAfter(read));
  }

  private void requireHeldUpdate(String refusal) throws Exception {
    String before = uid("bank-2");
    setReady("False", "bank-0", "bank-1");
    awaitReadyPods(1);
    api.kubectl("set image statefulset/bank bank=bank:2");
    await(
        "a refusal",
        () -> {
          assertEquals(before, uid("bank-2"), "the only ready pod is deleted");
          return api.kubectl("get events").contains(refusal);
        });
  }

  private void awaitReadyPods(int count) throws Exception {
    api.kubectl("wait statefulset/bank --for=jsonpath={.status.readyReplicas}=" + count);
  }

  private String uid(String pod) throws Exception {
    return pod(pod).at("/metadata/uid").asText();
  }

  private void setReady(String status, String... pods) throws Exception {
    for (String pod : pods) {
      awaitUnschedulable(pod);
      api.change(
          "PATCH",
          ControlPlane.PODS + pod + "/status",
          """
          {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "%s"}]}}
          """
              .formatted(status));
    }
  }
}
