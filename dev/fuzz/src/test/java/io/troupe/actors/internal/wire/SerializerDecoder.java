package io.troupe.actors.internal.wire;

import io.troupe.actors.internal.wire.format.ProtobufSerializer;
import io.troupe.actors.internal.wire.format.WireFormatException;
import io.troupe.actors.internal.wire.gateway.WireSerializer;
import io.troupe.actors.internal.wire.journal.LogEventSerializer;
import io.troupe.actors.internal.wire.journal.PaxosEventSerializer;
import io.troupe.fuzz.Decoder;
import io.troupe.fuzz.Inputs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Reads what nodes send each other, or the events of logs. The first byte chooses the manifest. */
public final class SerializerDecoder implements Decoder {
  private record Kind(ProtobufSerializer serializer, String manifest) {}

  private final List<Kind> kinds = new ArrayList<>();
  private final List<byte[]> seeds = new ArrayList<>();

  private SerializerDecoder(ProtobufSerializer... serializers) {
    try (Stream<Path> files = Files.list(Inputs.golden("actors"))) {
      for (Path file : files.filter(it -> it.toString().endsWith(".hex")).sorted().toList()) {
        List<String> lines = Files.readAllLines(file);
        String[] idAndManifest = lines.get(0).split(" ", -1);
        byte[] bytes = HexFormat.of().parseHex(String.join("", lines.subList(1, lines.size())));
        Stream.of(serializers)
            .filter(it -> it.identifier() == Integer.parseInt(idAndManifest[0]))
            .forEach(it -> addSeed(new Kind(it, idAndManifest[1]), bytes));
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private void addSeed(Kind kind, byte[] bytes) {
    if (!kinds.contains(kind)) {
      kinds.add(kind);
    }
    seeds.add(Inputs.of(kinds.indexOf(kind), bytes));
  }

  public static Decoder ofWire() {
    return new SerializerDecoder(new WireSerializer());
  }

  public static Decoder ofEvents() {
    return new SerializerDecoder(new LogEventSerializer(), new PaxosEventSerializer());
  }

  @Override
  public List<byte[]> seeds() {
    return seeds;
  }

  @Override
  public void decode(byte[] input) {
    Kind kind = kinds.get(Inputs.choice(input, kinds.size()));
    kind.serializer().fromBinary(ByteBuffer.wrap(Inputs.rest(input)), kind.manifest());
  }

  @Override
  public List<Class<? extends Exception>> declared() {
    return List.of(WireFormatException.class);
  }
}
