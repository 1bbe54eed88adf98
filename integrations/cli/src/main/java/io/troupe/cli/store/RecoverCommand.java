package io.troupe.cli.store;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.GroupView;
import io.troupe.cli.client.Job;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Polling;
import io.troupe.cli.client.Request;
import io.troupe.cli.client.StatusView;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.Confirmation;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code troupe recover}. */
@Command(
    name = "recover",
    mixinStandardHelpOptions = true,
    description = {
      "Restart the shards that have lost most of their disks for good. Loses writes.",
      "",
      "Stop the nodes whose disks are lost, and name every other node with --at. Each shard without"
          + " a majority goes on from one survivor; writes that this one lacks are lost. The"
          + " command compares the survivors, shows its plan, and asks. Nodes that were started on"
          + " stale disks are survivors.",
      "",
      "If each shard still has a majority, use `troupe nodes replace NODE`, which loses no write."
          + " If no survivor has a shard, use `troupe backup restore SOURCE`. If the disks are"
          + " whole and entities are wrong, see `troupe help mend`."
    })
public final class RecoverCommand implements Callable<Integer> {
  /** A survivor may run out of time while it waits for another one. */
  private static final int MAX_ROUNDS = 3;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();
  @Mixin private Confirmation confirmation = new Confirmation();

  @Option(
      names = "--order",
      paramLabel = "NODE",
      split = ",",
      description =
          "All survivors in this order, if a refusal asks for one. Default: the newest first.")
  private List<String> order = new ArrayList<>();

  @Override
  public Integer call() throws CommandFailure {
    try (Printer out = new Printer(spec)) {
      Map<String, NodeClient> clients = new LinkedHashMap<>();
      List<StatusView> views = survey(clients, out);
      if (!order.isEmpty()
          && !(order.size() == clients.size() && order.containsAll(clients.keySet()))) {
        throw CommandFailure.usage("--order must name each survivor once: " + clients.keySet());
      }
      RecoveryPlan plan = RecoveryPlan.of(views, order);
      if (plan.withoutSurvivor().contains(GroupView.RING)) {
        throw cannotRecover(plan);
      }
      // An earlier, broken-off recovery may have left replicas that nobody leads.
      boolean isAllLed =
          views.stream()
              .flatMap(view -> view.replicas().stream())
              .allMatch(replica -> replica.leader().isPresent());
      if (plan.groups().isEmpty() && plan.withoutSurvivor().isEmpty() && isAllLed) {
        out.line("nothing to recover: every group has a majority among " + plan.survivors());
        return ExitCode.OK;
      }
      show(plan, out);
      confirmation.require("Writes that only the other nodes have are lost for good.");
      List<NodeClient> inOrder =
          plan.survivors().stream().map(it -> Objects.requireNonNull(clients.get(it))).toList();
      callAll(inOrder, plan, out);
      NodeClient first = inOrder.get(0);
      long endNanos = System.nanoTime() + first.retryFor().toNanos();
      Polling.follow(first, out, () -> awaitLeaders(first.status(), plan, endNanos));
      if (!plan.withoutSurvivor().isEmpty()) {
        out.line("the other groups are recovered");
        throw cannotRecover(plan);
      }
      out.done(
          "every shard has a leader. Now start the lost nodes empty, or drain them, and follow"
              + " `troupe status`");
    }
    return ExitCode.OK;
  }

  /** Returns the status of each node that answers, and notes its client by its name. */
  private List<StatusView> survey(Map<String, NodeClient> clients, Printer out)
      throws CommandFailure {
    List<StatusView> views = new ArrayList<>();
    for (NodeClient client : connection.client().each()) {
      try {
        StatusView status = client.status();
        if (clients.putIfAbsent(status.self(), client) == null) {
          views.add(status);
        }
      } catch (CommandFailure e) {
        if (e.exitCode() != ExitCode.UNAVAILABLE) {
          throw e;
        }
        out.warning(
            client.address()
                + " does not answer, and is taken for lost: make sure that it does not run");
      }
    }
    if (views.isEmpty()) {
      throw new CommandFailure(
          ExitCode.UNAVAILABLE,
          "no node answers: start the survivors, or see `troupe status` for why");
    }
    List<String> unnamed =
        views.stream()
            .flatMap(view -> view.nodes().stream())
            .filter(node -> node.isReachable() && node.holds() > 0)
            .map(StatusView.Node::name)
            .filter(name -> !clients.containsKey(name))
            .distinct()
            .toList();
    if (!unnamed.isEmpty()) {
      throw new CommandFailure(
          ExitCode.NO,
          "the nodes %s run, too: add them to --at, or stop them if their disks were lost"
              .formatted(unnamed));
    }
    return views;
  }

  private static void show(RecoveryPlan plan, Printer out) {
    for (String node : plan.survivors()) {
      long count = plan.groups().stream().filter(lost -> lost.node().equals(node)).count();
      out.line("%s continues %d groups that have no majority".formatted(node, count));
    }
    for (RecoveryPlan.Lost lost : plan.groups()) {
      lost.newer()
          .ifPresent(newer ->
              out.warning(
                  "%s: %s has newer entries than %s; they are lost, too"
                      .formatted(lost.group(), newer, lost.node())));
    }
    if (!plan.withoutSurvivor().isEmpty()) {
      out.warning("no survivor has " + plan.withoutSurvivor());
    }
  }

  /** The survivors wait for each other, so all are started before one is awaited. */
  private static void callAll(List<NodeClient> survivors, RecoveryPlan plan, Printer out)
      throws CommandFailure {
    Request request = Request.post("/recover", Map.of("survivors", plan.survivors()));
    List<NodeClient> open = new ArrayList<>(survivors);
    boolean mayHaveChanged = false;
    for (int round = 1; !open.isEmpty(); round++) {
      List<CommandFailure> failures = new ArrayList<>();
      Map<NodeClient, Job> jobs = new LinkedHashMap<>();
      for (NodeClient survivor : open) {
        try {
          jobs.put(survivor, Job.start(survivor, request));
        } catch (CommandFailure e) {
          failures.add(e);
        }
      }
      for (Map.Entry<NodeClient, Job> job : jobs.entrySet()) {
        try {
          job.getValue().await(out);
          open.remove(job.getKey());
          mayHaveChanged = true;
        } catch (CommandFailure e) {
          failures.add(e);
        }
      }
      mayHaveChanged |= failures.stream().anyMatch(e -> e.exitCode() == ExitCode.UNKNOWN);
      if (!failures.isEmpty() && !mayHaveChanged) {
        throw failures.get(0);
      } else if (!failures.isEmpty() && round == MAX_ROUNDS) {
        throw new CommandFailure(
            ExitCode.UNKNOWN,
            "not done on %s; run this command again: %s"
                .formatted(open.get(0).address(), failures.get(0).getMessage()));
      }
    }
  }

  private static Optional<String> awaitLeaders(StatusView status, RecoveryPlan plan, long endNanos)
      throws CommandFailure {
    List<StatusView.Shard> shards =
        status.table().stream().filter(it -> !plan.withoutSurvivor().contains(it.group())).toList();
    long led = shards.stream().filter(StatusView.Shard::hasLeader).count();
    if (led < shards.size() && System.nanoTime() - endNanos >= 0) {
      throw new CommandFailure(
          ExitCode.UNKNOWN,
          "%d shards have no leader yet. Stop the nodes whose disks were lost, and run this command again. Problems: %s"
              .formatted(shards.size() - led, String.join("; ", status.problems())));
    }
    return led == shards.size()
        ? Optional.empty()
        : Optional.of(Printer.step("shards that have a leader", led, shards.size()));
  }

  private static CommandFailure cannotRecover(RecoveryPlan plan) {
    return new CommandFailure(
        ExitCode.NO,
        "no survivor has %s: bring back one of their nodes, or restore a backup"
            .formatted(plan.withoutSurvivor()));
  }
}
