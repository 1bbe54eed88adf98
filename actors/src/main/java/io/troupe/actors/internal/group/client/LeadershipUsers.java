package io.troupe.actors.internal.group.client;

import io.troupe.actors.Leadership;
import java.util.concurrent.CompletionStage;

/** Those on this node for whom it matters who leads a group. */
public interface LeadershipUsers {
  /** Says who leads now. */
  void leaderChanged(Leadership now);

  /**
   * Returns a number that grows when one of them is added, or they are told who leads. One may rely
   * on this node again after either, although {@link #finish} was called before.
   */
  long changes();

  /** Has all of them finish, see {@link io.troupe.actors.LeaderUser}; fails if one refuses. */
  CompletionStage<Void> finish(boolean mayRefuse);
}
