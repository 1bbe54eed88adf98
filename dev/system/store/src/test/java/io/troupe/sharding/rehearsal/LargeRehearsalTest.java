package io.troupe.sharding.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.ReleaseRehearsal;
import io.troupe.sharding.ReleaseRehearsal.Result;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.rehearsal.Diary.Noted;
import io.troupe.sharding.rehearsal.Diary.Page;
import io.troupe.sharding.rehearsal.Diary.Remind;
import io.troupe.sharding.rehearsal.Diary.Thanks;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rehearses in a JVM of its own, whose heap is smaller than the larger backup. Prints the times.
 */
@Tag("soak")
class LargeRehearsalTest {

  @ParameterizedTest
  @ValueSource(ints = {10_000, 100_000})
  void all_entities_are_tried_with_512_megabytes_of_heap(int entities, @TempDir Path directory)
      throws Exception {
    DiaryBackup backup = new DiaryBackup(directory);
    for (int number = 0; number < entities; number++) {
      String id = "Diary|" + number;
      backup.events(id, 0, Collections.nCopies(20, new Noted("x".repeat(250))));
      backup.snapshot(id, 10, new Page("saved"));
      backup.timer(id, new Remind(id));
      backup.reply(id, Long.MAX_VALUE, new Thanks(id));
    }
    Path output = directory.resolve("output");

    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LargeRehearsalTest.class.getName(),
                backup.complete().toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(jvm.waitFor(30, TimeUnit.MINUTES)).isTrue();
    } finally {
      jvm.destroyForcibly();
    }

    System.out.print(Files.readString(output));
    assertThat(output)
        .content()
        .contains(
            "passes",
            "Entities: %1$s, outbox messages: 0, timers: %1$s, replies: %1$s".formatted(entities));
  }

  public static void main(String[] arguments) throws IOException {
    long startNanos = System.nanoTime();
    Result result =
        ReleaseRehearsal.of(URI.create(arguments[0]), Diary.config(""))
            .withEntity(
                Diary.ENTITY,
                Diary.EFFECTS.view(Diary.PAGES, (page, rows) -> rows.put(ViewKey.of("page"), page)))
            .withComparison(Page.class, (saved, replayed) -> true) // the snapshots are made up
            .run(step -> {});
    System.out.printf(
        "%s%n%d MB of backup in %d ms, with %d ms of CPU%n",
        result,
        result.backup().bytes() / 1_000_000,
        (System.nanoTime() - startNanos) / 1_000_000,
        ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis());
  }
}
