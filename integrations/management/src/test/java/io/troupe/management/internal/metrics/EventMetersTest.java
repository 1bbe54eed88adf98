package io.troupe.management.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.spi.StoreListener;
import java.util.Collection;
import org.junit.jupiter.api.Test;

class EventMetersTest {
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final Meters meters = new Meters(registry, new NodeId("a"));
  private final EventMeters events = new EventMeters(meters);

  @Test
  void types_beyond_the_bound_count_together() {
    for (int type = 0; type < EventMeters.MAX_TYPES + 50; type++) {
      events.askRefused("type-" + type);
    }
    events.askRefused("type-0");

    Collection<FunctionCounter> counters =
        registry.get(Metric.REFUSED_ASKS.id()).functionCounters();
    assertThat(counters).hasSize(EventMeters.MAX_TYPES + 1);
    assertThat(refused(StoreListener.OTHER_TYPE)).isEqualTo(50);
    assertThat(refused("type-0")).isEqualTo(2);
  }

  @Test
  void an_event_that_comes_after_the_end_leaves_no_meter() {
    meters.close();

    events.persisted("late", 1, 1);

    assertThat(registry.getMeters()).isEmpty();
  }

  private double refused(String type) {
    return registry.get(Metric.REFUSED_ASKS.id()).tag(Metric.TYPE, type).functionCounter().count();
  }
}
