package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.rig.Jobs;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.EventLog;
import io.troupe.rig.samples.EventLog.Append;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.ClusterSingletonSettings;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.jdk.javaapi.FutureConverters;

/** Leases and singletons on real nodes. The simulator has their faults. */
@Tag("ci")
class LeasesAndSingletonsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String SETTINGS =
      """
      troupe.sharding.shards = 3
      pekko.cluster.singleton { use-lease = troupe.sharding.lease, lease-retry-interval = 200ms }
      pekko.cluster.sharding {
        use-lease = troupe.sharding.lease, lease-retry-interval = 200ms, number-of-shards = 1
      }
      hasty { lease-class = io.troupe.sharding.ReplicatedLease, lease-operation-timeout = 0s }
      troupe.sharding.lease { heartbeat-timeout = 10m, lease-operation-timeout = 1m }
      """;

  private static Rig cluster;
  private static ActorSystem<?> system;

  private record Where(ActorRef<String> replyTo) implements Serializable {}

  @BeforeAll
  static void start(@TempDir Path directory) {
    cluster = describe(directory, 1).systemName("leases").start();
    system = cluster.system("node-1");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void the_holder_has_a_token_that_is_greater_than_all_before() {
    String owner = system.address().toString();
    AtomicBoolean isBilling = new AtomicBoolean(true);
    AtomicLong billed = new AtomicLong();

    Lease lease = LeaseProvider.get(system).getLease("billing", "troupe.sharding.lease", owner);
    CompletionStage<Boolean> acquired = lease.acquire(lost -> isBilling.set(false));
    assertThat(get(acquired)).isTrue();
    OptionalLong token = ReplicatedLease.fencingToken(system, "billing", owner);
    token.ifPresent(billed::set);

    var inScala =
        org.apache.pekko.coordination.lease.scaladsl.LeaseProvider.get(system)
            .getLease("billing", ReplicatedLease.CONFIG_PATH, "other");
    assertThat(get(FutureConverters.asJava(inScala.acquire()))).isEqualTo(false);
    assertThat(get(lease.acquire())).isTrue();
    assertThat(ReplicatedLease.fencingToken(system, "billing", owner)).isEqualTo(token);
    assertThat(get(lease.release())).isTrue();
    assertThat(lease.checkLease()).isFalse();
    assertThat(ReplicatedLease.fencingToken(system, "billing", owner)).isEmpty();
    assertThat(get(FutureConverters.asJava(inScala.acquire()))).isEqualTo(true);
    assertThat(inScala.checkLease()).isTrue();
    assertThat(ReplicatedLease.fencingToken(system, "billing", "other").orElseThrow())
        .isGreaterThan(billed.get());
    assertThat(isBilling).as("a release is no loss").isTrue();
  }

  @Test
  void a_lease_is_no_data_of_the_application(@TempDir Path directory) throws IOException {
    assertThat(get(lease(system, "hidden", "a").acquire())).isTrue();
    ShardingAdmin admin = ShardingAdmin.get(system);

    assertThat(get(admin.erase("troupe-lease", "hidden", progress -> {})))
        .isInstanceOf(AdminResult.Refused.class)
        .asString()
        .contains("a lease cannot be erased");
    Path file = directory.resolve("all.jsonl");
    Jobs.done(admin.export(file, progress -> {}));
    assertThat(Files.readString(file)).doesNotContain("troupe-lease");
  }

  @Test
  void bad_names_and_times_are_refused() {
    assertThatThrownBy(() -> lease(system, " ", "a")).hasMessageContaining("blank or too long");
    assertThatThrownBy(() -> lease(system, "a", "x".repeat(1_025)))
        .hasMessageContaining("owner of a lease");
    assertThatThrownBy(() -> LeaseProvider.get(system).getLease("a", "hasty", "a"))
        .hasMessageContaining("lease-operation-timeout of 0 ms");
    assertThatThrownBy(() -> ReplicatedSingleton.get(system).init(located("a|b")))
        .hasMessageContaining("use another name");
  }

  @Test
  void the_singleton_of_pekko_starts_when_it_has_the_lease() {
    String name = "leases-singleton-pekko://leases/system/singletonManagerclassic";
    Lease other = lease(system, name, "other");
    assertThat(get(other.acquire())).isTrue();
    AtomicBoolean startedBesideOther = new AtomicBoolean();
    Behavior<Where> watching =
        Behaviors.setup(context -> {
          startedBesideOther.set(other.checkLease());
          return locating();
        });

    ActorRef<Where> singleton =
        ClusterSingleton.get(system).init(SingletonActor.of(watching, "classic"));
    assertThat(get(other.release())).isTrue();

    assertThat(where(system, singleton)).isEqualTo(system.address().toString());
    assertThat(startedBesideOther).isFalse();
    assertThat(get(other.acquire())).as("Pekko's manager holds it").isFalse();
  }

  @Test
  void a_shard_of_pekko_holds_the_lease() {
    EntityTypeKey<Where> type = EntityTypeKey.create(Where.class, "Classic");
    ClusterSharding sharding = ClusterSharding.get(system);
    sharding.init(Entity.of(type, entity -> locating()));

    String place = get(sharding.entityRefFor(type, "a").<String>ask(Where::new, TIMEOUT));

    assertThat(place).isEqualTo(system.address().toString());
    assertThat(get(lease(system, "leases-shard-Classic-0", "other").acquire())).isFalse();
  }

  @Test
  void a_singleton_is_started_once_and_warns_of_settings_without_effect() {
    Behavior<Where> behavior = locating();
    try (LoggedWarnings warnings = new LoggedWarnings("leases")) {
      ClusterSingleton singletons = ReplicatedSingleton.get(system);
      ActorRef<Where> billing = singletons.init(SingletonActor.of(behavior, "billing"));

      assertThat(where(system, billing)).isEqualTo(system.address().toString());
      assertThat(ReplicatedSingleton.get(system).init(located("billing"))).isSameAs(billing);
      ClusterSingletonSettings settings = ClusterSingletonSettings.create(system);
      singletons.init(
          located("tuned")
              .withSettings(settings.withBufferSize(5).withRemovalMargin(Duration.ofSeconds(1))));
      assertThat(warnings.lines())
          .filteredOn(line -> line.contains("has no effect on a ReplicatedSingleton"))
          .extracting(line -> line.substring(0, line.indexOf(' ')))
          .containsExactlyInAnyOrder(
              "pekko.cluster.singleton.use-lease",
              "removalMargin",
              "pekko.cluster.singleton-proxy.buffer-size");
      assertThatThrownBy(() -> singletons.init(located("x").withSettings(settings.withRole("gpu"))))
          .isInstanceOf(TroupeConfigurationException.class)
          .hasMessageContaining("gpu");
    }
  }

  /** The lease has a timeout of ten minutes, so only a release can pass it on. */
  @Test
  @Tag("soak")
  void the_singleton_of_pekko_passes_its_lease_on_when_its_node_leaves(@TempDir Path directory) {
    try (Rig three = describe(directory, 3).start()) {
      three.systems().forEach(node -> ClusterSingleton.get(node).init(located("moving")));
      ActorSystem<?> last = three.system("node-3");
      ActorRef<Where> singleton = ClusterSingleton.get(last).init(located("moving"));
      assertThat(where(last, singleton)).isEqualTo(three.address("node-1").toString());

      three.stop("node-1");

      untilAsserted(() ->
          assertThat(where(last, singleton)).isNotEqualTo(three.address("node-1").toString()));
    }
  }

  @Test
  @Tag("soak")
  void a_persistent_singleton_answers_a_node_without_shards(@TempDir Path directory) {
    try (Rig two = describe(directory, 1).start()) {
      SingletonActor<Append> counting = SingletonActor.of(new EventLog("Counting|one"), "counting");
      ReplicatedSingleton.get(two.system("node-1")).init(counting);
      ActorSystem<?> guest = two.start("guest", NodeSettings.GUEST);
      ActorRef<Append> singleton = ReplicatedSingleton.get(guest).init(counting);

      assertThat(count(guest, singleton)).isEqualTo(1);
      assertThat(count(guest, singleton)).isEqualTo(2);
    }
  }

  private static int count(ActorSystem<?> from, ActorRef<Append> singleton) {
    return get(
        AskPattern.<Append, Integer>ask(
            singleton,
            replyTo -> new Append(List.of("asked"), replyTo),
            TIMEOUT,
            from.scheduler()));
  }

  private static Rig.Builder describe(Path directory, int size) {
    return Rig.of(size, directory).settings(SETTINGS).onStart(ReplicatedSharding::get);
  }

  private static Lease lease(ActorSystem<?> node, String name, String owner) {
    return LeaseProvider.get(node).getLease(name, ReplicatedLease.CONFIG_PATH, owner);
  }

  private static SingletonActor<Where> located(String name) {
    return SingletonActor.of(locating(), name);
  }

  private static Behavior<Where> locating() {
    return Behaviors.receive((context, where) -> {
      where.replyTo().tell(context.getSystem().address().toString());
      return Behaviors.same();
    });
  }

  private static String where(ActorSystem<?> from, ActorRef<Where> singleton) {
    return get(AskPattern.<Where, String>ask(singleton, Where::new, TIMEOUT, from.scheduler()));
  }
}
