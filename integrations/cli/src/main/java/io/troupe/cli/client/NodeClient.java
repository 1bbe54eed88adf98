package io.troupe.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Asks one of several nodes: the one that answered last, or else the next that does. A change goes
 * to another node only if the first has certainly not begun it. Not thread-safe.
 */
public final class NodeClient {
  private static final Comparator<GroupView> BY_KNOWLEDGE =
      Comparator.comparing(GroupView::isCurrent)
          .thenComparingLong(GroupView::term)
          .thenComparing(GroupView::isLeader)
          .thenComparingLong(GroupView::lastIndex);

  private final Exchange exchange;
  private final List<NodeAddress> addresses;
  private final Duration retryFor;
  private final Set<NodeAddress> silent = new HashSet<>();
  private int current;
  private boolean wasBusy;

  NodeClient(Exchange exchange, List<NodeAddress> addresses, Duration retryFor) {
    this.exchange = exchange;
    this.addresses = addresses;
    this.retryFor = retryFor;
  }

  /** Returns the node that answered last. */
  public NodeAddress address() {
    return addresses.get(current);
  }

  /** Returns a client that asks only the node that answered last. */
  public NodeClient pinned() {
    return only(address());
  }

  /** Returns a client for each node. */
  public List<NodeClient> each() {
    return addresses.stream().map(this::only).toList();
  }

  private NodeClient only(NodeAddress node) {
    return new NodeClient(exchange, List.of(node), retryFor);
  }

  /** Returns how long work is followed without an answer. */
  public Duration retryFor() {
    return retryFor;
  }

  /** Returns whether the last request, which has failed so, may succeed later. */
  public boolean isTemporary(CommandFailure failure) {
    return failure.exitCode() == ExitCode.UNAVAILABLE || wasBusy;
  }

  public StatusView status() throws CommandFailure {
    return new StatusView(send(Request.get("/status")));
  }

  public List<GroupView> groups() throws CommandFailure {
    return Json.list(send(Request.get("/groups")), GroupView::of);
  }

  public GroupView group(String name) throws CommandFailure {
    return GroupView.of(send(Request.get("/groups/" + Request.encoded(name))));
  }

  /**
   * Returns a group as its leader knows it, or else the node that knows it best. That node is asked
   * first from now on. A node that has not answered such a call is left out of later ones.
   */
  public GroupView bestViewOf(String name) throws CommandFailure {
    GroupView best = null;
    int first = current;
    for (int tried = 0; tried < addresses.size() && (best == null || !best.isLeader()); tried++) {
      int at = (first + tried) % addresses.size();
      GroupView view = viewAt(addresses.get(at), name).orElse(null);
      if (view != null && (best == null || BY_KNOWLEDGE.compare(view, best) > 0)) {
        best = view;
        current = at;
      }
    }
    return best == null ? group(name) : best; // which says why no node has answered
  }

  private Optional<GroupView> viewAt(NodeAddress node, String name) {
    try {
      return silent.contains(node) ? Optional.empty() : Optional.of(only(node).group(name));
    } catch (CommandFailure e) {
      if (e.exitCode() == ExitCode.UNAVAILABLE) {
        silent.add(node);
      }
      return Optional.empty();
    }
  }

  /** Returns the body of an answer that means "done", and fails otherwise. */
  public JsonNode send(Request request) throws CommandFailure {
    return answerTo(request).orFail(request);
  }

  /** Returns the first answer, whatever its status. "Not now" counts only if there is no other. */
  public Answer answerTo(Request request) throws CommandFailure {
    wasBusy = false;
    List<String> reasons = new ArrayList<>();
    Answer notNow = null;
    for (int tried = 0; tried < addresses.size(); tried++) {
      try {
        Answer answer = request.sendTo(address(), exchange);
        if (!answer.isNotNow()) {
          wasBusy = answer.isBusy();
          return answer;
        }
        notNow = answer;
      } catch (CommandFailure e) {
        if (e.exitCode() != ExitCode.UNAVAILABLE) {
          throw e;
        }
        reasons.add(String.valueOf(e.getMessage()));
      }
      current = (current + 1) % addresses.size();
    }
    if (notNow != null) {
      wasBusy = true;
      return notNow;
    }
    String others = reasons.size() == 1 ? "" : " (nor does any other of " + addresses + " answer)";
    throw new CommandFailure(ExitCode.UNAVAILABLE, reasons.get(0) + others);
  }
}
