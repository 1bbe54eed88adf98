package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.client.Request;
import java.util.Optional;

/** A candidate holds clients' requests until the election is over. */
record CandidateRole(RequestRouter router, FollowerReads reads) implements Role {
  @Override
  public void onRequest(Request request) {
    if (!reads.answer(request)) {
      router.route(request, Optional.empty());
    }
  }
}
