package io.troupe.sharding.internal.backup.format;

import static io.troupe.sharding.internal.backup.format.WrittenBackups.STORE;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.at;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.id;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.backup.Manifest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cost and the checks of a long chain. */
class NewestChainTest {
  private final MemoryTarget target = new MemoryTarget();
  private final Random random = new Random(1);
  private final NewestChain chain = new NewestChain(STORE);

  private void grow(int backups) throws IOException {
    for (int i = 0; i < backups; i++) {
      Optional<NewestChain.Ends> ends = chain.look(target, Assertions::fail);
      BackupWriter writer =
          ends.isEmpty()
              ? BackupWriter.full(target, STORE, random)
              : BackupWriter.increment(target, ends.get().last(), random);
      writer.add(state("a", 1));
      chain.add(writer.complete(at(1)));
    }
  }

  @Test
  @Tag("full")
  void the_cost_of_an_increment_does_not_grow_and_a_lost_object_is_still_found()
      throws IOException {
    for (int round = 0; round < 4; round++) {
      target.reads = 0;
      target.listed = 0;
      grow(300);
      assertThat(target.reads / 300).isLessThanOrEqualTo(6);
      assertThat(target.listed / 300).isLessThanOrEqualTo(510);
    }

    target.reads = 0;
    NewestChain ofNextLeader = new NewestChain(STORE);
    assertThat(ofNextLeader.look(target, Assertions::fail).orElseThrow().last().getNumber())
        .isEqualTo(1_199);
    assertThat(target.reads).isLessThan(110);

    String lost = target.list(STORE + "-1/000001100-").get(0).name();
    target.delete(lost);
    assertThat(damageIn(chain, 5)).singleElement().asString().contains(lost);
    assertThat(damageIn(ofNextLeader, 20)).singleElement().asString().contains(lost);
    assertThat(ofNextLeader.look(target, Assertions::fail)).as("until a full backup").isEmpty();
  }

  @Test
  void backups_of_other_nodes_are_followed_and_a_lost_last_manifest_is_damage() throws IOException {
    grow(2);
    Manifest own = chain.look(target, Assertions::fail).orElseThrow().last();
    Manifest other = BackupWriter.increment(target, own, random).complete(at(2));
    assertThat(chain.look(target, Assertions::fail).orElseThrow().last()).isEqualTo(other);

    target.delete(BackupId.of(other).manifest());

    assertThat(damageIn(chain, 2)).singleElement().asString().endsWith("2.manifest is missing");
    grow(2);
    assertThat(id(new Catalog(target).lastBefore(Instant.MAX))).isEqualTo(STORE + "-2.1");
  }

  private List<String> damageIn(NewestChain follower, int looks) throws IOException {
    List<String> damage = new ArrayList<>();
    for (int i = 0; i < looks; i++) {
      follower.look(target, damage::add);
    }
    return damage;
  }
}
