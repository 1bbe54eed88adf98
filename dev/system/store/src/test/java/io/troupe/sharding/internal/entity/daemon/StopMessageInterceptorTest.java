package io.troupe.sharding.internal.entity.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.projection.testkit.javadsl.TestProjection;
import org.apache.pekko.projection.testkit.javadsl.TestSourceProvider;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class StopMessageInterceptorTest {
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.testkit.typed.single-expect-default = 30s"));

  private final TestProbe<String> heard = KIT.createTestProbe();

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  @Test
  void the_stream_of_a_projection_ends_when_its_worker_is_stopped_by_force() {
    Source<Integer, NotUsed> events =
        Source.single(1)
            .concat(Source.never())
            .watchTermination((unused, end) -> {
              end.whenComplete((done, failure) -> heard.ref().tell("ended"));
              return unused;
            });
    Behavior<ProjectionBehavior.Command> projection =
        ProjectionBehavior.create(
            TestProjection.create(
                ProjectionId.of("name", "key"),
                TestSourceProvider.<Integer, Integer>create(events, event -> event),
                () ->
                    Handler.<Integer>fromFunction(event -> {
                      heard.ref().tell("handled");
                      return CompletableFuture.completedStage(Done.getInstance());
                    })));
    ActorRef<ProjectionBehavior.Command> worker =
        KIT.spawn(
            StopMessageInterceptor.around(projection, ProjectionBehavior.stopMessage(), () -> {}));
    heard.expectMessage("handled");

    KIT.stop(worker);

    heard.expectMessage("ended");
  }

  private Behavior<String> worker(int messages) {
    return Behaviors.receive(String.class)
        .onMessageEquals("end", Behaviors::stopped)
        .onMessageEquals(
            "fail",
            () -> {
              throw new IllegalStateException("as the test asks");
            })
        .onAnyMessage(message -> {
          heard.ref().tell(message + messages);
          return worker(messages + 1);
        })
        .onSignal(
            PostStop.class,
            stop -> {
              heard.ref().tell("PostStop");
              return Behaviors.same();
            })
        .build();
  }

  @Test
  void the_latest_behavior_gets_the_stop_message_once() {
    for (List<String> sent : List.of(List.of("work"), List.of("work", "stop"))) {
      ActorRef<String> worker =
          KIT.spawn(StopMessageInterceptor.around(worker(0), "stop", () -> {}));
      sent.forEach(worker::tell);
      List<String> before = heard.receiveSeveralMessages(sent.size());

      KIT.stop(worker);

      assertThat(List.of(before, heard.receiveSeveralMessages(3 - sent.size())))
          .flatMap(messages -> messages)
          .containsExactly("work0", "stop1", "PostStop");
    }
  }

  @Test
  void a_worker_that_ends_or_fails_by_itself_gets_no_stop_message() {
    for (String last : List.of("end", "fail")) {
      KIT.spawn(StopMessageInterceptor.around(worker(0), "stop", () -> heard.ref().tell("forced")))
          .tell(last);

      heard.expectMessage("PostStop");
    }
  }
}
