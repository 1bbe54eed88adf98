package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An operator's days with the manifests, on Kubernetes' own control plane and real JVMs under load.
 * No ask may fail. See docs/operate/kubernetes.md for what it needs.
 *
 * <p>Run it on a machine that is not overloaded. A node that gets no CPU for 3 s counts as failed,
 * which costs the plain asks in progress; the others then log that it is silent.
 */
@Tag("soak")
class KubernetesTest extends Stories {
  @Test
  void apply_starts_a_store_whose_data_outlives_all_pods() throws Exception {
    applyOn(3);
    assertEquals(
        Set.of("zone-0", "zone-1", "zone-2"), Set.copyOf(status().findValuesAsText("rack")));
    assertOperatorHasAccess();

    stopClients();
    api.kubectl("scale statefulset/bank --replicas=0");
    await("the end of all pods", () -> api.get(ControlPlane.PODS).path("items").isEmpty());
    api.kubectl("scale statefulset/bank --replicas=3");
    awaitSettled(3);
  }

  @Test
  void two_machines_run_only_two_pods() throws Exception {
    machines.add(2);
    api.kubectl("apply -f kubernetes/bank.yaml");
    await("two pods", () -> running().size() >= 2);
    for (PodWorker pod : running()) {
      await("a pod that is alive", () -> pod.get("/alive").isPresent());
      assertTrue(pod.get("/ready").isEmpty(), "a founding node is missing");
    }
    assertEquals(2, running().size());
    assertTrue(api.get(ControlPlane.PODS).toString().contains("match pod anti-affinity rules"));

    machines.add(1);
    beginStore();
    awaitSettled(3);
    assertOrderly(3);
  }

  @Test
  void update_replaces_all_pods() throws Exception {
    applyOn(3);
    int updates = Integer.getInteger("updates", 1);
    for (int update = 0; update < updates; update++) {
      api.kubectl("set image statefulset/bank bank=bank:" + (2 + update));
      awaitSettled(3);
    }
    assertOrderly(3 + 3 * updates);
  }

  @Test
  void update_with_a_pod_down_deletes_a_second_pod_which_serves_on() throws Exception {
    applyOn(3);
    String machine = drainMachineOf("bank-0");
    PodWorker second = worker("bank-2");
    // The successor of the second pod cannot start, as if its image were slow to arrive.
    api.kubectl("cordon " + second.machine());

    api.kubectl("set image statefulset/bank bank=bank:2");
    await("the deletion of bank-2", () -> ControlPlane.isTerminating(pod("bank-2")));
    Instant end = Instant.now().plusSeconds(Integer.getInteger("down-seconds", 35));
    await("asks to have time to fail", () -> Instant.now().isAfter(end));
    assertTrue(second.process().isAlive());
    awaitDeposits();

    api.kubectl("uncordon " + machine + " " + second.machine());
    awaitSettled(3);
    assertOrderly(7);
  }

  @Test
  void policy_holds_an_update_while_a_pod_is_down() throws Exception {
    api.kubectl("apply -f kubernetes/update-policy.yaml");
    applyOn(3);
    String machine = drainMachineOf("bank-0");

    api.kubectl("set image statefulset/bank bank=bank:2");
    await("a refusal", () -> api.kubectl("get events").contains("the update waits until"));
    awaitDeposits();
    assertFalse(ControlPlane.isTerminating(pod("bank-2")));

    api.kubectl("uncordon " + machine);
    awaitSettled(3);
    assertOrderly(7);
  }

  @Test
  void eviction_of_a_second_pod_is_refused_until_the_first_is_back() throws Exception {
    applyOn(3);
    String machine = drainMachineOf("bank-0");
    HttpResponse<String> refusal = evict("bank-1");
    assertEquals(429, refusal.statusCode());
    assertTrue(refusal.body().contains("disruption budget"), refusal.body());

    api.kubectl("uncordon " + machine);
    await("the second eviction", () -> evict("bank-1").statusCode() == 201);
    await("the next bank-1", () -> machines.workers().size() == 5);
    awaitSettled(3);
    assertOrderly(5);
  }

  @Test
  void lost_machine_has_its_pod_moved_once_it_is_out_of_service() throws Exception {
    askWithKeys();
    // Each zone has a spare machine.
    applyOn(6);
    String machine = worker("bank-1").machine();
    machines.lose(machine);
    await("Kubernetes to notice", () -> !ControlPlane.isReady(pod("bank-1")));
    awaitDeposits();

    api.kubectl("taint node " + machine + " node.kubernetes.io/out-of-service=:NoExecute");
    awaitSettled(3);
    assertOrderly(4);
  }

  @Test
  void hung_jvm_is_restarted_in_about_a_minute() throws Exception {
    askWithKeys();
    applyOn(3);
    PodWorker hung = worker("bank-1");
    programs.run(List.of("sh", "-c", "kill -STOP " + hung.process().pid()), Map.of());
    Instant begin = Instant.now();
    await("the restart", () -> hung.restarts() == 1);
    long seconds = Duration.between(begin, Instant.now()).toSeconds();
    assertTrue(seconds < 90, seconds + " s");
    awaitSettled(3);
  }

  @Test
  void scaling_to_five_and_back_needs_only_replicas() throws Exception {
    api.kubectl("apply -f kubernetes/update-policy.yaml");
    applyOn(5);
    for (int replicas : List.of(5, 3, 5)) {
      api.kubectl("scale statefulset/bank --replicas=" + replicas);
      awaitSettled(replicas);
    }
    assertOrderly(7);
  }

  @Test
  void majority_returns_at_new_addresses_while_the_third_pod_is_listed_but_down() throws Exception {
    applyOn(3);
    stopClients();
    String first = worker("bank-1").machine();
    String second = worker("bank-2").machine();
    List.of(worker("bank-0").machine(), first, second).forEach(machines::lose);
    api.kubectl("delete node " + first + " " + second);
    api.kubectl("delete pod bank-1 bank-2 --force --wait=false");

    machines.add(2);
    await(
        "two pods",
        () -> ControlPlane.isReady(pod("bank-1")) && ControlPlane.isReady(pod("bank-2")));
    awaitDeposits();
    assertTrue(pod("bank-0").path("status").has("podIP"));
    assertOrderly(5);
  }

  @Test
  void network_policy_opens_the_ports_on_which_a_pod_listens() throws Exception {
    api.kubectl("apply -f kubernetes/network-policy.yaml -f kubernetes/bank.yaml");
    machines.add(1);
    await("three open ports", () -> !running().isEmpty() && running().get(0).ports().size() >= 3);

    JsonNode policy =
        api.get("/apis/networking.k8s.io/v1/namespaces/default/networkpolicies/bank").path("spec");
    assertEquals(
        policy.at("/ingress/0").findValues("port").stream().map(JsonNode::asInt).sorted().toList(),
        running().get(0).ports());
    assertEquals(policy.path("podSelector"), policy.at("/ingress/0/from/0/podSelector"));
    assertEquals(
        pod("bank-0").at("/metadata/labels/app"), policy.at("/podSelector/matchLabels/app"));
  }

  @Test
  void store_without_tls_gets_it_on_all_ports_and_keeps_its_data() throws Exception {
    applyOn(3);
    stopClients();
    api.kubectl("scale statefulset/bank --replicas=0");
    await("the end of all pods", () -> api.get(ControlPlane.PODS).path("items").isEmpty());

    createTlsSecrets();
    api.kubectl("apply -k kubernetes");
    awaitSettled(3);
    assertTlsBetweenNodes();
    assertOrderly(6);
  }

  /** Artery's port and Troupe's own both show the certificate, and ask for the caller's. */
  private void assertTlsBetweenNodes() throws Exception {
    for (int port : List.of(25520, 25530)) {
      String handshake =
          "openssl s_client -state -connect %s:%d -cert tls.crt -key tls.key -CAfile nodes-ca.crt </dev/null || true"
              .formatted(pod("bank-0").at("/status/podIP").asText(), port);
      String output = programs.run(List.of("sh", "-c", handshake), Map.of());
      assertTrue(
          output.contains("read server certificate request") && output.contains("Verification: OK"),
          output);
    }
  }

  /** Runs the commands of the manual. */
  private void createTlsSecrets() throws Exception {
    String request = "openssl req -x509 -newkey rsa:3072 -nodes ";
    programs.run(request + "-days 3650 -subj /CN=bank-ca -keyout nodes-ca.key -out nodes-ca.crt");
    programs.run(
        request
            + "-days 365 -subj /CN=bank-nodes -keyout tls.key -out tls.crt -CA nodes-ca.crt -CAkey"
            + " nodes-ca.key -addext basicConstraints=CA:FALSE");
    api.kubectl(
        "create secret generic bank-nodes-tls --from-file=tls.key --from-file=tls.crt"
            + " --from-file=ca.crt=nodes-ca.crt");

    programs.makeCertificate("bank", "DNS:*.bank-nodes.default.svc.cluster.local");
    String password = UUID.randomUUID().toString();
    programs.run(
        "openssl pkcs12 -export -in bank.crt -inkey bank.key -out node.p12 -passout pass:"
            + password);
    programs.run(
        Path.of(System.getProperty("java.home"), "bin", "keytool")
            + " -importcert -noprompt -file bank.crt -keystore trust.jks -storetype JKS -storepass"
            + " changeit");
    api.kubectl(
        "create secret generic bank-tls --from-file=node.p12 --from-file=ca.crt=bank.crt"
            + " --from-file=trust.jks --from-literal=password="
            + password);
  }

  @Test
  void tls_serves_the_nodes_and_probes_and_bootstrap_and_the_command() throws Exception {
    createTlsSecrets();
    machines.add(3);
    api.kubectl("apply -k kubernetes");
    beginStore();
    awaitSettled(3);
    assertEquals(List.of("HTTPS", "HTTPS", "HTTPS"), pod("bank-0").findValuesAsText("scheme"));
    assertTlsBetweenNodes();
    assertOperatorHasAccess();

    api.kubectl("uncordon " + drainMachineOf("bank-0"));
    awaitSettled(3);
    assertOrderly(4);
  }

  /** An entity's events need the token. */
  private void assertOperatorHasAccess() throws Exception {
    PodWorker pod = worker("bank-0");
    String events = pod.exec("troupe entity BankAccount bank-1-0");
    assertTrue(events.contains("Changed[cents=1]"), events);
    assertTrue(pod.get("/troupe/entity?type=BankAccount&id=bank-1-0").isEmpty());
    assertTrue(pod.get("/troupe/").orElseThrow().contains("<html"));
  }

  /** Leaves a pod pending, as no other machine is free. Returns the machine. */
  private String drainMachineOf(String pod) throws Exception {
    String machine = worker(pod).machine();
    api.kubectl("drain " + machine);
    awaitUnschedulable(pod);
    return machine;
  }

  private HttpResponse<String> evict(String pod) throws Exception {
    return api.send(
        "POST",
        ControlPlane.PODS + pod + "/eviction",
        """
        {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%s"}}\
        """
            .formatted(pod));
  }
}
