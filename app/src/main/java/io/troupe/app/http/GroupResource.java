package io.troupe.app.http;

import io.troupe.actors.Group;
import io.troupe.actors.GroupStatus;
import io.troupe.actors.MembersChangeException;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;

/** {@code /groups}: the groups of this node, and who their members are. */
final class GroupResource {
  private final Supplier<List<Group<?, ?, ?>>> groups;
  private final Predicate<NodeId> isMet;

  /**
   * @param isMet whether this node has met another one, or is it
   */
  GroupResource(Supplier<List<Group<?, ?, ?>>> groups, Predicate<NodeId> isMet) {
    this.groups = groups;
    this.isMet = isMet;
  }

  /** 200 with all groups that run here. */
  CompletionStage<HttpResponse> list() {
    List<CompletableFuture<Optional<GroupView>>> views =
        groups.get().stream()
            .map(group -> group.status().thenApply(GroupView::of))
            .map(view -> view.thenApply(Optional::of).exceptionally(stopped -> Optional.empty()))
            .map(CompletionStage::toCompletableFuture)
            .toList();
    return CompletableFuture.allOf(views.toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> Json.ok(views.stream().flatMap(view -> view.join().stream()).toList()));
  }

  /** 200 with what this node knows, or 404. */
  CompletionStage<HttpResponse> status(String name) {
    return find(name)
        .map(
            group ->
                group
                    .status()
                    .thenApply(status -> Json.ok(GroupView.of(status)))
                    .exceptionally(Problem::notRunning))
        .orElseGet(() -> unknown(name));
  }

  /**
   * Has the members changed: {@code voters=a,b,c} names all of them, {@code even=yes} allows that
   * they are an even number, {@code renewed=c} names one that has lost its disk, {@code alone=a}
   * this node, if it shall go on without the others. 200 when the group is certain to carry it out,
   * 404, 409 with the reason if nothing is changed, or 504 if that is unknown.
   */
  CompletionStage<HttpResponse> change(String name, Query query) {
    Optional<String> voters = query.get("voters");
    Optional<String> renewed = query.get("renewed");
    Optional<String> alone = query.get("alone");
    if (Stream.of(voters, renewed, alone).filter(Optional::isPresent).count() != 1) {
      throw new IllegalArgumentException(
          "Give exactly one of ?voters=node-1,node-2,node-3 or ?renewed=node-3 or ?alone=node-1.");
    }
    List<NodeId> named =
        Stream.of(voters.or(() -> renewed).or(() -> alone).get().split(",", -1))
            .map(NodeId::new)
            .toList();
    if (voters.isPresent() && named.size() % 2 == 0 && query.get("even").isEmpty()) {
      return CompletableFuture.completedFuture(
          new Problem(409, "Members not changed", GroupView.ofEvenNumber(named.size()))
              .toResponse());
    }
    Optional<NodeId> stranger = named.stream().filter(isMet.negate()).findFirst();
    if (stranger.isPresent()) {
      String why =
          "This node has never met "
              + stranger.get()
              + ": check that it is running, and that this is its node-id.";
      return CompletableFuture.completedFuture(
          new Problem(409, "Members not changed", why).toResponse());
    }
    return find(name)
        .map(
            group -> {
              if (alone.isPresent()) {
                return goOnAlone(group, named.get(0));
              }
              return renewed.isPresent()
                  ? group.renewMember(named.get(0))
                  : group.changeMembers(named);
            })
        .map(changed -> changed.handle(GroupResource::response))
        .orElseGet(() -> unknown(name));
  }

  /** Only the node that is meant may be asked: it is the one whose state is kept. */
  private static CompletionStage<Members> goOnAlone(Group<?, ?, ?> group, NodeId meant) {
    return group
        .status()
        .exceptionally(
            stopped -> {
              throw new MembersChangeException.Refused(
                  "group " + group.id() + " does not run on this node: " + stopped.getMessage());
            })
        .thenCompose(
            status -> {
              if (!status.node().equals(meant)) {
                throw new MembersChangeException.Refused(
                    "this node is " + status.node() + ": send the request to " + meant);
              }
              return group.goOnAlone();
            });
  }

  private static HttpResponse response(Members members, Throwable failure) {
    return failure == null
        ? Json.ok(members.toString())
        : Problem.notChanged("Members not changed", failure);
  }

  /** 202 if this node leads and asks another to do so, 404, or 409 with what to do instead. */
  CompletionStage<HttpResponse> transfer(String name, Query query) {
    Optional<NodeId> target = query.get("to").map(NodeId::new);
    return find(name)
        .map(group -> group.status().thenApply(status -> transfer(group, status, target)))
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

  private Optional<Group<?, ?, ?>> find(String name) {
    return groups.get().stream().filter(group -> group.id().value().equals(name)).findFirst();
  }

  private CompletionStage<HttpResponse> unknown(String name) {
    List<String> known = groups.get().stream().map(group -> group.id().value()).toList();
    return CompletableFuture.completedFuture(
        new Problem(404, "No such group", "This node has " + known + ", and no group " + name + ".")
            .toResponse());
  }
}
