package io.troupe.sharding.internal.base.pekko;

/** The actor by which one can tell from afar that an ActorSystem has joined a Pekko Cluster. */
public final class MemberProbe {
  /** Pekko starts it on joining. Any ActorSystem answers an {@code Identify} for it. */
  public static final String PATH = "/system/cluster/core/daemon/heartbeatSender";

  private MemberProbe() {}
}
