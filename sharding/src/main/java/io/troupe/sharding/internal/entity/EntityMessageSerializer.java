package io.troupe.sharding.internal.entity;

import io.troupe.persistence.Printable;
import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.persistence.plugin.ObjectCodec;
import io.troupe.persistence.plugin.Serialized;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.entity.link.Batch;
import io.troupe.sharding.internal.entity.routing.EntityMessage;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage;
import io.troupe.sharding.internal.entity.routing.RegionMessage.FindHost;
import io.troupe.sharding.internal.entity.routing.RegionMessage.HostFound;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Origin;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Returned;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.proto.entity.KeyOutcome;
import io.troupe.sharding.internal.proto.entity.RegionBatch;
import io.troupe.sharding.internal.proto.entity.RegionEnvelope;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.Serialization$;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.jspecify.annotations.Nullable;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.InvalidProtocolBufferException;
import troupe.shaded.protobuf.UnsafeByteOperations;

/**
 * Messages to entities as bytes; those of the user go through their own serializers. Pekko creates
 * it.
 */
public final class EntityMessageSerializer extends SerializerWithStringManifest {
  private static final int IDENTIFIER = 1742004;
  private static final Map<Class<?>, String> MANIFESTS =
      Map.of(
          FindHost.class,
          "F",
          HostFound.class,
          "H",
          ToHost.class,
          "T",
          Returned.class,
          "R",
          Batch.class,
          "B",
          KeyedAnswer.class,
          "K");

  private static final String REPLY = "A";

  /** Leaves room for what Artery or a batch puts around a message. */
  private static final int FRAME_MARGIN_BYTES = 1 << 10;

  /** The answer to an ask, for the temporary actor of that name. */
  record Reply(String replyTo, Object message) {}

  private final ExtendedActorSystem system;
  private final List<Long> maxFrameBytes;

  /** Made when it is first needed: Pekko's serialization is still starting when this is created. */
  private volatile @Nullable ObjectCodec codec;

  public EntityMessageSerializer(ExtendedActorSystem system) {
    this.system = system;
    this.maxFrameBytes =
        Stream.of("maximum-frame-size", "maximum-large-frame-size")
            .map(key -> system.settings().config().getBytes("pekko.remote.artery.advanced." + key))
            .toList();
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object object) {
    return Objects.requireNonNull(MANIFESTS.get(object.getClass()));
  }

  /**
   * @throws IllegalArgumentException naming the message if it has no serializer
   */
  @Override
  public byte[] toBinary(Object object) {
    return switch (object) {
      case KeyedAnswer answer -> answer.outcome().toByteArray();
      case Batch batch -> batch.content().toByteArray();
      default -> envelope((RegionMessage) object).build().toByteArray();
    };
  }

  /** Returns a message as part of a batch. Throws as {@link #toBinary} does. */
  ByteString toPart(RegionMessage message) {
    return envelope(message).setKind(manifest(message)).build().toByteString();
  }

  /** Returns a reply as part of a batch. Throws what its serializer throws. */
  ByteString toPart(Reply reply) {
    return withContent(RegionEnvelope.newBuilder(), codec().serialize(reply.message()))
        .setKind(REPLY)
        .setReplyTo(reply.replyTo())
        .build()
        .toByteString();
  }

  private ObjectCodec codec() {
    ObjectCodec made = codec;
    if (made == null) {
      made = new ObjectCodec(system);
      codec = made;
    }
    return made;
  }

  private static RegionEnvelope.Builder withContent(
      RegionEnvelope.Builder envelope, Serialized content) {
    return envelope
        .setSerializerId(content.serializerId())
        .setManifest(content.manifest())
        .setMessage(UnsafeByteOperations.unsafeWrap(content.bytes()));
  }

  private RegionEnvelope.Builder envelope(RegionMessage object) {
    Origin origin = object.origin();
    RegionEnvelope.Builder envelope =
        RegionEnvelope.newBuilder()
            .setType(origin.type())
            .setShard(origin.shard())
            .setNode(origin.node().value())
            .setQuestion(origin.question());
    switch (object) {
      case FindHost _ -> {}
      case HostFound found -> {
        envelope.setHost(found.host()).setHasType(found.hasType());
        found.leader().map(NodeId::value).ifPresent(envelope::setLeader);
      }
      case ToHost sent ->
          write(sent.message(), envelope.setHost(sent.host()).setSupport(sent.support()));
      case Returned returned -> write(returned.message(), envelope);
    }
    return envelope;
  }

  private void write(EntityMessage message, RegionEnvelope.Builder envelope) {
    Object travelling = message.message();
    Serialized content;
    try {
      content =
          travelling instanceof io.troupe.sharding.internal.proto.serialized.Serialized stored
                  && message.content() instanceof Keyed
              ? new Serialized(
                  stored.getSerializerId(), stored.getManifest(), stored.getPayload().toByteArray())
              : codec().serialize(travelling);
    } catch (Exception e) {
      throw new IllegalArgumentException(
          "a message of "
              + travelling.getClass()
              + " to entity "
              + Printable.of(message.entityId())
              + " of type "
              + Printable.of(envelope.getType())
              + " cannot be sent to another node, because it cannot be serialized: bind its class"
              + " to a serializer in pekko.actor.serialization-bindings ("
              + e
              + ")",
          e);
    }
    withContent(envelope, content)
        .setEntityId(message.entityId())
        .setNumber(message.number())
        .setSinceNanos(message.sinceNanos())
        .setIsEnvelope(message.envelope() != null)
        .setIsUnderLease(message.isUnderLease());
    if (message.content() instanceof Keyed keyed) {
      envelope.setKeying(keyed.keying());
    }
    if (message.sender() != null) {
      ActorRef sender = message.sender();
      envelope.setSender(
          Serialization$.MODULE$.withTransportInformation(
              system, () -> Serialization.serializedActorPath(sender)));
    }
    if (!message.trace().isNone()) {
      addTrace(message.trace().toBytes(), envelope);
    }
  }

  /** A message that would fit into a frame only without its trace travels without it. */
  private void addTrace(byte[] trace, RegionEnvelope.Builder envelope) {
    int without = envelope.build().getSerializedSize();
    int with = without + trace.length + FRAME_MARGIN_BYTES;
    if (maxFrameBytes.stream().noneMatch(max -> without <= max && with > max)) {
      envelope.setTrace(UnsafeByteOperations.unsafeWrap(trace));
    }
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    try {
      return switch (manifest) {
        case "B" -> new Batch(RegionBatch.parseFrom(bytes));
        case "K" -> new KeyedAnswer(KeyOutcome.parseFrom(bytes));
        default -> read(RegionEnvelope.parseFrom(bytes), manifest);
      };
    } catch (InvalidProtocolBufferException e) {
      throw unreadable(e);
    }
  }

  /** Returns the {@link RegionMessage} or {@link Reply} that a part of a batch has. */
  Object fromPart(ByteString part) {
    try {
      RegionEnvelope read = RegionEnvelope.parseFrom(part);
      return read.getKind().equals(REPLY)
          ? new Reply(read.getReplyTo(), content(read))
          : read(read, read.getKind());
    } catch (InvalidProtocolBufferException e) {
      throw unreadable(e);
    }
  }

  /**
   * Returns the entity type that a part of a batch names, without the application's serializers. It
   * is "" for a reply and for what is not readable, and absent for the questions and answers of
   * routes, which are repeated.
   */
  static Optional<String> typeOf(ByteString part) {
    try {
      RegionEnvelope read = RegionEnvelope.parseFrom(part);
      boolean isRepeated = read.getKind().equals("F") || read.getKind().equals("H");
      return isRepeated ? Optional.empty() : Optional.of(read.getType());
    } catch (InvalidProtocolBufferException unreadable) {
      return Optional.of("");
    }
  }

  private static IllegalArgumentException unreadable(Exception cause) {
    return new IllegalArgumentException("a message to an entity is not readable", cause);
  }

  private RegionMessage read(RegionEnvelope read, String manifest) {
    return switch (manifest) {
      case "F" -> new FindHost(origin(read));
      case "H" -> new HostFound(origin(read), read.getHost(), read.getHasType(), leader(read));
      case "T" ->
          new ToHost(origin(read), read.getHost(), message(read)).withSupport(read.getSupport());
      case "R" -> new Returned(origin(read), message(read));
      default ->
          throw new IllegalArgumentException(
              "a message to an entity has the unknown manifest "
                  + manifest
                  + ": run the same version of Troupe on all nodes");
    };
  }

  private Object content(RegionEnvelope read) {
    return codec()
        .deserialize(
            new Serialized(
                read.getSerializerId(), read.getManifest(), read.getMessage().toByteArray()));
  }

  private static Origin origin(RegionEnvelope read) {
    return new Origin(
        read.getType(), read.getShard(), new NodeId(read.getNode()), read.getQuestion());
  }

  private static Optional<NodeId> leader(RegionEnvelope read) {
    return Optional.of(read.getLeader()).filter(name -> !name.isEmpty()).map(NodeId::new);
  }

  /** The entity deserializes a command with a key, so that a failure reaches its sender. */
  private static Keyed keyed(RegionEnvelope read) {
    return new Keyed(
        read.getKeying(),
        io.troupe.sharding.internal.proto.serialized.Serialized.newBuilder()
            .setSerializerId(read.getSerializerId())
            .setManifest(read.getManifest())
            .setPayload(read.getMessage())
            .build());
  }

  private EntityMessage message(RegionEnvelope read) {
    Object message = read.hasKeying() ? keyed(read) : content(read);
    return new EntityMessage(
        read.getEntityId(),
        message,
        read.getNumber(),
        read.getSinceNanos(),
        read.getSender().isEmpty() ? null : system.provider().resolveActorRef(read.getSender()),
        read.getIsEnvelope() ? message : null,
        read.getIsUnderLease(),
        null,
        Trace.fromBytes(read.getTrace().toByteArray()));
  }
}
