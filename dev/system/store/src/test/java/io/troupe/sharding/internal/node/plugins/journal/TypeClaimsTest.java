package io.troupe.sharding.internal.node.plugins.journal;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.Shared;
import io.troupe.rig.samples.Notebook;
import io.troupe.rig.samples.Notebook.Write;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.ReadNewest;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Entities that start by the claim of their type, on one node. */
class TypeClaimsTest {
  private static final EntityTypeKey<Write> TYPE = EntityTypeKey.create(Write.class, "Text");

  private ActorSystem<?> system;
  private ClusterSharding sharding;
  private StoreNode store;
  private Shards shards;

  @BeforeEach
  void start(@Shared Rig cluster) {
    system = cluster.system();
    sharding = ReplicatedSharding.get(system);
    sharding.init(Entity.of(TYPE, entity -> new Notebook("Text|" + entity.getEntityId())));
    store = StoreNode.get(system);
    shards = get(store.shards().open());
  }

  private Claimant entity(String id) {
    return new Claimant(store.shards().hosted().termOf(id), id, false);
  }

  private String add(String entity, String text) {
    return get(sharding.entityRefFor(TYPE, entity).ask(to -> new Write(text, to), PATIENCE));
  }

  @Test
  void new_entities_start_and_write_without_a_claim_of_their_own() {
    Claims claims = Plugins.get(Adapter.toClassic(system)).claims();
    for (int entity = 0; entity < 20; entity++) {
      assertThat(add("new-" + entity, "a")).isEqualTo("a");

      String id = "Text|new-" + entity;
      long term = store.shards().hosted().termOf(id).orElseThrow().term();
      ReadNewest.Builder unclaimed = ReadNewest.newBuilder().setPersistenceId(id).setTerm(term);
      assertThat(get(shards.of(id).newest(unclaimed)).getDone().getNewest()).isEqualTo(1);
      assertThat(get(claims.take(id, entity(id), () -> false)).hasNoSnapshot()).isTrue();
    }
  }

  @Test
  void an_entity_whose_snapshot_is_beyond_its_events_goes_on_after_it() {
    String plugin = "troupe.sharding.snapshot-store";
    SnapshotStorage snapshots =
        new SnapshotStorage(
            Adapter.toClassic(system), system.settings().config().getConfig(plugin), plugin);
    get(snapshots.save(new SnapshotMetadata("Text|ahead", 5, 1), "saved", Claimant.PLAIN));

    assertThat(add("ahead", "+")).isEqualTo("saved+");
  }

  @Test
  void a_type_is_not_claimed_while_a_deletion_of_an_earlier_term_is_under_way() {
    TypeClaims types = new TypeClaims(store.run(), store.shards());
    String id = "Deleting|1";
    CompletableFuture<Done> deletion = new CompletableFuture<>();
    types.noteDeletion(id, deletion);
    assertThat(get(types.newest(shards.of(id), id, 1)).hasRefused()).isTrue();

    deletion.complete(Done.getInstance());
    assertThat(get(types.newest(shards.of(id), id, 1)).hasDone()).isTrue();

    types.noteDeletion(id, new CompletableFuture<>());
    assertThat(get(types.newest(shards.of(id), id, 1)).hasDone()).isTrue();
    assertThat(get(types.newest(shards.of(id), id, 2)).hasRefused()).isTrue();
  }

  @Test
  void a_read_is_repeated_if_a_write_of_the_id_has_ended_since() {
    assertThat(add("late", "")).isEmpty();
    String id = "Text|late";
    Claims claims = Plugins.get(Adapter.toClassic(system)).claims();
    Claims.Taken taken = get(claims.take(id, entity(id), () -> false));

    add("late", "a");

    assertThat(taken.newest()).isZero();
    assertThat(get(claims.confirm(id, taken, 0)).newest()).isEqualTo(1);
  }
}
