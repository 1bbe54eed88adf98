package io.troupe.sharding;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.rig.Rig;
import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.Persistence;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Draws sequences of all that touches a mend, and compares each entity with a model. */
@Tag("full")
class MendSequencesTest {
  private static final int ENTITIES = Integer.getInteger("entities", 6);
  private static final int STORES = 2;
  private static final int STEPS_IN_STORE = 30;

  private final long seed = Long.getLong("seed", 1);
  private final Random random = new Random(seed);
  private final Diaries diaries = new Diaries();
  @TempDir private Path directory;
  private MendingNode node;
  private URI backups;
  private String backup;

  /** The events that do not count, and the events to which the mends in force have gone. */
  private record Mends(BitSet takenBack, List<Integer> targets) {
    Mends plus(int to, int last) {
      BitSet more = (BitSet) takenBack.clone();
      more.set(to + 1, last + 1);
      return new Mends(
          more, Stream.concat(targets.stream().filter(it -> it < to), Stream.of(to)).toList());
    }
  }

  @Test
  void an_entity_has_the_state_of_the_events_that_count_or_fails_loudly() {
    System.out.println("seed " + seed);
    List<Model> models = IntStream.range(0, ENTITIES).mapToObj(Model::new).toList();
    for (int store = 0; store < STORES; store++) {
      try (Rig rig = start(store)) {
        node = new MendingNode(rig.system("node-1"));
        if (store > 0) {
          done(node.admin().restore(backups, progress -> {}));
        }
        backups = directory.resolve("backups-" + store).toUri();
        for (int step = 0; step < STEPS_IN_STORE; step++) {
          if (step % 10 == 0) {
            models.stream().filter(it -> !it.isLost).forEach(Model::prepareBackup);
            backup = done(node.admin().backup(backups, false, progress -> {})).id();
          }
          models.stream().filter(it -> !it.isLost).forEach(Model::step);
        }
        done(node.admin().backup(backups, false, progress -> {}));
      }
    }
    assertThat(models).anyMatch(it -> !it.isLost && !it.mends.takenBack().isEmpty());
  }

  private Rig start(int store) {
    Rig.Builder rig =
        Rig.of(1, directory.resolve("store-" + store))
            .settings(
                "troupe.sharding { snapshot-store.snapshot-is-optional = on, bootstrap = %s }"
                    .formatted(store > 0 ? "command" : "automatic"))
            .onStart(diaries::init);
    return store > 0 ? rig.startUnready() : rig.start();
  }

  private final class Model {
    private final String id;
    private final List<String> events = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private Mends mends = new Mends(new BitSet(), List.of());
    private Mends beforeLast = mends;
    private Mends inBackup = mends;
    private int eventsInBackup;
    private boolean hasDeletedEvents;

    /** Its snapshots are unreadable, and its events are deleted. */
    private boolean isLost;

    Model(int number) {
      id = (number % 3 == 0 ? "drawn-adapted-" : "drawn-") + number;
    }

    void prepareBackup() {
      write("b");
      inBackup = mends;
      eventsInBackup = events.size();
    }

    void step() {
      switch (random.nextInt(14)) {
        case 0, 1, 2 ->
            rewind(Math.max(0, events.size() - random.nextInt(random.nextBoolean() ? 3 : 9)));
        case 3 -> {
          mend(Mend.undo("diary"), beforeLast);
          repairIfFailing();
        }
        case 4 -> mend(Mend.dropSnapshots("diary", Instant.EPOCH), mends);
        case 5 -> mendFromBackup();
        case 6 -> {
          write("s");
          Waiting.until(
              "its snapshot is stored",
              () -> node.snapshots("diary|" + id).contains((long) events.size()));
        }
        case 7, 8 -> retain();
        case 9 -> {
          steps.add("rename");
          diaries.renameState(id);
          repairIfFailing();
        }
        default -> write(events.size() + 1 + ",");
      }
      if (!isLost) {
        assertThat(node.ask(Diaries.TYPE, id, ""))
            .as("%s", this)
            .isEqualTo(
                IntStream.range(0, events.size())
                    .filter(it -> !mends.takenBack().get(it + 1))
                    .mapToObj(events::get)
                    .collect(Collectors.joining()));
      }
    }

    private void write(String line) {
      steps.add(line);
      events.add(line);
      node.ask(Diaries.TYPE, id, line);
    }

    private void rewind(int to) {
      Mend.Plan plan = mend(Mend.toEvent("diary", to), mends.plus(to, events.size()));
      assertThat(plan.refused().isEmpty() || hasDeletedEvents || mends.takenBack().get(to))
          .as("%s", this)
          .isTrue();
      assertThat(
              mends.takenBack().get(to)
                  || plan.unchanged().isEmpty()
                  || mends.targets().contains(to))
          .as("%s", this)
          .isTrue();
    }

    private void mendFromBackup() {
      BitSet broughtBack = (BitSet) mends.takenBack().clone();
      mend(Mend.fromBackup("diary", backups, backup), inBackup.plus(eventsInBackup, events.size()));
      broughtBack.andNot(mends.takenBack());
      assertThat(broughtBack.isEmpty()).as("%s", this).isTrue();
    }

    /** Deletes the older snapshots, or tries all. Events go only where no snapshot is optional. */
    private void retain() {
      long newest = node.snapshots("diary|" + id).stream().findFirst().orElse(0L);
      long upTo = hasDeletedEvents || random.nextBoolean() ? Math.max(0, newest - 1) : newest;
      steps.add("delete snapshots to " + upTo);
      node.deleteSnapshots("diary|" + id, upTo);
      if (upTo < newest && id.contains("adapted") && random.nextBoolean()) {
        steps.add("delete events");
        hasDeletedEvents = true;
        get(
            Patterns.askWithReplyTo(
                Persistence.get(node.system().classicSystem())
                    .journalFor("", ConfigFactory.empty()),
                replyTo -> new JournalProtocol.DeleteMessagesTo("diary|" + id, newest, replyTo),
                Waiting.PATIENCE));
      }
    }

    /** Repeats any mend that is in force, which must leave the model as it is. */
    private void repairIfFailing() {
      if (done(node.admin().findFailing("diary", Optional.empty(), it -> {}))
          .failing()
          .containsKey(id)) {
        isLost = hasDeletedEvents;
        List<Integer> targets = mends.targets();
        if (!isLost) {
          Mend repair =
              targets.isEmpty()
                  ? Mend.dropSnapshots("diary", Instant.EPOCH)
                  : Mend.toEvent("diary", targets.get(random.nextInt(targets.size())));
          assertThat(mend(repair, mends).changes()).as("%s", this).hasSize(1);
        }
      }
    }

    private Mend.Plan mend(Mend mend, Mends next) {
      Mend.Plan plan = node.plan(mend, id);
      steps.add(mend + " " + plan.refused().values() + plan.unchanged().values());
      if (!plan.changes().isEmpty()) {
        assertThat(done(node.admin().mend(mend, plan.versions(), it -> {})).mended())
            .containsExactly(id);
        beforeLast = mends;
        mends = next;
      }
      return plan;
    }

    @Override
    public String toString() {
      return "seed %d, %s after%n%s".formatted(seed, id, String.join("\n", steps));
    }
  }
}
