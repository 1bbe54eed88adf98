package io.troupe.sharding.internal.shard.machine.purge;

import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.erase;
import static io.troupe.sharding.internal.shard.machine.Commands.inPieces;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.FrozenState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadIds;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.OneShard;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ErasedIdsTest {
  private static final String ID = "Person|SECRET";
  private static final Writer ERASED = new Writer("SECRET", 1);
  private static final Writer OTHER = new Writer("other", 1);

  private OneShard shard;

  @BeforeEach
  void fill(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 7);
    shard.apply(Commands.request(1, 1, 1, OTHER.append("Person|before", 1, 1, "red")));
    shard.apply(claim(ID, 1, 1));
    shard.apply(ERASED.append(ID, 1, 700, "red", "SECRET"));
    shard.apply(OTHER.append("Person|after", 1, 1, "red"));
    shard.apply(ERASED.delete(ID, 300));
    shard.apply(saveSnapshot(ID, 300, 1, "SECRET"));
    shard.apply(Commands.tagged(putState(ID, 1, 1, "SECRET"), "SECRET"));
    shard.apply(inPieces("begun", putState(ID, 2, 2, "SECRET"), 20).get(0));
  }

  @AfterEach
  void close() {
    shard.close();
  }

  @Test
  void the_command_of_level_6_has_its_golden_bytes() throws IOException {
    assertThat(HexFormat.of().formatHex(erase("a|1").getErase().toByteArray()))
        .isEqualTo(
            Files.readString(Path.of("src/test/resources/golden/erase-level-6.txt")).strip());
  }

  private static Command unlessErased(Command command) {
    return command.toBuilder().setUnlessErased(true).build();
  }

  @Test
  void the_write_of_a_copy_has_the_golden_bytes_of_level_8() throws IOException {
    assertThat(HexFormat.of().formatHex(unlessErased(Command.getDefaultInstance()).toByteArray()))
        .isEqualTo(
            Files.readString(Path.of("src/test/resources/golden/unless-erased-level-8.txt"))
                .strip());
  }

  @Test
  void a_copy_cannot_write_an_erased_id_until_that_has_new_data() {
    shard.apply(erase(ID));
    shard.apply(claim(ID, 2, 2));

    assertThat(shard.apply(unlessErased(putState(ID, 1, 3, "SECRET"))).hasRefused()).isTrue();
    assertThat(shard.apply(unlessErased(putState("Person|new", 1, 4, "a"))).hasRefused()).isFalse();

    shard.apply(putState(ID, 1, 5, "anew"));
    assertThat(shard.apply(unlessErased(putState(ID, 2, 6, "later"))).hasRefused()).isFalse();
  }

  @Test
  void readers_see_nothing_at_once_and_no_key_is_left_also_after_a_restart() throws IOException {
    shard.apply(erase(ID));

    assertThat(shard.events(ID)).isEmpty();
    assertThat(shard.offsets("red", 0)).hasSize(2);
    shard.machine().durableIndex();
    shard.restartMachine();
    assertThat(shard.status().hasErasedEvents()).isTrue();
    shard.freeSpace();
    assertThat(shard.offsets("red", 0)).hasSize(2);
    assertThat(textOf(shard)).doesNotContain("SECRET");
  }

  /** Returns all keys and values, with the blocks unpacked. */
  private static String textOf(OneShard shard) {
    StringBuilder text = new StringBuilder();
    shard
        .content()
        .forEach((key, value) ->
            text.append(ISO_8859_1.decode(key.duplicate())).append(ISO_8859_1.decode(value)));
    return text.toString();
  }

  @Test
  void the_events_that_were_deleted_long_before_go_too() {
    shard.apply(ERASED.delete(ID, 700));
    shard.freeSpace();
    assertThat(shard.content().keySet())
        .as("marks of dead events")
        .anyMatch(key -> key.get(0) == 'K');

    shard.apply(erase(ID));
    shard.freeSpace();

    assertThat(textOf(shard)).doesNotContain("SECRET");
  }

  @Test
  void the_state_that_is_sent_to_another_replica_has_none_of_it(@TempDir Path directory)
      throws IOException {
    shard.apply(erase(ID));
    try (OneShard other = new OneShard(directory, 7);
        FrozenState frozen = shard.machine().freeze();
        InputStream state = frozen.newStream()) {
      other.machine().restore(state);
      assertThat(textOf(other)).contains("before").doesNotContain("SECRET");
    }
  }

  @Test
  void what_the_erased_actor_still_sends_is_refused_and_a_new_one_begins_at_1() {
    shard.apply(erase(ID));

    assertThat(shard.apply(ERASED.append(ID, 701, 701)).hasRefused()).isTrue();
    assertThat(shard.apply(saveSnapshot(ID, 700, 2, "SECRET")).hasRefused()).isTrue();
    assertThat(shard.apply(putState(ID, 2, 2, "SECRET")).hasRefused()).isTrue();
    assertThat(shard.apply(claim(ID, 2, 1)).getDone().getNewest()).isZero();
    shard.apply(OTHER.append(ID, 1, 2, "red"));
    shard.freeSpace();
    assertThat(shard.writers(ID)).containsExactly("other", "other");
    assertThat(shard.offsets("red", 0)).hasSize(4);
  }

  @Test
  void a_listing_of_ids_goes_on_behind_an_erased_one() {
    shard.apply(erase(ID));

    assertThat(
            shard
                .read(Query.newBuilder().setIds(ReadIds.newBuilder().setAfterId(ID)))
                .getItemsList())
        .extracting(Item::getPersistenceId)
        .containsExactly("Person|after");
  }

  @Test
  void a_request_whose_answer_was_lost_gets_the_same_one_again() {
    for (int copy = 0; copy < 2; copy++) {
      assertThat(shard.apply(Commands.request(1, 2, 2, erase(ID))).getDone().getNewest()).isOne();
      assertThat(shard.apply(Commands.request(1, 3, 2, erase("never"))).getDone().getNewest())
          .isZero();
    }
  }

  @Test
  void a_repeat_is_told_from_an_id_that_never_was() {
    assertThat(shard.apply(erase(ID)).getDone().getNewest()).isOne();
    assertThat(shard.apply(erase(ID)).getDone().getNewest()).isOne();
    assertThat(shard.apply(erase("Person|never")).getDone().getNewest()).isZero();
  }
}
