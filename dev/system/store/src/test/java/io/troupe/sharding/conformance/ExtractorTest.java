package io.troupe.sharding.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Serializable;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import scala.NotImplementedError;

/** Message extractors that fail. */
class ExtractorTest extends Cases {
  private record Echo(String text, ActorRef<String> replyTo) implements Serializable {}

  private static final class Unfinished extends ShardingMessageExtractor<Echo, Echo> {
    @Override
    public String entityId(Echo message) {
      return "a";
    }

    @Override
    public String shardId(String entityId) {
      return "1";
    }

    @Override
    public Echo unwrapMessage(Echo message) {
      if (message.text().equals("bad")) {
        throw new NotImplementedError();
      }
      return message;
    }
  }

  /** Only Troupe gets the error, which might end the shared nodes of Cluster Sharding. */
  @Case
  Object an_error_in_an_extractor_costs_only_its_message(Run run) {
    TestProbe<String> replies = run.probe();
    ActorRef<Echo> region =
        run.init(
            Entity.of(
                    run.typeKey(Echo.class),
                    entity ->
                        Behaviors.<Echo>receiveMessage(echo -> {
                          echo.replyTo().tell(echo.text());
                          return Behaviors.same();
                        }))
                .withMessageExtractor(new Unfinished()));
    region.tell(new Echo("before", replies.getRef()));
    if (run.isTroupe()) {
      region.tell(new Echo("bad", replies.getRef()));
    }
    region.tell(new Echo("after", replies.getRef()));
    List<String> answered = replies.receiveSeveralMessages(2);
    assertThat(answered).containsExactly("before", "after");
    return answered;
  }
}
