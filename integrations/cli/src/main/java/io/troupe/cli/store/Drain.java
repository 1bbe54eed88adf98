package io.troupe.cli.store;

import io.troupe.cli.client.GroupView;
import io.troupe.cli.client.NodeAddress;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Polling;
import io.troupe.cli.client.Request;
import io.troupe.cli.client.StatusView;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Drains a node, and waits until no group of the store needs it. */
final class Drain {
  private final NodeClient client;
  private final String node;
  private final Printer out;
  private final Set<String> namedAsAway = new HashSet<>();
  private int mostLeft;

  /** The node that last knew of the drain. Another one may not have heard of it yet. */
  private @Nullable NodeAddress witness;

  Drain(NodeClient client, String node, Printer out) {
    this.client = client;
    this.node = node;
    this.out = out;
  }

  void run() throws CommandFailure {
    client.send(Request.post("/nodes/" + Request.encoded(node) + "/drain"));
    Polling.follow(client, out, this::look);
  }

  private Optional<String> look() throws CommandFailure {
    StatusView status = client.status();
    for (StatusView.Node other : status.nodes()) {
      if (!other.isReachable()
          && !other.isDrained()
          && !other.name().equals(node)
          && namedAsAway.add(other.name())) {
        out.warning(
            other.name() + " is unreachable: shards that need it wait until it is back or drained");
      }
    }
    Optional<StatusView.Node> row = status.node(node);
    if (row.isPresent() && !row.get().isDrained()) {
      if (client.address().equals(witness)) {
        throw new CommandFailure(ExitCode.NO, node + " was admitted again before it was empty");
      }
      return Optional.of("waiting until " + client.address() + " has heard of the drain");
    }
    witness = client.address();
    int left = row.map(StatusView.Node::holds).orElse(0) + (isInRing(status) ? 1 : 0);
    mostLeft = Math.max(mostLeft, left);
    if (left > 0) {
      return Optional.of(
          Printer.step(node + ": replicas moved to other nodes", mostLeft - left, mostLeft)
              + " (they keep moving after Ctrl-C)");
    }
    finish();
    return Optional.empty();
  }

  private boolean isInRing(StatusView status) throws CommandFailure {
    return status.ringVoters().isEmpty()
        ? groupsOfNode().stream().anyMatch(group -> group.group().equals(GroupView.RING))
        : status.ringVoters().contains(node);
  }

  private void finish() throws CommandFailure {
    List<GroupView> own = groupsOfNode().stream().filter(GroupView::isOwn).toList();
    out.done(node + " holds no shards, and can be stopped");
    for (GroupView group : own) {
      out.warning(
          "it is still a member of the group %s: if it leaves for good, first run `troupe group remove %s --node %s`"
              .formatted(group.group(), group.group(), node));
    }
  }

  private List<GroupView> groupsOfNode() throws CommandFailure {
    return client.groups().stream().filter(group -> group.voters().contains(node)).toList();
  }
}
