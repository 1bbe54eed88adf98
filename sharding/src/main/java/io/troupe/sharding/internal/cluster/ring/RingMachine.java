package io.troupe.sharding.internal.cluster.ring;

import io.troupe.actors.SnapshotWriter;
import io.troupe.actors.StateMachine;
import io.troupe.sharding.internal.proto.ring.AuditKey;
import io.troupe.sharding.internal.proto.ring.Begun;
import io.troupe.sharding.internal.proto.ring.FoundByCommand;
import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.Member;
import io.troupe.sharding.internal.proto.ring.Move;
import io.troupe.sharding.internal.proto.ring.Moves;
import io.troupe.sharding.internal.proto.ring.Proposal;
import io.troupe.sharding.internal.proto.ring.Refill;
import io.troupe.sharding.internal.proto.ring.Replacement;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingQuery;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.ring.SetReplicas;
import io.troupe.sharding.internal.proto.ring.Table;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The state machine of the ring group. A cluster is founded when a majority of its founding nodes
 * propose the same: a node whose configuration has a mistake founds nothing. Every command is
 * answered by the state after it, and is harmless to repeat.
 */
final class RingMachine implements StateMachine<RingCommand, RingQuery, RingState> {
  private final Consumer<RingState> onChange;
  private RingState state = RingState.getDefaultInstance();

  /**
   * @param onChange told of each new state; must return at once
   */
  RingMachine(Consumer<RingState> onChange) {
    this.onChange = onChange;
  }

  @Override
  public RingState apply(RingCommand command, long index) {
    RingState next =
        switch (command.getBodyCase()) {
          case PROPOSE -> propose(command.getPropose());
          case FOUND_BY_COMMAND -> found(command.getFoundByCommand());
          case PUBLISH -> publish(command.getPublish(), command.getMillis());
          case JOIN -> join(command.getJoin());
          case DRAIN -> drain(command.getDrain());
          case ADMIT -> admit(command.getAdmit());
          case REPLACE -> without(command.getReplace()).build();
          case GIVE_BACK -> giveBack(command.getGiveBack());
          case BEGIN -> begin(command.getBegin());
          case FINISH -> finish(command.getFinish());
          case BEGUN -> begun(command.getBegun());
          case KEEPERS ->
              state.toBuilder()
                  .clearKeepers()
                  .addAllKeepers(command.getKeepers().getNodesList())
                  .build();
          case REFILL -> refill(command.getRefill());
          case REPLACEMENT -> replacement(command.getReplacement());
          case SET_REPLICAS -> setReplicas(command.getSetReplicas());
          case RESTORED -> state.toBuilder().setIsRestored(true).clearAwaitsRestore().build();
          case AUDIT_KEY -> auditKey(command.getAuditKey());
          case ERASED -> ErasureRecords.erased(state, command.getErased());
          case SCRUBBED -> ErasureRecords.scrubbed(state, command.getScrubbed());
          case BEGIN_BACKUP -> BackupTurns.begin(state, command.getBeginBackup());
          case END_BACKUP -> BackupTurns.end(state, command.getEndBackup());
          case BODY_NOT_SET ->
              throw new IllegalStateException(
                  "a command of a later release of Troupe: upgrade this node");
        };
    if (!next.equals(state)) {
      state = next.toBuilder().setVersion(state.getVersion() + 1).build();
      onChange.accept(state);
    }
    return state;
  }

  private RingState propose(Proposal proposal) {
    if (state.hasFounding()) {
      return state;
    }
    RingState.Builder next = RingState.newBuilder().setVersion(state.getVersion());
    state.getProposalsList().stream()
        .filter(earlier -> !earlier.getNode().equals(proposal.getNode()))
        .forEach(next::addProposals);
    next.addProposals(proposal);
    Founding founding = proposal.getFounding();
    long equal =
        next.getProposalsList().stream()
            .filter(each -> each.getFounding().equals(founding))
            .count();
    return equal > founding.getMembersCount() / 2
        ? next.clearProposals().setFounding(founding).build()
        : next.build();
  }

  /** The first command wins. Its node has seen that all founding nodes have the same settings. */
  private RingState found(FoundByCommand command) {
    return state.hasFounding()
        ? state
        : RingState.newBuilder()
            .setVersion(state.getVersion())
            .setFounding(command.getFounding())
            .setFoundedBy(command.getCommand())
            .setAwaitsRestore(command.getIsForRestore())
            .setIsRestored(command.getIsForRestore())
            .build();
  }

  /** The founding nodes hold the shards, and keep this state. */
  private RingState publish(Table table, long millis) {
    if (!state.hasFounding() || state.hasTable()) {
      return state;
    }
    List<Member> members = state.getFounding().getMembersList();
    return state.toBuilder()
        .setTable(table)
        .setFoundedMillis(millis)
        .addAllMembers(members)
        .addAllKeepers(members.stream().map(Member::getNode).toList())
        .build();
  }

  private RingState join(Member member) {
    if (!state.hasTable() || state.getDrainedList().contains(member.getNode())) {
      return state;
    }
    List<Member> members = new ArrayList<>(state.getMembersList());
    members.removeIf(each -> each.getNode().equals(member.getNode()));
    members.add(member);
    members.sort(Comparator.comparing(Member::getNode));
    return state.toBuilder().clearMembers().addAllMembers(members).build();
  }

  private RingState auditKey(AuditKey key) {
    return key.getIsRestored() || state.getAuditKey().isEmpty()
        ? state.toBuilder().setAuditKey(key.getKey()).build()
        : state;
  }

  private RingState drain(String node) {
    RingState.Builder next = without(node);
    return next.getMembersCount() < state.getMembersCount() ? next.addDrained(node).build() : state;
  }

  private RingState admit(String node) {
    List<String> drained = new ArrayList<>(state.getDrainedList());
    drained.remove(node);
    return state.toBuilder().clearDrained().addAllDrained(drained).build();
  }

  private RingState refill(Refill refill) {
    Set<String> nodes = new LinkedHashSet<>(state.getRefilledList());
    if (refill.getIsUnderWay()) {
      nodes.add(refill.getNode());
    } else {
      nodes.remove(refill.getNode());
    }
    return state.toBuilder().clearRefilled().addAllRefilled(nodes).build();
  }

  private RingState replacement(Replacement next) {
    Replacement last = state.getReplacement();
    return next.getMillis() > last.getMillis()
            || next.equals(last.toBuilder().setIsDone(true).build())
        ? state.toBuilder().setReplacement(next).build()
        : state;
  }

  /** With fewer members than replicas, no member could be drained or replaced. */
  private RingState setReplicas(SetReplicas change) {
    int now = RingRecords.replicas(state);
    boolean isPossible =
        change.getTo() >= 1 && change.getTo() <= Math.max(now, state.getMembersCount());
    return state.hasTable() && change.getFrom() == now && isPossible
        ? state.toBuilder().setReplicas(change.getTo()).build()
        : state;
  }

  /** A member stays one if its shards would have fewer replicas without it. */
  private RingState.Builder without(String node) {
    RingState.Builder next = state.toBuilder();
    if (RingRecords.canSpareOne(state)) {
      next.clearMembers().addAllMembers(membersBut(node));
    }
    return next;
  }

  private RingState giveBack(String node) {
    return SecondNode.of(state).filter(second -> second.value().equals(node)).isPresent()
        ? state.toBuilder().clearMembers().addAllMembers(membersBut(node)).build()
        : state;
  }

  private List<Member> membersBut(String node) {
    return state.getMembersList().stream().filter(each -> !each.getNode().equals(node)).toList();
  }

  private RingState begin(Moves begun) {
    if (begun.getEpoch() != state.getTable().getEpoch()) {
      return state;
    }
    Map<Integer, Move> moves = new TreeMap<>();
    state.getMovesList().forEach(move -> moves.put(move.getShard(), move));
    begun.getMovesList().forEach(move -> moves.put(move.getShard(), move));
    return state.toBuilder().clearMoves().addAllMoves(moves.values()).build();
  }

  /** Counts if these are the nodes that the shard was to have. */
  private RingState finish(Move finished) {
    RingState.Builder next = state.toBuilder().clearMoves();
    for (Move move : state.getMovesList()) {
      if (isSame(move, finished)) {
        next.getTableBuilder()
            .setEpoch(state.getTable().getEpoch() + 1)
            .setRows(move.getShard(), move.getRow().toBuilder().setMoved(true));
      } else {
        next.addMoves(move);
      }
    }
    return next.build();
  }

  private RingState begun(Begun begun) {
    RingState.Builder next = state.toBuilder();
    for (int shard : begun.getShardsList()) {
      if (shard >= 0 && shard < state.getTable().getRowsCount()) {
        next.getTableBuilder().getRowsBuilder(shard).setHasBegun(true);
      }
    }
    return next.build();
  }

  private static boolean isSame(Move move, Move other) {
    return move.getShard() == other.getShard()
        && new HashSet<>(move.getRow().getNodesList())
            .equals(new HashSet<>(other.getRow().getNodesList()));
  }

  @Override
  public RingState query(RingQuery query) {
    return query.getKnown() > 0 && query.getKnown() == state.getVersion()
        ? RingState.newBuilder()
            .setVersion(state.getVersion())
            .setFoundedMillis(state.getFoundedMillis())
            .build()
        : state;
  }

  @Override
  public SnapshotWriter snapshot() {
    return state::writeTo;
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    state = RingState.parseFrom(snapshot);
    onChange.accept(state);
  }
}
