package io.troupe.sharding.internal.base.pekko;

import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings$;

/** Converts the typed settings of Cluster Sharding as Pekko does, by an internal method. */
public final class ClassicSettings {
  private ClassicSettings() {}

  /** Returns the same settings for the classic API. */
  public static ClusterShardingSettings of(
      org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings typed) {
    return ClusterShardingSettings$.MODULE$.toClassicSettings(typed);
  }
}
