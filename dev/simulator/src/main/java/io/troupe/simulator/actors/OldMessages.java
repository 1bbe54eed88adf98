package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.SupportTiming;
import io.troupe.sharding.internal.base.LeaseIds;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.WriteRows;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Request;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import io.troupe.simulator.actors.evidence.Change;
import io.troupe.simulator.actors.evidence.Commit;
import io.troupe.simulator.actors.evidence.LeaseTenures;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Has old messages arrive at the edge of each expiry, where chance would hardly ever put them.
 *
 * <p>When a shard ends a receipt, a timer, a hold or a lease, or forgets a request, the request
 * that had stored it arrives once more. And the network holds all messages of a node for just as
 * long as support or a request lasts. {@link LeaseClients} does the same to the holder of a lease.
 */
final class OldMessages implements Workload {
  /** Something that must happen sometimes in a suite of these runs (L4). */
  enum Case {
    REQUEST_REPEATED_AT_ITS_END,
    FORGOTTEN_REQUEST_REPEATED,
    HEARTBEAT_REPEATED_AT_EXPIRY,
    SEND_REPEATED_AT_EXPIRY,
    MESSAGES_HELD_TO_THE_EDGE
  }

  /** The letters of the keys of receipts, of sends and timers, and of holds. */
  private static final String ENDING = "RWb";

  private static final Duration SUPPORT = SupportTiming.DEFAULT.lease();

  /** As in {@link EntityScenario}. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

  /** Held messages arrive up to so long before or after an edge. */
  private static final long AROUND_NANOS = Duration.ofMillis(10).toNanos();

  /** Of the changes of one command, about so many are followed by an old message. */
  private static final int AT_ONCE = 16;

  private record Sender(int shard, long run) {}

  private final StoreSimulation world;
  private final RandomGenerator random;

  /** The commit that has stored each key that may end. */
  private final Map<ByteBuffer, Commit> origins = new HashMap<>();

  private final Map<Sender, Commit> lastRequests = new HashMap<>();
  private int cluster;

  OldMessages(StoreSimulation world) {
    this.world = world;
    this.random = world.stream("old messages");
  }

  @Override
  public void committed(Commit commit) {
    List<Change> changes = commit.changes();
    for (Change change : changes) {
      boolean isLease =
          change.kind() == 'd' && LeaseIds.includes(ShardKeys.idInState(change.key()));
      if (!isLease && ENDING.indexOf(change.kind()) < 0) {
        continue;
      }
      ByteBuffer key = ByteBuffer.wrap(change.key());
      Commit origin = change.after() == null ? origins.remove(key) : origins.put(key, commit);
      if (origin != null && isLease && isExpiry(change)) {
        repeat(origin, Case.HEARTBEAT_REPEATED_AT_EXPIRY);
      } else if (origin != null
          && change.after() == null
          && random.nextInt(changes.size()) < AT_ONCE) {
        repeat(origin, Case.REQUEST_REPEATED_AT_ITS_END);
        if (commit.command().hasExpireReceipts() && origin.rows().getKey().hasSend()) {
          handleAgain(origin, ShardKeys.sizedTextIn(change.key()));
        }
      }
    }
    if (commit.sent().hasRequest()) {
      repeatIfForgotten(commit);
    }
  }

  private static boolean isExpiry(Change lease) {
    StateRecord none = StateRecord.getDefaultInstance();
    return LeaseTenures.isExpiry(
        lease.before(StateRecord.parser()).orElse(none).getChange(),
        lease.after(StateRecord.parser()).orElse(none));
  }

  /** A request tells its shard to forget the sender's earlier requests. */
  private void repeatIfForgotten(Commit commit) {
    Request request = commit.sent().getRequest();
    Commit last = lastRequests.put(new Sender(commit.shard(), request.getRun()), commit);
    if (last != null
        && last.sent().getRequest().getNumber() < request.getOldest()
        && random.nextInt(10) == 0) {
      repeat(last, Case.FORGOTTEN_REQUEST_REPEATED);
    }
  }

  /** A sender repeats a request until it has an answer, so a copy may arrive at any time. */
  private void repeat(Commit old, Case what) {
    if (old.sent().hasRequest()) {
      soon(old.shard(), what, shard -> shard.group().write(old.sent()));
    }
  }

  /**
   * I40: an old copy of a send reaches its receiver, which has no receipt of it any more. The shard
   * must refuse the receiver's write.
   */
  private void handleAgain(Commit old, String receiver) {
    Rows.Builder rows = old.rows().toBuilder().clearSends().clearTimers().clearViews();
    if (rows.getSeen().getPassed() == Long.MAX_VALUE) {
      // The host has vouched for the first write. A copy has only the offset of its own read.
      rows.getSeenBuilder().setPassed(rows.getKey().getSend().getNumber());
    }
    Command write =
        Command.newBuilder()
            .setWriteRows(WriteRows.newBuilder().setPersistenceId(receiver).setRows(rows))
            .build();
    soon(
        old.shard(),
        Case.SEND_REPEATED_AT_EXPIRY,
        shard ->
            shard
                .write(write)
                .thenAccept(reply -> {
                  if (!reply.hasRefused()) {
                    world.fail("I40", receiver + " handles a send again after its receipt");
                  }
                }));
  }

  private void soon(int shard, Case what, Consumer<Shard> send) {
    int begunIn = cluster;
    world.after(
        0,
        () ->
            world
                .anyRunning(random)
                .flatMap(NodeProcess::shards)
                .filter(any -> begunIn == cluster)
                .ifPresent(shards -> {
                  world.count(what);
                  send.accept(shards.all().get(shard));
                }));
  }

  @Override
  public void restored(long backupNanos) {
    cluster++;
    origins.clear();
    lastRequests.clear();
  }

  @Override
  public void exercise() {
    long beatNanos = SupportTiming.DEFAULT.beat().toNanos();
    for (Duration edge : List.of(trustIn(SUPPORT), SUPPORT, REQUEST_TIMEOUT)) {
      world.burst();
      // Support runs from the last beat.
      Duration left = edge.minusNanos(random.nextLong(beatNanos));
      hold(world, random, world.anyProcess(random).node(), left);
      world.settle();
    }
  }

  /** A grant has two edges: where its holder stops trusting it, and where it ends. */
  static Duration trustIn(Duration grant) {
    return grant.multipliedBy(4).dividedBy(5);
  }

  /** Holds what a node sends, what it is sent, or both, for about so long, under load. */
  static void hold(StoreSimulation world, RandomGenerator random, NodeId node, Duration time) {
    long nanos = time.toNanos() + random.nextLong(-AROUND_NANOS, AROUND_NANOS);
    int directions = random.nextInt(3);
    world.noteFault();
    world.holdLinks(
        (from, to) ->
            (directions != 0 && from.equals(node)) || (directions != 1 && to.equals(node)),
        nanos);
    world.count(Case.MESSAGES_HELD_TO_THE_EDGE);
    world.load(Duration.ofNanos(nanos).plusSeconds(1));
    world.endLoad();
  }
}
