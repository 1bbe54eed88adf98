package io.troupe.sharding.internal.entity.hosting;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.LeaderConfirmation;
import io.troupe.sharding.internal.base.pekko.FailedRecovery;
import io.troupe.sharding.internal.base.pekko.GatedMailbox;
import io.troupe.sharding.internal.base.pekko.RecoveryListener;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.AbstractActorWithStash;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.MailboxSelector;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Real actors behind a lease whose clock and replica the test plays. */
class EntityLeaseTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString(
              """
              pekko.actor.testkit.typed.single-expect-default = 30s
              blocking-mailbox {
                mailbox-type = org.apache.pekko.dispatch.BoundedMailbox
                mailbox-capacity = 1
                mailbox-push-timeout-time = 1h
              }
              pinned { type = PinnedDispatcher, executor = thread-pool-executor }
              """));

  private final AtomicLong clock = new AtomicLong();
  private final BlockingQueue<CompletableFuture<LeaderConfirmation>> claims =
      new LinkedBlockingQueue<>();
  private final EntityLease lease =
      new EntityLease(
          new EntityLease.Setup(
              "entities",
              true,
              clock::get,
              () -> {
                CompletableFuture<LeaderConfirmation> claim = new CompletableFuture<>();
                claims.add(claim);
                return claim;
              },
              Runnable::run));

  /** Gets each message with the time at which its entity took it. */
  private final TestProbe<String> handled = KIT.createTestProbe();

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  private ActorRef spawn(Props props) {
    TestProbe<ActorRef> started = KIT.createTestProbe();
    KIT.spawn(
        Behaviors.setup(parent -> {
          started
              .ref()
              .tell(
                  GatedMailbox.actorOf(
                      Adapter.toClassic(parent), props, "entity", lease, new NoRecoveries()));
          return Behaviors.ignore();
        }));
    return started.receiveMessage();
  }

  /** The node is paused for a long time while the entity handles "pause". */
  private Props typed(org.apache.pekko.actor.typed.Props props) {
    return Adapter.props(
        () ->
            Behaviors.<String>receiveMessage(message -> {
              handled.ref().tell(message + clock.get());
              clock.addAndGet(message.equals("pause") ? 100 : 0);
              return Behaviors.same();
            }),
        props);
  }

  private static void tell(ActorRef entity, Object... messages) {
    List.of(messages).forEach(message -> entity.tell(message, ActorRef.noSender()));
  }

  private CompletableFuture<LeaderConfirmation> nextClaim() throws InterruptedException {
    CompletableFuture<LeaderConfirmation> claim = claims.poll(30, TimeUnit.SECONDS);
    assertThat(claim).as("the replica is asked for the lease").isNotNull();
    return claim;
  }

  /** Answers the next claim one tick later, so that what waited for it can be told. */
  private void grant() throws InterruptedException {
    CompletableFuture<LeaderConfirmation> claim = nextClaim();
    claim.complete(new LeaderConfirmation(true, clock.incrementAndGet() + 10));
  }

  private static final class NoRecoveries implements RecoveryListener {
    @Override
    public void recovered() {}

    @Override
    public void failed(FailedRecovery failure) {}

    @Override
    public void endedDuring(FailedRecovery step) {}
  }

  @Test
  void after_a_pause_the_next_message_waits_for_the_lease() throws InterruptedException {
    lease.extend(new LeaderConfirmation(true, 10));
    ActorRef entity =
        spawn(typed(org.apache.pekko.actor.typed.Props.empty().withDispatcherFromConfig("pinned")));

    tell(entity, "a", "pause", "b", "c");
    grant();

    assertThat(handled.receiveSeveralMessages(4)).containsExactly("a0", "pause0", "b101", "c101");
    assertThat(claims).isEmpty();
  }

  @Test
  void a_bounded_mailbox_keeps_its_bound_while_it_waits() throws InterruptedException {
    ActorRef entity = spawn(typed(MailboxSelector.bounded(2)));
    tell(entity, "a");
    CompletableFuture<LeaderConfirmation> claim = nextClaim();
    tell(entity, "b", "dropped");

    claim.complete(new LeaderConfirmation(true, 10));

    assertThat(handled.receiveSeveralMessages(2)).containsExactly("a0", "b0");
    tell(entity, "c");
    handled.expectMessage("c0");
  }

  @Test
  void a_classic_actor_keeps_its_stash_and_stops_after_what_waits() throws InterruptedException {
    ActorRef entity = spawn(Props.create(Stashing.class, () -> new Stashing(handled, clock)));

    tell(entity, "a", "b", "open", "c", PoisonPill.getInstance());
    grant();

    assertThat(handled.receiveSeveralMessages(3)).containsExactly("a1", "b1", "c1");
    handled.expectTerminated(Adapter.toTyped(entity), TIMEOUT);
  }

  @Test
  void a_denial_is_waited_out_until_the_host_leaves() throws InterruptedException {
    tell(spawn(typed(MailboxSelector.defaultMailbox())), "a");

    nextClaim().complete(LeaderConfirmation.NO);
    CompletableFuture<LeaderConfirmation> second = nextClaim();
    assertThat(lease.hasEnded()).isFalse();
    lease.endWithLeadership();
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    lease.whenEnded(() -> ended.complete(true));
    second.complete(LeaderConfirmation.NO);

    assertThat(ended).succeedsWithin(TIMEOUT);
    assertThat(lease.extend(new LeaderConfirmation(true, 10))).isFalse();
  }

  /** The host is blocked, and so cannot take the message that tells it to leave. */
  @Test
  void the_loss_of_the_shard_frees_a_host_that_waits_for_room_in_a_mailbox()
      throws InterruptedException {
    ActorRef entity = spawn(typed(MailboxSelector.fromConfig("blocking-mailbox")));
    ShardHost host = new ShardHost(sent -> {}, 1);
    host.started(new ShardHost.Running(KIT.system().ignoreRef(), 1, lease));
    CompletableFuture<Void> delivered =
        CompletableFuture.runAsync(() -> tell(entity, "a", "b"), task -> new Thread(task).start());
    CompletableFuture<LeaderConfirmation> claim = nextClaim();

    host.leave();
    claim.complete(LeaderConfirmation.NO);

    assertThat(delivered).succeedsWithin(TIMEOUT);
    untilAsserted(() -> assertThat(lease.hasEnded()).isTrue());
    handled.expectTerminated(Adapter.toTyped(entity), TIMEOUT);
  }

  @Test
  void an_entity_that_gets_a_message_after_the_end_of_the_lease_stops() {
    ActorRef entity = spawn(typed(MailboxSelector.defaultMailbox()));
    lease.end();

    tell(entity, "a");

    handled.expectTerminated(Adapter.toTyped(entity), TIMEOUT);
  }

  @Test
  void the_messages_of_an_entity_that_is_stopped_while_it_waits_are_dead_letters()
      throws InterruptedException {
    TestProbe<DeadLetter> deadLetters = KIT.createTestProbe();
    org.apache.pekko.actor.ActorSystem system = Adapter.toClassic(KIT.system());
    system.getEventStream().subscribe(Adapter.toClassic(deadLetters.ref()), DeadLetter.class);
    ActorRef entity = spawn(typed(MailboxSelector.defaultMailbox()));
    tell(entity, "unhandled");
    nextClaim();

    system.stop(entity);

    DeadLetter letter;
    do {
      letter = deadLetters.receiveMessage();
    } while (!letter.recipient().equals(entity));
    assertThat(letter.message()).isEqualTo("unhandled");
  }

  private static final class Stashing extends AbstractActorWithStash {
    private final TestProbe<String> handled;
    private final AtomicLong clock;

    private Stashing(TestProbe<String> handled, AtomicLong clock) {
      this.handled = handled;
      this.clock = clock;
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .matchEquals(
              "open",
              open -> {
                unstashAll();
                getContext()
                    .become(
                        receiveBuilder()
                            .match(String.class, next -> handled.ref().tell(next + clock.get()))
                            .build());
              })
          .matchAny(early -> stash())
          .build();
    }
  }
}
