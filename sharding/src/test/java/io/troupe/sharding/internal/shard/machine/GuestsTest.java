package io.troupe.sharding.internal.shard.machine;

import static io.troupe.sharding.internal.shard.machine.records.Guests.NO_ENTITY;
import static io.troupe.sharding.internal.shard.machine.records.Guests.OWN_ENTITY;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadNewest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Actors recover an id that an entity has. The leader in run 1 has claimed its type. */
class GuestsTest {
  private static final String ID = "t|anna";
  private static final long READER = 7;
  private static final long OTHER = 8;

  private OneShard shard;
  private int writers;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 0);
    shard.apply(Commands.claimType("t", 1, 1));
  }

  @AfterEach
  void close() {
    shard.close();
  }

  private boolean isGuest(String id, long actor, long run, long term) {
    return shard.apply(GuestCommands.claim(id, actor, run, term)).getDone().getIsGuest();
  }

  private boolean writes(String id, long actor, long run, long number) {
    return does(actor, run, new Commands.Writer("w" + ++writers, run).append(id, number, number));
  }

  private boolean does(long actor, long run, Command change) {
    return shard.apply(GuestCommands.by(actor, run, change)).hasDone();
  }

  @Test
  void the_entity_writes_after_any_number_of_reads_and_a_guests_snapshot() {
    assertThat(writes(ID, 0, 1, 1)).isTrue();
    IntStream.range(2, 30).forEach(actor -> assertThat(isGuest(ID, actor, 2, 0)).isTrue());
    assertThat(does(29, 2, Commands.saveSnapshot(ID, 1, 1, "read"))).isTrue();
    assertThat(does(21, 2, Commands.saveSnapshot(ID, 1, 1, "forgotten"))).isFalse();

    assertThat(writes(ID, 0, 1, 2)).isTrue();

    assertThat(writes(ID, 29, 2, 2)).isFalse();
    assertThat(does(29, 2, Commands.deleteEvents(ID, 2))).isFalse();
    assertThat(does(29, 2, Commands.saveSnapshot(ID, 1, 2, "late"))).isFalse();
    assertThat(writes(ID, 0, 1, 3)).isTrue();
  }

  @Test
  void a_guest_that_writes_or_deletes_first_shuts_the_entity_out() {
    assertThat(isGuest(ID, NO_ENTITY, 2, 0)).isTrue();
    assertThat(writes(ID, NO_ENTITY, 2, 1)).isTrue();
    assertThat(writes(ID, 0, 1, 1)).isFalse();

    assertThat(isGuest(ID, OWN_ENTITY, 1, 0)).isFalse();
    assertThat(isGuest(ID, NO_ENTITY, 2, 0)).isTrue();
    assertThat(does(NO_ENTITY, 2, Commands.deleteEvents(ID, 1))).isTrue();
    assertThat(writes(ID, 0, 1, 2)).isFalse();
  }

  @Test
  void the_claim_of_the_entity_shuts_out_the_guests_of_other_nodes() {
    isGuest(ID, READER, 2, 1);
    isGuest(ID, NO_ENTITY, 3, 0);
    Query ofEntity =
        Query.newBuilder()
            .setNewest(ReadNewest.newBuilder().setPersistenceId(ID).setTerm(1))
            .build();
    assertThat(shard.machine().query(ofEntity).getDone().getNeedsClaim()).isTrue();

    isGuest(ID, OWN_ENTITY, 1, 0);

    assertThat(writes(ID, READER, 2, 1)).isFalse();
    assertThat(does(NO_ENTITY, 3, Commands.deleteSnapshots(ID, 1))).isFalse();
    assertThat(writes(ID, 0, 1, 1)).isTrue();
  }

  @Test
  void a_guest_with_a_successor_is_refused_even_on_the_node_of_the_owner() throws IOException {
    isGuest(ID, READER, 1, 1);
    isGuest(ID, READER, 2, 2);
    shard.restart();

    assertThat(writes(ID, READER, 1, 1)).isFalse();
    assertThat(does(READER, 1, Commands.deleteEvents(ID, 1))).isFalse();
    assertThat(does(READER, 1, Commands.saveSnapshot(ID, 0, 1, "late"))).isFalse();
    assertThat(shard.apply(GuestCommands.claim(ID, READER, 1, 1)).hasRefused()).isTrue();
    assertThat(writes(ID, READER, 2, 1)).isTrue();
  }

  @Test
  void an_entity_with_another_persistence_id_gets_it_although_a_reader_was_first() {
    String id = "counter-1";
    assertThat(isGuest(id, READER, 2, 1)).isFalse();
    assertThat(isGuest(id, OTHER, 3, 1)).isTrue();
    assertThat(isGuest(id, READER, 1, 1)).isFalse();
    assertThat(writes(id, OTHER, 3, 1)).isTrue();

    assertThat(isGuest(id, READER, 1, 1)).isTrue();
    assertThat(writes(id, OTHER, 3, 2)).isTrue();
    assertThat(isGuest(id, OTHER, 2, 2)).isFalse();
    assertThat(writes(id, OTHER, 3, 3)).isFalse();
  }

  @Test
  void a_guest_cannot_write_from_the_state_before_a_mend_or_an_erasure() {
    writes(ID, 0, 1, 1);
    isGuest(ID, READER, 2, 1);
    shard.apply(MendCommands.mend(shard, ID, 91, MendCommands.snapshot("good")));
    assertThat(writes(ID, READER, 2, 2)).isFalse();

    isGuest(ID, OWN_ENTITY, 1, 0);
    assertThat(isGuest(ID, READER, 2, 1)).isTrue();
    shard.apply(Commands.erase(ID));
    assertThat(writes(ID, READER, 2, 2)).isFalse();
    assertThat(does(READER, 2, Commands.saveSnapshot(ID, 1, 1, "erased"))).isFalse();
  }
}
