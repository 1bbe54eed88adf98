package io.troupe.sharding.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.history.Projector.Projected;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Entities in three JVMs write, snapshot, delete and are projected, under kills, pauses, cuts, disk
 * errors and flipped bits. Only killed processes are started again; one that ends by itself fails
 * the test.
 */
@Tag("soak")
class StoreSoakTest {
  /**
   * Buffers and logs are so small that the state is in tables, and the logs cannot replace it. A
   * bit may flip in a table that only the scan reads.
   */
  private static final String SETTINGS =
      """
      history { clients = 4, bursts = off, projection = on }
      troupe.sharding.state { write-buffer-size = 128 KiB, scan-interval = 10s }
      troupe.sharding.raft { snapshot-after-bytes = 16 KiB, retained-bytes = 16 KiB }
      """;

  /** The journal of this node is on the pure-Java engine. */
  private static final String ON_JAVA = "node-2";

  private static final Duration PROJECTION_TIMEOUT = Duration.ofMinutes(3);

  private final long seed = Long.getLong("seed", 1);
  private final int faults = Integer.getInteger("tests.faults", 200);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @Test
  void nothing_is_lost_or_wrong_under_many_short_faults() throws IOException {
    HistoryNodes.assumeAddressesFor(HistoryNodes.FOUNDERS);
    FileFaults files = new FileFaults(directory, "node-3");
    String run = "-Dseed=%d -Dtests.faults=%d".formatted(seed, faults);
    System.out.println(run + "; logs and faults.txt are in " + directory);
    try (HistoryNodes nodes =
        new HistoryNodes(
            HistoryNodes.FOUNDERS,
            directory,
            seed,
            node ->
                SETTINGS + "troupe.persistence.leveldb.journal.native = " + !node.equals(ON_JAVA),
            node -> node.equals(files.node()) ? files.environment() : Map.of())) {
      Notebooks notebooks = new Notebooks(directory);
      nodes.start(HistoryNodes.FOUNDERS);
      notebooks.awaitWrites(nodes.jvms());
      suffer(new ShortFaults(nodes, notebooks, files, directory, seed));
      nodes.end();
      List<Note> notes = notebooks.all();
      new Findings(notes, List.of()).assertLinearizable(directory);
      assertProjected(notes, nodes);
    } catch (IOException | RuntimeException | AssertionError e) {
      throw new AssertionError(run + "; logs and faults.txt are kept in " + directory, e);
    }
  }

  private void suffer(ShortFaults adversary) {
    for (int fault = 1; fault <= faults; fault++) {
      adversary.next();
      if (fault % 10 == 0) {
        System.out.println(fault + " of " + faults + " faults: " + adversary);
      }
    }
    adversary.killAll();
    adversary.awaitMended();
  }

  private void assertProjected(List<Note> notes, HistoryNodes nodes) {
    ProjectionCheck check = new ProjectionCheck(notes);
    for (JvmProcess jvm : nodes.jvms()) {
      assertThat(check.errorsIn(Projector.read(directory, jvm.name()))).as(jvm.name()).isEmpty();
      List<Projected> all =
          Waiting.until(
              jvm.name() + " has projected every event that is not deleted",
              PROJECTION_TIMEOUT,
              () ->
                  Optional.of(Projector.read(directory, jvm.name()))
                      .filter(projection -> check.missingIn(projection).isEmpty()));
      assertThat(check.errorsIn(all)).as(jvm.name()).isEmpty();
      System.out.printf("%s has projected %,d events%n", jvm.name(), all.size());
    }
  }
}
