package io.troupe.sharding.internal.shard.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a damaged database is replaced, and without which shards. */
class DamageTest {
  private static final Set<Integer> NONE = Set.of();

  @Test
  void only_the_damaged_shards_are_left_out_once_all_can_be_had_again() {
    Damage damage = new Damage(Set.of(1), Set.of(2), Set.of(1));

    assertThat(damage.toLeaveOut(NONE)).isEmpty();
    assertThat(damage.toLeaveOut(Set.of(2))).isEmpty();
    assertThat(damage.toLeaveOut(Set.of(1, 2))).contains(Set.of(1, 2));
  }

  @Test
  void an_altered_last_copy_leaves_service_only_when_it_hinders_another_shard() {
    assertThat(new Damage(Set.of(1), NONE, Set.of(1)).toLeaveOut(NONE)).isEmpty();
    assertThat(new Damage(Set.of(1), NONE, Set.of(3)).toLeaveOut(NONE)).contains(Set.of(1));
  }

  @Test
  void a_last_copy_that_the_disk_may_yet_give_is_never_left_out() {
    assertThat(new Damage(Set.of(1), Set.of(2), Set.of(3)).toLeaveOut(Set.of(1))).isEmpty();
  }

  @Test
  void a_shard_that_is_wrong_in_sound_files_is_left_out_only_on_evidence() {
    Damage damage = new Damage(NONE, NONE, Set.of(1, 2));

    assertThat(damage.toLeaveOut(NONE)).isEmpty();
    assertThat(damage.toLeaveOut(Set.of(2))).contains(Set.of(2));
  }
}
