package io.troupe.protocols.paxos;

import io.troupe.protocols.Bytes;

/** One change of what a role must not forget. */
public sealed interface PaxosEvent {
  /** Calls the one matching method of {@code handler}. */
  void accept(Handler handler);

  /**
   * Has one method for each event. A default method does nothing: it is for handlers that only
   * watch. A handler that acts on events must override all methods.
   */
  interface Handler {
    void onPromised(Promised event);

    void onAccepted(Accepted event);

    void onRoundsReserved(RoundsReserved event);

    default void onRestated(Restated event) {}
  }

  /** All that an acceptor remembers: it stands for every event before. */
  record Restated(Standing standing, AcceptorState<Bytes> state) implements PaxosEvent {
    @Override
    public void accept(Handler handler) {
      handler.onRestated(this);
    }
  }

  /** An acceptor will accept nothing below {@code ballot}. */
  record Promised(Ballot ballot) implements PaxosEvent {
    @Override
    public void accept(Handler handler) {
      handler.onPromised(this);
    }
  }

  /** An acceptor accepted a proposal, and will accept nothing below its ballot. */
  record Accepted(Proposal<Bytes> proposal) implements PaxosEvent {
    @Override
    public void accept(Handler handler) {
      handler.onAccepted(this);
    }
  }

  /**
   * A proposer may use rounds up to {@code upTo} in this life, and no later life will.
   *
   * @param incarnation of the life
   */
  record RoundsReserved(long incarnation, long upTo) implements PaxosEvent {
    @Override
    public void accept(Handler handler) {
      handler.onRoundsReserved(this);
    }
  }
}
