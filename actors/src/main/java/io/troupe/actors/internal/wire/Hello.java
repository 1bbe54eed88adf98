package io.troupe.actors.internal.wire;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.SupportTiming;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.pekko.actor.DeadLetterSuppression;

/**
 * A gateway introduces itself to another, so that the node behind an address becomes known. It is
 * repeated until that node has started, so a lost one is not logged as a dead letter.
 *
 * @param system the name of the cluster that the sender belongs to
 * @param node who the sender is
 * @param directory identity of the sender's data directory: two nodes with one {@code node} and
 *     different directories are a mistake in configuration or a wiped disk
 * @param incarnation of the sender; it grows with each start on the same directory. Not negative
 * @param address of the sender, as Pekko writes it, e.g. {@code pekko://demo@10.0.0.1:7355}
 * @param wantsReply whether the receiver is to answer with its own hello
 * @param isGuest whether the sender holds nothing that others rely on: nobody need remember its
 *     data directory
 * @param uid of the sender's gateway, as in Pekko's actor paths
 * @param direct how to reach the sender without Artery, if it can be
 * @param levels what the sender understands and uses
 * @param timing the beat and the lease that the sender wants
 * @param says the text of the sender's {@code PeerFilter}; may be empty
 * @param refuses whether the sender turns the receiver away
 * @param histories those that the sender holds, its own first; none of a guest
 * @param duplicate the sender's run if that has stopped as a duplicate, or the receiver's if that
 *     must stop
 */
public record Hello(
    String system,
    NodeId node,
    UUID directory,
    long incarnation,
    String address,
    boolean wantsReply,
    boolean isGuest,
    int uid,
    Optional<DirectAccess> direct,
    Levels levels,
    SupportTiming timing,
    String says,
    boolean refuses,
    List<RunHistory> histories,
    Optional<DuplicateRun> duplicate)
    implements DeadLetterSuppression {
  public Hello {
    histories = List.copyOf(histories);
    if (incarnation < 0) {
      throw new IllegalArgumentException("incarnation must not be negative: " + incarnation);
    }
  }

  /** Makes the hello of a node that has no filter. */
  public Hello(
      String system,
      NodeId node,
      UUID directory,
      long incarnation,
      String address,
      boolean wantsReply,
      boolean isGuest,
      int uid,
      Optional<DirectAccess> direct,
      Levels levels,
      SupportTiming timing) {
    this(
        system,
        node,
        directory,
        incarnation,
        address,
        wantsReply,
        isGuest,
        uid,
        direct,
        levels,
        timing,
        "",
        false,
        List.of(),
        Optional.empty());
  }
}
