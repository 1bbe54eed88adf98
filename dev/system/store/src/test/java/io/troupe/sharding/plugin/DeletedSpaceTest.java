package io.troupe.sharding.plugin;

import static io.troupe.testkit.multijvm.Waiting.until;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.contract.OnJournal;
import io.troupe.rig.NodeSettings;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is deleted leaves the disk, also if nobody writes any more. */
@Tag("full")
class DeletedSpaceTest extends OnJournal {
  private static final int MEGABYTE = 1 << 20;

  private final Random random = new Random(1);
  private Path shards;

  @Override
  protected Config config(Path directory) {
    shards = directory.resolve("node-1").resolve("shards").resolve("db");
    return ConfigFactory.parseString("troupe.sharding.state.write-buffer-size = 1 MiB")
        .withFallback(NodeSettings.alone(directory));
  }

  private byte[] randomEvent() {
    byte[] event = new byte[4_000];
    random.nextBytes(event);
    return event;
  }

  private long bytesOnDisk() {
    return Arrays.stream(shards.toFile().listFiles()).mapToLong(File::length).sum();
  }

  @Test
  void the_space_of_deleted_events_comes_back_without_further_writes() {
    Object[] events = Stream.generate(this::randomEvent).limit(20).toArray();
    List<String> ids = IntStream.range(0, 200).mapToObj(number -> id + number).toList();
    ids.forEach(each -> journal.write(JournalDriver.atomic(each, WRITER, 1, events)));
    until("the events are on the disk", () -> bytesOnDisk(), bytes -> bytes > 14 * MEGABYTE);

    ids.forEach(each -> journal.delete(each, Long.MAX_VALUE));

    until("the space is given back", () -> bytesOnDisk(), bytes -> bytes < 5 * MEGABYTE);
  }
}
