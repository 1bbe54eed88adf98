package io.troupe.sharding.internal.entity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.entity.EntityMessageSerializer.Reply;
import io.troupe.sharding.internal.entity.link.Batch;
import io.troupe.sharding.internal.entity.routing.EntityMessage;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage;
import io.troupe.sharding.internal.entity.routing.RegionMessage.FindHost;
import io.troupe.sharding.internal.entity.routing.RegionMessage.HostFound;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Origin;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.proto.entity.Keying;
import io.troupe.sharding.internal.proto.entity.RegionBatch;
import io.troupe.sharding.internal.proto.entity.RegionEnvelope;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.rows.SendKey;
import io.troupe.sharding.internal.proto.rows.SendSeen;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.Test;
import troupe.shaded.protobuf.ByteString;

/**
 * These bytes are part of the wire format, whose version nodes compare when they meet. If an older
 * node could misread new ones, that version must grow.
 */
class EntityMessageSerializerTest {
  private static final Origin ORIGIN = new Origin("t", 1, new NodeId("n"), 2);
  private static final ToHost SENT =
      new ToHost(ORIGIN, 3, new EntityMessage("e", "m", 4, 5, null, null, false, null, Trace.NONE));

  private record Golden(RegionMessage message, String manifest, String hex) {}

  private static final List<Golden> GOLDEN =
      List.of(
          new Golden(new FindHost(ORIGIN), "F", "0a0174380142016e490200000000000000"),
          new Golden(
              new HostFound(ORIGIN, 3, true, Optional.of(new NodeId("l"))),
              "H",
              "0a0174380142016e490200000000000000510300000000000000580172016c"),
          new Golden(
              SENT,
              "T",
              "0a0174120165201432016d380142016e490200000000000000510300000000000000"
                  + "6004690500000000000000"),
          new Golden(
              SENT.withSupport(6),
              "T",
              "0a0174120165201432016d380142016e490200000000000000510300000000000000"
                  + "6004690500000000000000b00106"),
          new Golden(
              SENT.returned(),
              "R",
              "0a0174120165201432016d380142016e4902000000000000006004690500000000000000"));

  @Test
  void every_message_between_regions_keeps_its_bytes() {
    ActorTestKit kit = ActorTestKit.create();
    try {
      EntityMessageSerializer serializer =
          new EntityMessageSerializer((ExtendedActorSystem) Adapter.toClassic(kit.system()));

      assertThat(GOLDEN.stream().map(Golden::manifest).distinct())
          .hasSameSizeAs(RegionMessage.class.getPermittedSubclasses());
      for (Golden golden : GOLDEN) {
        byte[] bytes = HexFormat.of().parseHex(golden.hex());
        assertThat(serializer.manifest(golden.message())).isEqualTo(golden.manifest());
        assertThat(serializer.toBinary(golden.message())).isEqualTo(bytes);
        assertThat(serializer.fromBinary(bytes, golden.manifest())).isEqualTo(golden.message());
      }
    } finally {
      kit.shutdownTestKit();
    }
  }

  @Test
  void a_batch_keeps_its_bytes() throws IOException {
    ActorTestKit kit = ActorTestKit.create();
    try (InputStream golden = getClass().getResourceAsStream("/golden/entity-batch-level-2.txt")) {
      EntityMessageSerializer serializer =
          new EntityMessageSerializer((ExtendedActorSystem) Adapter.toClassic(kit.system()));
      Reply reply = new Reply("$a", "m");
      Batch batch =
          new Batch(
              RegionBatch.newBuilder()
                  .setNode("n")
                  .setIncarnation(1)
                  .setToIncarnation(2)
                  .setNumber(3)
                  .setAcknowledged(4)
                  .addEnvelopes(serializer.toPart(SENT))
                  .addEnvelopes(serializer.toPart(reply))
                  .build());
      byte[] bytes = HexFormat.of().parseHex(new String(golden.readAllBytes(), UTF_8).strip());

      assertThat(serializer.manifest(batch)).isEqualTo("B");
      assertThat(serializer.toBinary(batch)).isEqualTo(bytes);
      assertThat(((Batch) serializer.fromBinary(bytes, "B")).content().getEnvelopesList())
          .map(serializer::fromPart)
          .containsExactly(SENT, reply);
    } finally {
      kit.shutdownTestKit();
    }
  }

  @Test
  void a_digest_and_the_answer_to_another_digest_keep_their_bytes() throws IOException {
    Keying.Builder ask = Keying.newBuilder();
    ask.getDigestBuilder().setGiven(1);
    Receipt.Builder first = Receipt.newBuilder();
    first.getDigestBuilder().setGiven(2);

    assertThat(
            Stream.of(ask.build(), KeyedAnswer.fromReceipt(first.build(), ask.build()).outcome())
                .map(it -> HexFormat.of().formatHex(it.toByteArray())))
        .isEqualTo(
            Files.readAllLines(Path.of("src/test/resources/golden/entity-keys-level-4.txt")));
  }

  @Test
  void a_command_with_a_key_and_its_answer_keep_their_bytes() throws IOException {
    ActorTestKit kit = ActorTestKit.create();
    try (InputStream golden = getClass().getResourceAsStream("/golden/entity-keys-level-3.txt")) {
      EntityMessageSerializer serializer =
          new EntityMessageSerializer((ExtendedActorSystem) Adapter.toClassic(kit.system()));
      Serialized stored = Serialized.newBuilder().setSerializerId(99).setManifest("x").build();
      Keying.Builder ask =
          Keying.newBuilder()
              .setKey(CommandKey.newBuilder().setGiven("k"))
              .setFingerprint(6)
              .setTimeoutMillis(7)
              .setIsReminder(true);
      Keying.Builder send =
          Keying.newBuilder()
              .setKey(
                  CommandKey.newBuilder()
                      .setSend(SendKey.newBuilder().setSender("t|s").setNumber(8)))
              .setSeen(SendSeen.newBuilder().setShard(1).setPassed(9));
      List<Object> messages =
          List.of(
              SENT.withContent(
                  new Keyed(
                      ask.build(),
                      Serialized.newBuilder()
                          .setSerializerId(20)
                          .setPayload(ByteString.copyFromUtf8("m"))
                          .build())),
              SENT.withContent(new Keyed(send.build(), stored)),
              KeyedAnswer.handled(
                  Receipt.newBuilder().setReply(stored).setHasPersisted(true).build()),
              KeyedAnswer.failed("why"));

      assertThat(
              messages.stream()
                  .map(it ->
                      serializer.manifest(it)
                          + " "
                          + HexFormat.of().formatHex(serializer.toBinary(it))))
          .containsExactlyElementsOf(new String(golden.readAllBytes(), UTF_8).lines().toList());
      for (Object message : messages) {
        assertThat(
                serializer.fromBinary(serializer.toBinary(message), serializer.manifest(message)))
            .isEqualTo(message);
      }
    } finally {
      kit.shutdownTestKit();
    }
  }

  @Test
  void a_node_without_an_agent_takes_a_message_whatever_its_trace_holds() throws IOException {
    ActorTestKit kit = ActorTestKit.create();
    try (InputStream golden = getClass().getResourceAsStream("/golden/entity-trace.txt")) {
      EntityMessageSerializer serializer =
          new EntityMessageSerializer((ExtendedActorSystem) Adapter.toClassic(kit.system()));
      byte[] traced = HexFormat.of().parseHex(new String(golden.readAllBytes(), UTF_8).strip());
      byte[] damaged = HexFormat.of().parseHex(GOLDEN.get(2).hex() + "aa0102ffff");

      assertThat(RegionEnvelope.parseFrom(traced).getTrace().toStringUtf8())
          .isEqualTo("name:value\n");
      assertThat(serializer.fromBinary(traced, "T")).isEqualTo(SENT);
      assertThat(serializer.fromBinary(damaged, "T")).isEqualTo(SENT);
    } finally {
      kit.shutdownTestKit();
    }
  }

  /** The older fields keep their bytes, and the envelope travels in place of the content. */
  @Test
  void a_sender_an_envelope_and_the_wish_for_the_lease_follow_the_fields_of_the_first_release() {
    ActorTestKit kit = ActorTestKit.create("s");
    try {
      ExtendedActorSystem system = (ExtendedActorSystem) Adapter.toClassic(kit.system());
      EntityMessageSerializer serializer = new EntityMessageSerializer(system);
      ToHost closed =
          new ToHost(
              ORIGIN,
              3,
              new EntityMessage("e", "m", 4, 5, system.guardian(), "m", true, null, Trace.NONE));
      byte[] bytes =
          HexFormat.of()
              .parseHex(GOLDEN.get(2).hex() + "7a0e70656b6b6f3a2f2f732f75736572800101880101");

      assertThat(serializer.toBinary(closed.withContent(new Object()))).isEqualTo(bytes);
      assertThat(serializer.fromBinary(bytes, "T")).isEqualTo(closed);
    } finally {
      kit.shutdownTestKit();
    }
  }
}
