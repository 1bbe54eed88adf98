package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.wire.BulkChunk;
import io.troupe.actors.internal.wire.CarriedOutcome.Reason;
import io.troupe.actors.internal.wire.CarriedOutcome.Rejected;
import io.troupe.actors.internal.wire.ClientReply;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Item;
import io.troupe.actors.internal.wire.RaftItem;
import io.troupe.protocols.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Packs the items for each peer into envelopes, and unpacks those that arrive. */
final class Envelopes {
  private final GatewaySetup setup;
  private final Peers peers;
  private final Recipients recipients;
  private final GatewayTurns turns;
  private long lastRound;

  Envelopes(GatewaySetup setup, Peers peers, Recipients recipients, GatewayTurns turns) {
    this.setup = setup;
    this.peers = peers;
    this.recipients = recipients;
    this.turns = turns;
  }

  /** Sends an item with the next flush. A request to a lost node is rejected, and stays here. */
  void send(NodeId to, Item item) {
    Peer peer = peers.get(to).orElse(null);
    if (item instanceof ClientRequest request && (peer == null || peer.isLost())) {
      deliver(to, rejection(request, Reason.NOT_LEADER, "node " + to + " cannot be reached"));
    } else if (peer != null) {
      peer.add(item);
    }
  }

  /** Sends the question with the next flush. */
  void ask(GatewayCommand.AskSupport question) {
    lastRound++;
    Map<NodeId, Long> answers = new HashMap<>();
    for (NodeId node : question.nodes()) {
      LongConsumer onAnswer =
          support -> {
            answers.put(node, support);
            if (answers.size() == question.enough()) {
              question.onAnswers().accept(Map.copyOf(answers));
            }
          };
      peers.get(node).ifPresent(peer -> peer.rounds().ask(lastRound, onAnswer));
    }
  }

  void flush() {
    peers.all().forEach(Peer::flush);
  }

  /**
   * Takes the heartbeat of an envelope, on any thread, so that it counts however busy the gateway
   * is. Returns whether the envelope must still go to {@link #receive}.
   */
  boolean receiveBeat(Envelope envelope) {
    Optional<Peer> sender = sender(envelope);
    sender.ifPresent(peer -> onBeat(peer, envelope));
    if (sender.isEmpty() || !envelope.items().isEmpty() || !envelope.round().isEmpty()) {
      return true;
    }
    sender.get().onHistories(envelope.histories());
    return false;
  }

  /** Delivers the chunks of a bulk connection on its thread, without a turn of the gateway. */
  void receiveBulk(Envelope envelope) {
    sender(envelope)
        .ifPresent(peer -> {
          boolean takesRaft = peer.onHistories(envelope.histories());
          for (Item item : envelope.items()) {
            if (item instanceof BulkChunk || (takesRaft && item instanceof RaftItem)) {
              recipients.deliver(envelope.from(), item);
            }
          }
        });
  }

  void receive(Envelope envelope) {
    sender(envelope).ifPresent(peer -> receive(peer, envelope, /* answersAtOnce= */ false));
  }

  /**
   * Takes an envelope on the thread that has read it; returns false for an unknown sender. A
   * question that comes alone is answered at once, unless an envelope is about to leave anyway.
   */
  boolean receiveDirect(Envelope envelope) {
    Optional<Peer> sender = sender(envelope);
    sender.ifPresent(
        peer -> receive(peer, envelope, envelope.items().isEmpty() && !turns.isFlushDue()));
    return sender.isPresent();
  }

  private void receive(Peer peer, Envelope envelope, boolean answersAtOnce) {
    peer.heard();
    onBeat(peer, envelope);
    boolean takesRaft = peer.onHistories(envelope.histories());
    for (Item item : envelope.items()) {
      if (takesRaft || !(item instanceof RaftItem)) {
        deliver(envelope.from(), item);
      }
    }
    peer.rounds().receive(envelope.round());
    if (answersAtOnce) {
      peer.flush();
    } else if (peer.rounds().hasSomethingToSend()) {
      turns.flushSoon();
    }
  }

  /**
   * Returns the sender, after this node has stored its compatibility level. Empty if the envelope
   * is from another incarnation or for another node, or if the two nodes have no level in common.
   */
  private Optional<Peer> sender(Envelope envelope) {
    return peers
        .get(envelope.from())
        .filter(peer ->
            peer.incarnation() == envelope.fromIncarnation()
                && envelope.to().equals(setup.self())
                && peer.understands(setup.level().level())
                && setup.level().follow(envelope.level()));
  }

  private void onBeat(Peer peer, Envelope envelope) {
    envelope.beat().ifPresent(beat -> peer.onBeat(beat, setup.surroundings().nanoTime()));
  }

  /** An item without a recipient is dropped, unless a client waits for the answer. */
  private void deliver(NodeId from, Item item) {
    if (!recipients.deliver(from, item) && item instanceof ClientRequest request) {
      String why = request.addressee() + " does not run on this node";
      send(from, rejection(request, Reason.STOPPING, why));
      turns.flushSoon();
    }
  }

  private static ClientReply rejection(ClientRequest request, Reason reason, String why) {
    return new ClientReply(
        request.requestId(), request.group(), new Rejected(reason, why, Optional.empty()));
  }
}
