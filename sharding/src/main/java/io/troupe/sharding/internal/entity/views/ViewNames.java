package io.troupe.sharding.internal.entity.views;

import io.troupe.sharding.View;

/**
 * Names the versions of views. To a shard, each version is a view of its own, so the rows of two
 * versions cannot mix, whichever release leads.
 */
public final class ViewNames {

  private ViewNames() {}

  /** Returns the name that shards, cursors and operators know. No view's own name has an @. */
  public static String of(View<?> view) {
    return view.version() == 1 ? view.name() : view.name() + "@" + view.version();
  }
}
