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
    switch (event) {
      case RegisterEvent.Promised promise ->
          ballots.writing(node, promise.key(), promise.ballot(), promise.ballot(), event);
      case RegisterEvent.Accepted accepted -> {
        Ballot ballot = accepted.proposal().ballot();
        ballots.writing(node, accepted.key(), ballot, accepted.promised(), event);
      }
      case RegisterEvent.Erased _,
          RegisterEvent.FloorRaised _,
          RegisterEvent.StandingChanged _,
          RegisterEvent.RoundsReserved _ -> {}
    }
  }

  void durable(NodeId node, RegisterEvent event) {
    switch (event) {
      case RegisterEvent.Promised promise ->
          ballots.durable(node, promise.key(), promise.ballot(), promise.ballot(), event);
      case RegisterEvent.Accepted accepted -> {
        Ballot ballot = accepted.proposal().ballot();
        ballots.durable(node, accepted.key(), ballot, accepted.promised(), event);
        ballots.accepted(node, accepted.key(), ballot);
      }
      case RegisterEvent.Erased _,
          RegisterEvent.FloorRaised _,
          RegisterEvent.StandingChanged _,
          RegisterEvent.RoundsReserved _ -> {}
    }
  }

  void sending(NodeId from, RegisterMessage sent) {
    switch (sent) {
      case RegisterMessage.Prepare prepare -> ballots.sendsPrepare(from, prepare.ballot());
      case RegisterMessage.Promise promise ->
          ballots.sendsPromise(from, promise.key(), promise.ballot(), sent);
      case RegisterMessage.Accept(var key, var proposal, _) ->
          ballots.sendsAccept(from, key, proposal.ballot(), proposal.value(), sent);
      case RegisterMessage.Accepted(var key, var ballot) ->
          ballots.sendsAccepted(from, key, ballot, sent);
      case RegisterMessage.Rejected _,
          RegisterMessage.Refused _,
          RegisterMessage.Erase _,
          RegisterMessage.Erased _,
          RegisterMessage.Introduce _,
          RegisterMessage.Introduced _ -> {}
    }
  }
}
