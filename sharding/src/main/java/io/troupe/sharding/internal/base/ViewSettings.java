package io.troupe.sharding.internal.base;

import com.typesafe.config.Config;
import io.troupe.persistence.internal.settings.Section;
import java.time.Duration;

/** The section {@code troupe.sharding.views}, checked. */
public record ViewSettings(int recoveriesAtOnce, Duration dropAfter) {
  public static ViewSettings read(Config config) {
    Section store = StoreSettings.section(config);
    return new ViewSettings(
        store.number("views.recoveries-at-once", 1),
        store.duration("views.drop-after", Duration.ofSeconds(1), Duration.ofDays(366)));
  }
}
