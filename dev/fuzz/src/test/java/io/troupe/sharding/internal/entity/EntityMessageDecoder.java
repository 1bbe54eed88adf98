package io.troupe.sharding.internal.entity;

import com.typesafe.config.ConfigFactory;
import io.troupe.fuzz.Decoder;
import io.troupe.fuzz.Inputs;
import io.troupe.sharding.internal.entity.link.Batch;
import io.troupe.sharding.internal.proto.entity.RegionEnvelope;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/**
 * Reads the envelopes of messages to entities, in an ActorSystem without a network. The first byte
 * chooses the manifest. The application's message is always a string, as other serializers are not
 * Troupe's.
 */
public final class EntityMessageDecoder implements Decoder {
  private static final List<String> MANIFESTS = List.of("F", "H", "T", "R", "B");
  private static final int STRING_SERIALIZER = 20;

  /** The golden messages of {@code EntityMessageSerializerTest}, with a sender in the fourth. */
  private static final List<String> GOLDEN =
      List.of(
          "0a0174380142016e490200000000000000",
          "0a0174380142016e490200000000000000510300000000000000580172016c",
          "0a0174120165201432016d380142016e4902000000000000005103000000000000006004690500000000000000",
          "0a0174120165201432016d380142016e4902000000000000006004690500000000000000"
              + "7a0e70656b6b6f3a2f2f732f75736572800101",
          "0a016e10011802200328043231"
              + "0a0174120165201432016d380142016e490200000000000000510300000000000000600469050000000000000092010154"
              + "320e201432016d920101419a01022461");

  private final EntityMessageSerializer serializer =
      new EntityMessageSerializer(
          (ExtendedActorSystem)
              ActorSystem.create(
                  "s",
                  ConfigFactory.parseString(
                      "pekko { actor.provider = local, daemonic = on, loglevel = off,"
                          + " stdout-loglevel = off }")));

  @Override
  public List<byte[]> seeds() {
    return IntStream.range(0, GOLDEN.size())
        .mapToObj(at -> Inputs.of(at, HexFormat.of().parseHex(GOLDEN.get(at))))
        .toList();
  }

  @Override
  public void decode(byte[] input) {
    String manifest = MANIFESTS.get(Inputs.choice(input, MANIFESTS.size()));
    if (!manifest.equals("B")) {
      serializer.fromBinary(withString(Inputs.rest(input)), manifest);
      return;
    }
    Batch batch = (Batch) serializer.fromBinary(Inputs.rest(input), manifest);
    for (ByteString part : batch.content().getEnvelopesList()) {
      serializer.fromPart(ByteString.copyFrom(withString(part.toByteArray())));
    }
  }

  private static byte[] withString(byte[] envelope) {
    try {
      return RegionEnvelope.parseFrom(envelope).toBuilder()
          .setSerializerId(STRING_SERIALIZER)
          .clearManifest()
          .build()
          .toByteArray();
    } catch (InvalidProtocolBufferException e) {
      return envelope;
    }
  }

  @Override
  public List<Class<? extends Exception>> declared() {
    return List.of(IllegalArgumentException.class);
  }
}
