package io.troupe.sharding.internal.entity.link;

import io.troupe.actors.spi.PeerLink;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.entity.RegionBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.ByteString;

/**
 * The traffic of regions with one incarnation of another node, in both directions. Messages arrive
 * at most once, and in order. Those that come while the dispatcher has other work share a batch, so
 * batches grow with the load. Thread-safe.
 */
public final class Link {
  private static final Logger LOG = LoggerFactory.getLogger(Link.class);

  /** The time between two checks for acknowledgements that are owed or missing. */
  public static final Duration TICK = Duration.ofMillis(50);

  /**
   * A few small batches are acknowledged after so many ticks, well before their sender gives up its
   * path. An acknowledgement through Artery costs more than the batches do.
   */
  static final int MAX_OWING_TICKS = BatchSender.MAX_SILENT_TICKS / 3;

  /** So many messages in each tick leave on their senders' threads, and wake no other. */
  static final int MAX_LONE_MESSAGES = 4;

  /** The bytes that a message adds to a batch, beside its own. */
  static final int FIELD_BYTES = 4;

  /**
   * The parts that the links of a node share.
   *
   * @param numbers gives a larger number each time, from 1
   * @param executor opens batches; never on the calling thread
   * @param whenIdle runs a task when that executor has no other work; never on the calling thread
   * @param nextTick runs a task after {@link #TICK}
   * @param batchBytes which only a batch of one message exceeds
   * @param queueBytes of the batches that wait, in each direction
   * @param minMessages for which a queue has room however large they are
   * @param open takes a batch that has arrived; may block
   * @param dropped takes a batch that has arrived and is not opened; must not block
   */
  public record Setup(
      NodeId self,
      LongSupplier numbers,
      Executor executor,
      Executor whenIdle,
      Executor nextTick,
      int batchBytes,
      int queueBytes,
      int minMessages,
      Consumer<RegionBatch> open,
      Consumer<RegionBatch> dropped) {}

  private final Setup setup;
  private final Consumer<Object> artery;
  private final BatchSender sender;
  private final Inbox inbox;
  private final List<ByteString> waiting = new ArrayList<>();
  private volatile PeerLink peer;
  private int waitingBytes;
  private long received;
  private long owedBytes;
  private int owingTicks;
  private int loneMessages;
  private boolean isFlushDue;
  private boolean isTickDue;
  private boolean isDropping;

  /**
   * @param artery sends a {@link Batch} to the node
   */
  public Link(Setup setup, PeerLink peer, Consumer<Object> artery) {
    this.setup = setup;
    this.peer = peer;
    this.artery = artery;
    this.sender =
        new BatchSender(
            () -> peer().connection(),
            batch -> artery.accept(new Batch(batch)),
            setup.batchBytes(),
            setup.queueBytes(),
            setup.minMessages());
    this.inbox = new Inbox(setup.queueBytes(), setup.minMessages(), setup.executor(), setup.open());
  }

  public PeerLink peer() {
    return peer;
  }

  /** Goes on with the same incarnation, which the gateway has forgotten and met again. */
  public void setPeer(PeerLink again) {
    peer = again;
  }

  /** Sends a message with the next batch. Returns false if too much is unacknowledged. */
  public synchronized boolean send(ByteString envelope) {
    if (sender.isFull()) {
      return false;
    }
    int bytes = envelope.size() + FIELD_BYTES;
    if (waitingBytes + bytes > setup.batchBytes()) {
      sendWaiting();
    }
    waiting.add(envelope);
    waitingBytes += bytes;
    if (mayLeaveAtOnce()) {
      loneMessages++;
      sendWaiting();
    } else if (!isFlushDue) {
      isFlushDue = true;
      setup.whenIdle().execute(this::flush);
    }
    return true;
  }

  /** The JDK would close a connection to which an interrupted thread writes. */
  private boolean mayLeaveAtOnce() {
    return !isFlushDue
        && loneMessages < MAX_LONE_MESSAGES
        && sender.isDirect()
        && !Thread.currentThread().isInterrupted();
  }

  private synchronized void flush() {
    isFlushDue = false;
    sendWaiting();
  }

  private void sendWaiting() {
    if (!waiting.isEmpty()) {
      sender.send(
          newBatch().setNumber(setup.numbers().getAsLong()).addAllEnvelopes(waiting).build());
      waiting.clear();
      waitingBytes = 0;
      tickSoon();
    }
  }

  private RegionBatch.Builder newBatch() {
    return RegionBatch.newBuilder()
        .setNode(setup.self().value())
        .setIncarnation(peer.ownIncarnation())
        .setToIncarnation(peer.incarnation())
        .setAcknowledged(received);
  }

  /** Takes a batch from either path. Does not block. */
  public synchronized void receive(RegionBatch batch) {
    take(batch);
    for (RegionBatch following : batch.getFollowingList()) {
      take(following);
    }
  }

  private void take(RegionBatch batch) {
    if (batch.getIncarnation() != peer.incarnation()
        || batch.getToIncarnation() != peer.ownIncarnation()) {
      return;
    }
    sender.onAcknowledged(batch.getAcknowledged());
    if (batch.getNumber() > 0 && (received == 0 || batch.getNumber() <= received)) {
      owingTicks = MAX_OWING_TICKS; // the sender is choosing its path
    }
    if (batch.getNumber() > received) {
      received = batch.getNumber();
      boolean isTaken = inbox.offer(batch);
      if (!isTaken) {
        setup.dropped().accept(batch);
      }
      if (!isTaken && !isDropping) {
        LOG.warn(
            "messages to entities from node {} are dropped: they come faster than they are"
                + " deserialized",
            batch.getNode());
      }
      isDropping = !isTaken;
    }
    if (batch.getNumber() > 0) {
      owedBytes += batch.getSerializedSize();
      tickSoon();
    }
  }

  private void tickSoon() {
    if (!isTickDue) {
      isTickDue = true;
      setup.nextTick().execute(this::tick);
    }
  }

  /**
   * A bare acknowledgement takes both paths, as nothing would show that one of them has failed. It
   * goes even if a batch has carried the same number: that batch may be on the failed path, and the
   * other node would then give up its good one.
   */
  private synchronized void tick() {
    isTickDue = false;
    loneMessages = 0;
    if (owedBytes > 0
        && (++owingTicks >= MAX_OWING_TICKS
            || owedBytes >= setup.batchBytes()
            || peer.connection().isEmpty())) {
      owedBytes = 0;
      owingTicks = 0;
      RegionBatch bare = newBatch().build();
      artery.accept(new Batch(bare));
      peer.connection().ifPresent(direct -> direct.send(bare.toByteArray()));
    }
    sender.tick();
    if (!sender.isIdle() || owedBytes > 0) {
      tickSoon();
    }
  }
}
