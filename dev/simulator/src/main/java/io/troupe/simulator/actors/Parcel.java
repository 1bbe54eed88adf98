package io.troupe.simulator.actors;

import io.troupe.actors.internal.wire.BulkChunk;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Item;
import io.troupe.actors.internal.wire.RaftItem;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.support.Beat;
import io.troupe.sharding.internal.entity.link.Batch;
import io.troupe.sharding.internal.proto.entity.RegionBatch;
import io.troupe.sharding.internal.proto.entity.RegionEnvelope;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/** A message from one node to an actor of another, as the bytes that Artery would send. */
final class Parcel {
  static final String GATEWAY = "/system/troupe/gateway";
  private static final String TRANSPORT = "/system/troupe-entities";

  private final Object message;
  private final String path;
  private final int serializer;
  private final String manifest;
  private final Bytes bytes;
  private final long number;
  private Runnable onArrival = () -> {};
  private boolean hasArrived;

  /**
   * Serializes a message.
   *
   * @param path of the actor that is meant
   * @param number is larger for later parcels
   */
  Parcel(ActorSystem<?> sender, String path, Object message, long number) {
    this.number = number;
    Serialization serialization = SerializationExtension.get(Adapter.toClassic(sender));
    Serializer chosen = serialization.findSerializerFor(message);
    this.message = message;
    this.path = path;
    this.serializer = chosen.identifier();
    this.manifest = Serializers.manifestFor(chosen, message);
    this.bytes = Bytes.wrap(chosen.toBinary(message));
  }

  /** Gives the message to an actor of {@code receiver}, unless it may not arrive again. */
  void deliverTo(ActorSystem<?> receiver) {
    if (hasArrived && !mayArriveAgain()) {
      return;
    }
    hasArrived = true;
    onArrival.run();
    Object copy =
        SerializationExtension.get(Adapter.toClassic(receiver))
            .deserialize(bytes.sharedArray(), serializer, manifest)
            .get();
    ActorRefResolver.get(receiver)
        .<Object>resolveActorRef("pekko://" + receiver.name() + path)
        .tell(copy);
  }

  /** Has a task run each time that the message reaches a process. Returns this parcel. */
  Parcel whenArriving(Runnable task) {
    onArrival = task;
    return this;
  }

  boolean isFor(String actorPath) {
    return path.equals(actorPath);
  }

  /** Returns the size of the message, without the headers of a transport. */
  int sizeBytes() {
    return bytes.size();
  }

  /** Returns how many bytes of bulk calls it carries. */
  int bulkCallBytes() {
    return message instanceof Envelope envelope
        ? envelope.items().stream()
            .mapToInt(item -> item instanceof BulkChunk chunk ? chunk.bytes().size() : 0)
            .sum()
        : 0;
  }

  long number() {
    return number;
  }

  /** Artery keeps the order of messages to one actor, and regions rely on that; Raft does not. */
  boolean keepsOrder() {
    return isOfRegions();
  }

  /** Returns whether it carries messages to entities, or their replies. */
  boolean isOfRegions() {
    return path.equals(TRANSPORT);
  }

  /** Returns this parcel without what it has for one group. */
  Parcel without(GroupId group, ActorSystem<?> sender) {
    return without(item -> item.addressee().name().equals(group), sender);
  }

  /** Returns this parcel without the messages that carry entries of a log. */
  Parcel withoutFrames(ActorSystem<?> sender) {
    return without(Parcel::hasFrames, sender);
  }

  private Parcel without(Predicate<Item> isLost, ActorSystem<?> sender) {
    return message instanceof Envelope all
        ? with(all, all.items().stream().filter(isLost.negate()).toList(), all.beat(), sender)
        : this;
  }

  /** Returns this parcel without the beat by which its node gives support and asks for it. */
  Parcel withoutBeat(ActorSystem<?> sender) {
    return message instanceof Envelope all
        ? with(all, all.items(), Optional.empty(), sender)
        : this;
  }

  private Parcel with(Envelope all, List<Item> items, Optional<Beat> beat, ActorSystem<?> sender) {
    Envelope rest =
        new Envelope(
            all.from(),
            all.fromIncarnation(),
            all.to(),
            items,
            beat,
            all.level(),
            all.round(),
            all.histories());
    return new Parcel(sender, path, rest, number).whenArriving(onArrival);
  }

  /** Artery repeats no message, and requests of clients rely on that; Raft does not. */
  private boolean mayArriveAgain() {
    return message instanceof Envelope envelope
        && envelope.items().stream().allMatch(item -> item instanceof RaftItem);
  }

  /** Shows the messages between replicas that it carries. */
  void forEachRaftMessage(BiConsumer<GroupId, RaftMessage> viewer) {
    if (message instanceof Envelope envelope) {
      for (var item : envelope.items()) {
        if (item instanceof RaftItem raft) {
          viewer.accept(raft.group(), raft.message());
        }
      }
    }
  }

  /** Returns this parcel without the replies to asks. */
  Parcel withoutReplies(ActorSystem<?> sender) {
    return message instanceof Batch batch
        ? new Parcel(sender, path, new Batch(withoutReplies(batch.content())), number)
        : this;
  }

  private static RegionBatch withoutReplies(RegionBatch batch) {
    return batch.toBuilder()
        .clearEnvelopes()
        .addAllEnvelopes(batch.getEnvelopesList().stream().filter(it -> !isReply(it)).toList())
        .clearFollowing()
        .addAllFollowing(batch.getFollowingList().stream().map(Parcel::withoutReplies).toList())
        .build();
  }

  private static boolean isReply(ByteString envelope) {
    try {
      return !RegionEnvelope.parseFrom(envelope).getReplyTo().isEmpty();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns whether it carries a client's write to a leader. */
  boolean hasWrite() {
    return message instanceof Envelope envelope
        && envelope.items().stream()
            .anyMatch(item ->
                item instanceof ClientRequest request
                    && request.kind() == ClientRequest.Kind.WRITE);
  }

  /** Returns whether it carries a message of this kind between replicas. */
  boolean has(Class<? extends RaftMessage> kind) {
    return hasItem(item -> item instanceof RaftItem raft && kind.isInstance(raft.message()));
  }

  /** Returns whether it carries entries of a log. */
  boolean hasFrames() {
    return hasItem(Parcel::hasFrames);
  }

  private static boolean hasFrames(Item item) {
    return item instanceof RaftItem raft
        && raft.message() instanceof RaftMessage.AppendEntries append
        && !append.frames().isEmpty();
  }

  private boolean hasItem(Predicate<Item> isMeant) {
    return message instanceof Envelope envelope && envelope.items().stream().anyMatch(isMeant);
  }

  /** Returns what sort of message it is. */
  String kind() {
    return message instanceof Envelope envelope && !envelope.items().isEmpty()
        ? envelope.items().get(0).getClass().getSimpleName()
        : message.getClass().getSimpleName();
  }
}
