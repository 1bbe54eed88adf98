package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import troupe.shaded.protobuf.ByteString;

/** Full backups of a minute, which are read from a dozen cuts, in virtual time. */
@Tag("ci")
@Steps.Given(
    settings = "troupe.sharding.backup.max-rate = 64 KiB, troupe-simulation.cut-interval = 5s")
class LongBackupsTest extends StoreSteps {
  private static final int IDS = 20;
  private static final int EVENT_BYTES = 20_000;

  @TempDir private Path directory;

  /** The writes go round the ids, so their number tells the history of each. */
  private int writes;

  /** The size of each piece that the target has ever had. */
  private final Map<Path, Long> uploads = new HashMap<>();

  private final Random random = new Random(1);

  @Test
  @OwnWorld
  void the_schedule_ends_its_backup_although_a_node_restarts_every_ten_seconds() {
    run(
        3,
        "troupe.sharding.backup { target = \"%s\", interval = 10s }".formatted(target()),
        () -> {
          write(0, 10 * IDS, EVENT_BYTES);
          assertThat(listed()).isEmpty();
          for (int restarts = 0; restarts < 20 && listed().isEmpty(); restarts++) {
            pass(8, 0);
            world.restartAfter(restarts % 3, Duration.ofSeconds(1));
            world.pass(Duration.ofSeconds(1));
          }

          assertThat(listed()).isNotEmpty();
          requireOneMoment(listed().get(0), 10 * IDS);
        });
  }

  @Test
  void an_operator_goes_on_with_a_backup_on_each_node_of_a_rolling_restart() {
    write(0, 10 * IDS, EVENT_BYTES);
    for (int node = 0; node < 3; node++) {
      CompletableFuture<AdminResult<Backup>> interrupted = begin(node);
      pass(13, (node + 1) % 3);
      world.restartAfter(node, Duration.ofSeconds(2));
      assertThat(world.get(interrupted)).isInstanceOf(AdminResult.Unknown.class);
      pass(5, (node + 1) % 3);
    }
    int before = writes;
    CompletableFuture<AdminResult<Backup>> last = begin(0);
    for (int second = 0; second < 40 && !last.isDone(); second++) {
      pass(1, 1);
    }

    assertThat(last).as("it needs only the rest of its minute").isDone();
    Backup backup = requireDone(last);
    requireOneMoment(backup, before);
    assertThat(uploads.values().stream().mapToLong(it -> it).sum())
        .isLessThan(backup.bytes() * 3 / 2);
    assertThat(
            objects().stream()
                .filter(it -> !it.toString().endsWith(".manifest"))
                .mapToLong(it -> it.toFile().length())
                .sum())
        .as("all that is left")
        .isEqualTo(backup.bytes());
  }

  @Test
  void an_erasure_ends_during_a_backup_which_then_lacks_the_entity() {
    writeTo(0, "Person|anna", 0, 10);
    write(0, 10 * IDS, EVENT_BYTES);
    CompletableFuture<AdminResult<Backup>> backup = begin(0);
    awaitPieceWith("Person|anna");

    requireDone(world.admin(1).erase("Person", "anna", progress -> {}));

    assertThat(backup).isNotDone();
    assertThat(contentOf(await(backup)).highest("Person|anna")).isZero();
  }

  @Test
  void a_backup_that_an_operator_asks_for_after_an_erasure_has_no_byte_of_the_entity() {
    writeTo(0, "Person|anna", 0, 10);
    write(0, 10 * IDS, EVENT_BYTES);
    CompletableFuture<AdminResult<Backup>> interrupted = begin(0);
    awaitPieceWith("Person|anna");
    world.restartAfter(0, Duration.ofSeconds(2));
    assertThat(world.get(interrupted)).isInstanceOf(AdminResult.Unknown.class);
    requireDone(world.admin(1).erase("Person", "anna", progress -> {}));

    requireOneMoment(await(begin(1)), writes);

    assertThat(targetHas("Person|anna")).isFalse();
  }

  private void awaitPieceWith(String text) {
    for (int second = 0; second < 20 && !targetHas(text); second++) {
      pass(1, 1);
    }
    assertThat(targetHas(text)).isTrue();
  }

  private Backup await(CompletableFuture<AdminResult<Backup>> backup) {
    for (int second = 0; second < 90 && !backup.isDone(); second++) {
      world.pass(Duration.ofSeconds(1));
    }
    return requireDone(backup);
  }

  private void requireOneMoment(Backup backup, int writesAtLeast) {
    BackupContent content = contentOf(backup);
    long held = IntStream.range(0, IDS).mapToLong(id -> content.highest("id" + id)).sum();
    assertThat(held).isBetween((long) writesAtLeast, (long) writes);
    for (int id = 0; id < IDS; id++) {
      assertThat(content.events("id" + id)).hasSize((int) (held + IDS - 1 - id) / IDS);
    }
  }

  /** Lets time pass, with two small writes in each second. */
  private void pass(int seconds, int writingNode) {
    for (int second = 0; second < seconds; second++) {
      write(writingNode, 2, 10);
      world.pass(Duration.ofSeconds(1));
      objects().forEach(file -> uploads.put(file, file.toFile().length()));
    }
  }

  private void write(int node, int count, int bytes) {
    for (int left = count; left > 0; left--, writes++) {
      writeTo(node, "id" + writes % IDS, writes / IDS, bytes);
    }
  }

  private void writeTo(int node, String id, int after, int bytes) {
    byte[] payload = new byte[bytes];
    random.nextBytes(payload);
    Append.Builder append = Append.newBuilder().setPersistenceId(id).setAfter(after);
    append
        .addEventsBuilder()
        .setSequenceNr(after + 1)
        .getEventBuilder()
        .setPayload(ByteString.copyFrom(payload));
    Command command = Command.newBuilder().setAppend(append).build();
    assertThat(world.get(world.shards(node).of(id).write(command)).hasDone()).isTrue();
  }

  private CompletableFuture<AdminResult<Backup>> begin(int node) {
    return world.admin(node).backup(target(), true, progress -> {}).toCompletableFuture();
  }

  private URI target() {
    return directory.toUri();
  }

  private BackupContent contentOf(Backup backup) {
    return BackupFiles.contentOf(target(), Optional.empty(), backup);
  }

  private List<Backup> listed() {
    try {
      return Backups.list(target(), why -> assertThat(why).isNull());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<Path> objects() {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean targetHas(String text) {
    try {
      for (Path file : objects()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
