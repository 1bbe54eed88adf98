package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.client.Request;
import java.util.Optional;

/** A candidate holds clients' requests until the election is over. */
record CandidateRole(RequestRouter router) implements Role {
  @Override
  public void onRequest(Request request) {
    router.route(request, Optional.empty());
  }
}
