package io.troupe.sharding.internal.base;

/** The persistence ids under which projections keep their offsets. */
public final class ProjectionIds {
  public static final String PREFIX = "troupe-projection|";

  private ProjectionIds() {}
}
