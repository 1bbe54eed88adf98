package io.troupe.management.internal.routes;

import io.troupe.actors.Group;
import io.troupe.actors.GroupStatus;
import io.troupe.actors.MembersChangeException;
import io.troupe.actors.Troupe;
import io.troupe.actors.spi.Stages;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.sharding.spi.StorePresence;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The groups of this node, and changes of their members and leaders. */
public final class GroupRoutes {
  private final ActorSystem<?> system;
  private final Store store;

  public GroupRoutes(ActorSystem<?> system, Store store) {
    this.system = system;
    this.store = store;
  }

  public void addTo(Router router) {
    // Answers the [groups](#groups) on this node.
    router.get("/troupe/groups", Access.OPEN, call -> list());
    // Answers one group.
    router.get("/troupe/groups/{name}", Access.OPEN, call -> status(call.segment("name")));
    // Takes `?voters=a,b,c`, `?renewed=c` or `?alone=a`, and answers the members as a text.
    // `&even=yes` allows an even number. With `&from=a,b`, 409 unless the leader has these members;
    // `?from=a,b` alone only checks that. The store's own groups take no `?voters`.
    router.put("/troupe/groups/{name}/members", call -> change(call.segment("name"), call));
    // Takes `?to=NODE`. Answers 202: the leader, which must be the node asked, tries to transfer
    // leadership.
    router.put("/troupe/groups/{name}/leader", call -> transfer(call.segment("name"), call));
  }

  /** 200 with all groups that run here. */
  private CompletionStage<HttpResponse> list() {
    List<CompletableFuture<Optional<GroupView>>> views =
        troupe().groups().stream()
            .map(group -> group.status().thenApply(GroupView::of))
            .map(view -> view.thenApply(Optional::of).exceptionally(stopped -> Optional.empty()))
            .map(CompletionStage::toCompletableFuture)
            .toList();
    return CompletableFuture.allOf(views.toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> Json.ok(views.stream().flatMap(view -> view.join().stream()).toList()));
  }

  /** 200 with what this node knows, or 404. */
  private CompletionStage<HttpResponse> status(String name) {
    return find(name)
        .map(group ->
            group
                .status()
                .thenApply(status -> Json.ok(GroupView.of(status)))
                .exceptionally(Problem::groupNotRunning))
        .orElseGet(() -> unknown(name));
  }

  /**
   * Has the members changed: {@code voters=a,b,c} names all of them, {@code from=a,b} those that
   * the leader must have now (alone, it only checks that), {@code even=yes} allows that they are an
   * even number, {@code renewed=c} names one that has lost its disk, {@code alone=a} this node, if
   * it shall go on without the others. 200 when the group is certain to carry it out, 404, 409 with
   * the reason if nothing is changed, or 504 if that is unknown.
   */
  private CompletionStage<HttpResponse> change(String name, Call call) {
    Optional<String> voters = call.parameter("voters");
    Optional<String> renewed = call.parameter("renewed");
    Optional<String> alone = call.parameter("alone");
    Optional<List<NodeId>> from = call.parameter("from").map(GroupRoutes::nodes);
    long given = Stream.of(voters, renewed, alone).filter(Optional::isPresent).count();
    if (given == 0 && from.isPresent()) {
      List<NodeId> same = from.get().stream().distinct().toList();
      return answer(name, group -> group.changeMembers(same, same));
    } else if (given != 1) {
      return Problem.badRequest(
              "Give exactly one of ?voters=node-1,node-2,node-3 or ?renewed=node-3 or"
                  + " ?alone=node-1.")
          .toStage();
    }
    if (from.isPresent() && voters.isEmpty()) {
      return Problem.badRequest("Give ?from alone, or together with ?voters.").toStage();
    }
    if (voters.isPresent() && StorePresence.isGroupOfStore(name) && !store.isAbsent()) {
      return notChanged(
              "The group "
                  + name
                  + " belongs to the store, which places its replicas itself. Use `troupe nodes"
                  + " drain NODE`, `troupe nodes admit NODE` or `troupe replicas`.")
          .toStage();
    }
    List<NodeId> named = nodes(voters.or(() -> renewed).or(() -> alone).get());
    int size = named.size();
    if (voters.isEmpty() && size > 1) {
      return Problem.badRequest("?renewed and ?alone each name one node.").toStage();
    } else if (size % 2 == 0 && !call.parameter("even").equals(Optional.of("yes"))) {
      return notChanged(
              "%d members tolerate the loss of %d, no more than %d members do. Use an odd number, or add even=yes."
                  .formatted(size, (size - 1) / 2, size - 1))
          .toStage();
    }
    Optional<NodeId> stranger = named.stream().filter(node -> !isMet(node)).findFirst();
    if (stranger.isPresent()) {
      String why =
          "This node has never met "
              + stranger.get()
              + ": check that it is running, and that this is its node-id.";
      return notChanged(why).toStage();
    }
    return answer(
        name,
        group -> {
          if (alone.isPresent()) {
            return goOnAlone(group, named.get(0));
          } else if (from.isPresent()) {
            return group.changeMembers(from.get().stream().distinct().toList(), named);
          }
          return renewed.isPresent() ? group.renewMember(named.get(0)) : group.changeMembers(named);
        });
  }

  private CompletionStage<HttpResponse> answer(
      String name, Function<Group<?, ?, ?>, CompletionStage<Members>> change) {
    return find(name)
        .map(change)
        .map(changed -> changed.handle(GroupRoutes::response))
        .orElseGet(() -> unknown(name));
  }

  private static List<NodeId> nodes(String names) {
    return Stream.of(names.split(",", -1)).map(Call::nodeId).toList();
  }

  /** Only the node that is meant may be asked: it is the one whose state is kept. */
  private static CompletionStage<Members> goOnAlone(Group<?, ?, ?> group, NodeId meant) {
    return group
        .status()
        .exceptionally(stopped -> {
          throw new MembersChangeException.Refused(
              "group " + group.id() + " does not run on this node: " + stopped.getMessage());
        })
        .thenCompose(status -> {
          if (!status.node().equals(meant)) {
            throw new MembersChangeException.Refused(
                "this node is " + status.node() + ": send the request to " + meant);
          }
          return group.goOnAlone();
        });
  }

  private static HttpResponse response(Members members, Throwable failure) {
    return failure == null ? Json.ok(members.toString()) : problemOf(failure).toResponse();
  }

  /** Returns 409 if nothing is changed, and 504 if that is unknown. */
  static Problem problemOf(Throwable failure) {
    return switch (Stages.causeOf(failure)) {
      case MembersChangeException.Refused refused ->
          notChanged(String.valueOf(refused.getMessage()));
      case MembersChangeException unknown ->
          Problem.changeUnknown(String.valueOf(unknown.getMessage()));
      case Throwable other -> throw new CompletionException(other);
    };
  }

  private static Problem notChanged(String why) {
    return new Problem(409, "Members not changed", why);
  }

  /** 202 if this node leads and asks another to do so, 404, or 409 with what to do instead. */
  private CompletionStage<HttpResponse> transfer(String name, Call call) {
    Optional<NodeId> target = call.parameter("to").map(Call::nodeId);
    return find(name)
        .map(group ->
            group
                .status()
                .thenApply(status -> transfer(group, status, target))
                .exceptionally(Problem::groupNotRunning))
        .orElseGet(() -> unknown(name));
  }

  private static HttpResponse transfer(
      Group<?, ?, ?> group, GroupStatus status, Optional<NodeId> target) {
    List<NodeId> members = status.members().next();
    if (!status.leader().equals(Optional.of(status.node()))) {
      String who = status.leader().map(NodeId::value).orElse("nobody");
      return new Problem(
              409,
              "Not the leader",
              "This node is " + status.node() + ", but " + who + " leads: ask that node.")
          .toResponse();
    } else if (target.isPresent() && !members.contains(target.get())) {
      return new Problem(
              409,
              "No member",
              target.get() + " is not a member of " + group.id() + ", only " + members + " are.")
          .toResponse();
    }
    group.transferLeadership(target);
    return HttpResponse.create().withStatus(202);
  }

  private Troupe troupe() {
    return Troupe.get(system);
  }

  private boolean isMet(NodeId node) {
    return troupe().self().equals(Optional.of(node)) || troupe().addressOf(node).isPresent();
  }

  private Optional<Group<?, ?, ?>> find(String name) {
    return troupe().groups().stream().filter(group -> group.id().value().equals(name)).findFirst();
  }

  private CompletionStage<HttpResponse> unknown(String name) {
    List<String> known = troupe().groups().stream().map(group -> group.id().value()).toList();
    return CompletableFuture.completedFuture(
        new Problem(404, "No such group", "This node has " + known + ", and no group " + name + ".")
            .toResponse());
  }
}
