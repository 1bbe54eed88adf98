package io.troupe.actors;

import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.annotation.InternalApi;

/** A task that runs on a node only while that node leads a group. */
@InternalApi
@FunctionalInterface
public interface LeaderUser {
  /**
   * Finishes the task, before the node transfers leadership.
   *
   * @param mayRefuse if true, a failed result cancels the transfer; if false, the transfer goes on
   * @return completes, within seconds, when the task no longer relies on this node's leadership
   */
  CompletionStage<Done> finish(boolean mayRefuse);
}
