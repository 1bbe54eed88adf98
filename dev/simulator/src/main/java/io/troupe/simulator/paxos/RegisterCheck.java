package io.troupe.simulator.paxos;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.Ballot;
import io.troupe.protocols.paxos.register.RegisterEvent;
import io.troupe.protocols.paxos.register.RegisterKey;
import io.troupe.protocols.paxos.register.RegisterMessage;
import io.troupe.protocols.paxos.register.RegisterState;

/**
 * Watches the registers of a run from outside: I16, I23, I24. A promise for a key binds for ever
 * here, even after the key was forgotten.
 */
final class RegisterCheck {
  private final BallotCheck<RegisterKey, RegisterState> ballots = new BallotCheck<>();

  void started(NodeId node) {
    ballots.started(node);
  }

  void writing(NodeId node, RegisterEvent event) {
    if (event instanceof RegisterEvent.Promised promise) {
      ballots.writing(node, promise.key(), promise.ballot(), promise.ballot(), event);
    } else if (event instanceof RegisterEvent.Accepted accepted) {
      Ballot ballot = accepted.proposal().ballot();
      ballots.writing(node, accepted.key(), ballot, accepted.promised(), event);
    }
  }

  void durable(NodeId node, RegisterEvent event) {
    if (event instanceof RegisterEvent.Promised promise) {
      ballots.durable(node, promise.key(), promise.ballot(), promise.ballot(), event);
    } else if (event instanceof RegisterEvent.Accepted accepted) {
      Ballot ballot = accepted.proposal().ballot();
      ballots.durable(node, accepted.key(), ballot, accepted.promised(), event);
      ballots.accepted(node, accepted.key(), ballot);
    }
  }

  void sending(NodeId from, RegisterMessage sent) {
    sent.accept(
        new RegisterMessage.Handler() {
          @Override
          public void onPrepare(RegisterMessage.Prepare message) {
            ballots.sendsPrepare(from, message.ballot());
          }

          @Override
          public void onPromise(RegisterMessage.Promise message) {
            ballots.sendsPromise(from, message.key(), message.ballot(), message);
          }

          @Override
          public void onAccept(RegisterMessage.Accept message) {
            Ballot ballot = message.proposal().ballot();
            ballots.sendsAccept(from, message.key(), ballot, message.proposal().value(), message);
          }

          @Override
          public void onAccepted(RegisterMessage.Accepted message) {
            ballots.sendsAccepted(from, message.key(), message.ballot(), message);
          }
        });
  }
}
