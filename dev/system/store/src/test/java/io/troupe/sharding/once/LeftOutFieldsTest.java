package io.troupe.sharding.once;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.troupe.rig.Rig;
import io.troupe.rig.Shared;
import io.troupe.sharding.internal.entity.comparison.CommandDigests;
import io.troupe.sharding.internal.entity.comparison.FirstValues;
import java.sql.Timestamp;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LeftOutFieldsTest {
  private record Booking(String guest, Timestamp day, ActorRef<?> replyTo) {}

  @Test
  void the_log_names_a_field_that_is_not_compared_once_and_no_actor_reference(@Shared Rig node) {
    Logger log = (Logger) LoggerFactory.getLogger(CommandDigests.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.list = new CopyOnWriteArrayList<>();
    lines.start();
    log.addAppender(lines);
    try {
      for (int day = 0; day < 3; day++) {
        CommandDigests.ofFields(
            new Booking("anna", new Timestamp(day), node.system().ignoreRef()),
            new FirstValues().ofKey("key"));
      }
    } finally {
      log.detachAppender(lines);
    }

    assertThat(lines.list)
        .map(ILoggingEvent::getFormattedMessage)
        .filteredOn(it -> it.contains(Booking.class.getName()))
        .singleElement()
        .asString()
        .contains("[" + Booking.class.getName() + ".day]", "byFingerprint");
  }
}
