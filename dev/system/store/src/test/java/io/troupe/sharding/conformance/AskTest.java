package io.troupe.sharding.conformance;

import static io.troupe.sharding.conformance.Run.TIMEOUT;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.StatusReply;

/** The methods of {@code EntityRef}. */
class AskTest extends Cases {
  record Echo(Object reply, ActorRef<Object> replyTo) implements Serializable {}

  record Refuse(String why, ActorRef<StatusReply<String>> replyTo) implements Serializable {}

  private static EntityRef<Object> echo(Run run, String id) {
    EntityTypeKey<Object> type = run.typeKey(Object.class);
    run.init(
        Entity.of(
            type,
            entity ->
                Behaviors.receiveMessage(message -> {
                  if (message instanceof Echo echo) {
                    echo.replyTo().tell(echo.reply());
                  } else if (message instanceof Refuse refuse) {
                    refuse.replyTo().tell(StatusReply.error(refuse.why()));
                  }
                  return Behaviors.same();
                })));
    return run.entity(type, id);
  }

  private static Throwable failureOf(CompletionStage<?> asked) {
    Throwable failure = get(asked.handle((reply, thrown) -> thrown));
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  @Case
  Object messages_of_one_sender_arrive_in_order(Run run) {
    EntityRef<Object> entity = echo(run, "a");
    TestProbe<Object> probe = run.probe();
    get(entity.ask(replyTo -> new Echo("started", replyTo), TIMEOUT));
    run.pause();
    IntStream.range(0, 200).forEach(number -> entity.tell(new Echo(number, probe.getRef())));
    List<Object> replies = probe.receiveSeveralMessages(200, TIMEOUT);
    assertThat(replies).startsWith(0, 1, 2);
    return replies;
  }

  @Case
  Object an_ask_without_a_reply_times_out(Run run) {
    return failureOf(echo(run, "a").ask(replyTo -> "ignored", Duration.ofMillis(200))).getClass();
  }

  @Case
  Object an_error_reply_fails_an_ask_with_status(Run run) {
    return failureOf(echo(run, "a").<String>askWithStatus(to -> new Refuse("no", to), TIMEOUT))
        .toString();
  }

  @Case
  Object a_reference_names_its_entity_and_equals_another_to_the_same(Run run) {
    EntityRef<Object> entity = echo(run, "a");
    return List.of(
        entity.getEntityId(),
        entity.getTypeKey().name().equals(run.typeName()),
        entity.getDataCenter(),
        entity.equals(echo(run, "a")),
        entity.hashCode() == echo(run, "a").hashCode(),
        entity.equals(echo(run, "b")),
        entity.asScala().entityId(),
        entity.toString().replace(run.typeName(), "type"));
  }
}
