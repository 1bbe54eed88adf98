package io.troupe.sharding.internal.entity;

import com.typesafe.config.Config;
import io.troupe.actors.spi.Cycle;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.Printable;
import io.troupe.persistence.internal.settings.Heap;
import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Measurements;
import io.troupe.sharding.internal.base.RemoteActors;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.pekko.AskReplies;
import io.troupe.sharding.internal.entity.EntityMessageSerializer.Reply;
import io.troupe.sharding.internal.entity.link.Link;
import io.troupe.sharding.internal.entity.link.Links;
import io.troupe.sharding.internal.entity.routing.RegionMessage;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.proto.entity.RegionBatch;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;
import scala.util.control.NonFatal;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/**
 * Serializes the messages of regions and the replies to asks for the {@link Links}, and
 * deserializes what these bring. A message is serialized on its sender's thread, and deserialized
 * on the dispatcher of regions. One that fails, fails alone. Thread-safe.
 */
final class BatchedTraffic {
  private static final Logger LOG = LoggerFactory.getLogger(BatchedTraffic.class);
  private static final String ARTERY = "pekko.remote.artery.advanced.";
  private static final String NOT_SERIALIZABLE = "they cannot be serialized";
  private static final String TOO_LARGE = "they are too large";
  private static final int MAX_BATCH_BYTES = 64 << 10;

  /** The usual bound of the batches that wait for one node, or from one node. */
  private static final int QUEUE_BYTES = 32 << 20;

  /** Bounds the cache of addresses: a node without shards may get a new one at each start. */
  private static final int MAX_ADDRESSES = 4096;

  /** A node's address, parsed once. */
  private record Remote(Address address, AskReplies.Destination destination) {}

  private final ReplicaHost host;
  private final NodeId self;
  private final Measurements measurements;
  private final Consumer<RegionMessage> regions;
  private final ExecutionContextExecutor dispatcher;
  private final EntityMessageSerializer serializer;
  private final AskReplies replies;
  private final Links links;
  private final Map<String, Remote> remotes = new ConcurrentHashMap<>();
  private final int maxFrameBytes;
  private final int batchBytes;

  /**
   * @param regions takes the messages for this node's regions
   */
  BatchedTraffic(
      ActorSystem<?> system,
      NodeId self,
      Measurements measurements,
      Consumer<RegionMessage> regions) {
    ExtendedActorSystem classic = (ExtendedActorSystem) system.classicSystem();
    Config config = system.settings().config();
    this.host = ReplicaHost.get(system);
    this.self = self;
    this.measurements = measurements;
    this.regions = regions;
    this.dispatcher = system.dispatchers().lookup(ShardingDispatcher.SELECTOR);
    this.serializer = new EntityMessageSerializer(classic);
    this.maxFrameBytes = Math.toIntExact(config.getBytes(ARTERY + "maximum-frame-size"));
    this.batchBytes = Math.min(MAX_BATCH_BYTES, maxFrameBytes / 2);
    this.links =
        new Links(
            host,
            new Link.Setup(
                self,
                new AtomicLong()::incrementAndGet,
                dispatcher,
                flush -> dispatcher.execute(() -> Cycle.atEnd(flush)),
                this::atNextTick,
                batchBytes,
                Heap.of(config).queue(QUEUE_BYTES),
                config.getInt(ARTERY + "outbound-message-queue-size"),
                this::open,
                this::countDropped),
            RegionTransport.PATH);
    this.replies = new AskReplies(classic, this::asker);
    // Artery would bring the same batch to this path.
    Consumer<RegionBatch> receiver =
        RemoteActors.maySelect(classic, RegionTransport.PATH) ? this::receive : this::countDropped;
    host.onDirectFrame(frame -> onFrame(frame, receiver));
  }

  private void atNextTick(Runnable task) {
    try {
      host.scheduler().scheduleOnce(Link.TICK, task, dispatcher);
    } catch (IllegalStateException terminated) {
      LOG.debug("batches are not acknowledged any more", terminated);
    }
  }

  /** Sends a message to a node that was met; or returns why it is dropped. */
  Optional<String> send(NodeId node, RegionMessage message) {
    Link link = links.to(node).orElse(null);
    if (link == null) {
      return Optional.of("their node is not known");
    }
    ByteString part;
    try {
      AskReplies.Destination destination = remote(link).destination();
      part = destination.write(() -> serializer.toPart(message));
    } catch (Throwable thrown) {
      rethrowIfFatal(thrown);
      // In Artery's words, which alerts may match.
      LOG.error("Failed to serialize message for node {}: {}", node, thrown.getMessage(), thrown);
      return Optional.of(NOT_SERIALIZABLE);
    }
    if (part.size() > maxFrameBytes) {
      LOG.error(
          "a message of {} to an entity of type {} cannot be sent to another node: its {} bytes"
              + " exceed {}maximum-frame-size. Raise that, or name the region in"
              + " large-message-destinations",
          message instanceof ToHost sent ? sent.message().message().getClass() : message.getClass(),
          Printable.of(message.origin().type()),
          part.size(),
          ARTERY);
      return Optional.of(TOO_LARGE);
    }
    return link.send(part)
        ? Optional.empty()
        : Optional.of("node " + node + " does not take them fast enough");
  }

  /** Returns what is wrong with a message that was dropped for a reason; empty if nothing is. */
  static Optional<String> faultOfMessage(String why) {
    return switch (why) {
      case NOT_SERIALIZABLE -> Optional.of("its serializer has thrown; this node's log says what");
      case TOO_LARGE -> Optional.of("it is too large for " + ARTERY + "maximum-frame-size");
      default -> Optional.empty();
    };
  }

  private Remote remote(Link link) {
    String address = link.peer().address();
    Remote remote = remotes.get(address);
    if (remote == null) {
      if (remotes.size() > MAX_ADDRESSES) {
        remotes.clear();
      }
      Address parsed = AddressFromURIString.parse(address);
      remote = new Remote(parsed, replies.destination(parsed, self.value()));
      remotes.put(address, remote);
    }
    return remote;
  }

  private Optional<AskReplies.Asker> asker(String node) {
    return linkTo(node).map(link -> new Asker(link, remote(link).address()));
  }

  private Optional<Link> linkTo(String node) {
    try {
      return links.to(new NodeId(node));
    } catch (IllegalArgumentException noName) {
      return Optional.empty();
    }
  }

  private final class Asker implements AskReplies.Asker {
    private final Link link;
    private final Address address;

    private Asker(Link link, Address address) {
      this.link = link;
      this.address = address;
    }

    @Override
    public Address address() {
      return address;
    }

    /**
     * Artery reports a reply that cannot be serialized, and has its own settings for large ones.
     */
    @Override
    public boolean reply(String name, Object reply) {
      Trace.Scope shared = Trace.NONE.enter(); // the ask has kept its trace
      try {
        ByteString part = serializer.toPart(new Reply(name, reply));
        return part.size() <= batchBytes && link.send(part);
      } catch (Throwable thrown) {
        rethrowIfFatal(thrown);
        return false;
      } finally {
        shared.close();
      }
    }
  }

  private void onFrame(byte[] frame, Consumer<RegionBatch> receiver) {
    try {
      receiver.accept(RegionBatch.parseFrom(frame));
    } catch (InvalidProtocolBufferException unreadable) {
      LOG.error("a batch of messages to entities cannot be read, and is dropped", unreadable);
    }
  }

  /** Takes a batch from another node. Does not block. */
  void receive(RegionBatch batch) {
    linkTo(batch.getNode()).ifPresent(link -> link.receive(batch));
  }

  private void open(RegionBatch batch) {
    for (ByteString part : batch.getEnvelopesList()) {
      open(part, batch.getNode());
    }
  }

  private void open(ByteString part, String node) {
    try {
      Object message = serializer.fromPart(part);
      if (message instanceof Reply reply) {
        replies.deliver(reply.replyTo(), reply.message());
      } else {
        regions.accept((RegionMessage) message);
      }
    } catch (Throwable thrown) {
      rethrowIfFatal(thrown);
      LOG.warn(
          "a message from node {} to or from an entity cannot be deserialized, and is dropped",
          node,
          thrown);
      countDropped(part);
    }
  }

  private void countDropped(RegionBatch batch) {
    batch.getEnvelopesList().forEach(this::countDropped);
  }

  private void countDropped(ByteString part) {
    EntityMessageSerializer.typeOf(part).ifPresent(type -> measurements.ofAnyType(type).dropped());
  }

  /** Serializers may throw checked exceptions and errors, which Artery survives too. */
  private static void rethrowIfFatal(Throwable thrown) {
    if (thrown instanceof Error error && !NonFatal.apply(error)) {
      throw error;
    }
  }
}
