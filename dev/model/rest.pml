/* A leader and two followers rest and wake, while links fail, numbers of support change, a voter
 * is removed, and the leader stops. Nobody at rest has a timer here, so a missed wake-up stays. */

#define WRONG(rule)        false /* ./check turns on one rule or one goal at a time */
#define GOAL(name, state)  skip

mtype = { heartbeat, rest, accepted };

typedef Link { /* a follower, and its link to the leader */
  bool up = true;
  bool leaderReaches = true, followerReaches = true; /* RaftContext.reachable, on either side */
  bool renumbered;  /* Reachability is yet to tell the leader of a new number */
  mtype message;    /* the request or the answer that is under way */
  bool ofRestRound; /* ... is of Replication.restRound */
  bool ofNumber;    /* ... names the present number */
  bool farewell;    /* the RequestPreVote of Leader.stepDown is under way */
  bool isResting;   /* Follower.isResting */
  bool hasAgreed;   /* Peer.round has reached the rest round */
  bool supports     /* Peer.support is the present number, so the nodes' beats extend the lease */
}
Link link[2];
bool leads = true, hasRestRound;
mtype = { voter, removed, informed, dropped }; /* a former member gets the log for a while */
mtype second = voter;

#define my            link[_pid]
#define IS_FED(f)     (f == 0 || second != dropped)
#define QUORUM(has)   (has(0) || second == voter && has(1))
#define REACHED(f)    (IS_FED(f) && link[f].leaderReaches)
#define OTHER(f)      (f != _pid && REACHED(f))
#define SUPPORTS(f)   (link[f].up && link[f].supports)
#define HAS_NEWS(f)   (link[f].renumbered && link[f].up || link[f].leaderReaches != link[f].up)
#define RESTS(f)      (!REACHED(f) || link[f].hasAgreed)
#define IS_SILENT     (leads && hasRestRound && RESTS(0) && RESTS(1)) /* Replication.isResting */
#define WILL_WAKE(f)  (link[f].farewell || link[f].followerReaches && !link[f].up)
#define IS_LED(f)     (leads && IS_FED(f) && link[f].up)
#define SAY(what)     printf("link %d: ", _pid); printf(what); printf("\n")

inline wakeIf(condition) { /* Replication.wake */
  if
  :: condition -> hasRestRound = false;
     link[0].hasAgreed = false; link[0].ofRestRound = false;
     link[1].hasAgreed = false; link[1].ofRestRound = false
  :: else
  fi
}

inline clear() { my.message = 0; my.ofRestRound = false; my.ofNumber = false }

inline renumber() { my.renumbered = true; my.supports = false; my.ofNumber = false }

active [2] proctype steps() {
  do
  :: atomic {
    if
    /* The nodes and the network. */
    :: d_step { my.up -> SAY("fails"); my.up = false; clear(); my.farewell = false }
    :: d_step { !my.up && !my.leaderReaches && !my.followerReaches -> SAY("is back"); my.up = true; renumber() }
    :: d_step { my.up -> SAY("another group withdraws the support"); renumber() }

    /* The leader. */
    :: d_step { leads -> SAY("a request wakes the leader"); wakeIf(true) }
    :: d_step { leads && (QUORUM(REACHED) || WRONG(rest_without_quorum)) && /* Replication.mayRest */
         (second == voter || second == dropped || WRONG(former_member_rests)) ->
         SAY("the leader begins a rest round"); hasRestRound = true }
    :: d_step { IS_LED(_pid) && !my.message -> SAY("the leader sends");
         my.message = (hasRestRound -> rest : heartbeat); my.ofRestRound = hasRestRound }
    :: d_step { my.message == accepted -> SAY("the leader gets the answer");
         my.hasAgreed = my.hasAgreed || my.ofRestRound || hasRestRound && WRONG(old_answer_agrees_to_rest);
         my.supports = my.supports || my.ofNumber; clear() }
    :: d_step { my.leaderReaches && !my.up -> SAY("the leader misses the node"); /* Replication.restsWithout */
         wakeIf(IS_FED(_pid) && !(IS_SILENT && (QUORUM(OTHER) || WRONG(leader_ignores_lost_quorum))));
         my.leaderReaches = false }
    :: d_step { my.up && my.renumbered -> SAY("the leader learns the number"); /* RaftReplica.onPeerReachable */
         wakeIf(IS_FED(_pid) && !(my.leaderReaches -> WRONG(leader_ignores_new_number) : WRONG(leader_ignores_return)));
         my.leaderReaches = true; my.renumbered = false }
    :: d_step { _pid == 1 && leads && second == voter -> SAY("the voter is removed"); wakeIf(true); second = removed }
    :: d_step { _pid == 1 && leads && (second == informed || second == removed && !my.up) ->
         SAY("the leader drops the former member"); second = dropped }
    :: d_step { leads -> SAY("the leader steps down");
         link[0].farewell = IS_LED(0) && !WRONG(leader_stops_silently);
         link[1].farewell = IS_LED(1); wakeIf(true); leads = false }

    /* The follower. */
    :: d_step { my.message == heartbeat || my.message == rest -> SAY("the follower accepts");
         my.isResting = my.message == rest && (my.followerReaches || WRONG(rest_without_support));
         second = (_pid == 1 && second == removed && my.message == heartbeat -> informed : second);
         my.message = accepted; my.ofNumber = true }
    :: d_step { my.followerReaches != my.up -> SAY("the follower notices"); my.followerReaches = my.up;
         my.isResting = my.isResting && (my.up || WRONG(follower_ignores_lost_node)) }
    :: d_step { my.farewell && (!my.message || my.message == accepted) -> SAY("the follower gets the farewell");
         my.farewell = false; my.isResting = false }
    fi;
    d_step {
      assert(!link[0].isResting || IS_LED(0) || WILL_WAKE(0));
      assert(!link[1].isResting || IS_LED(1) || WILL_WAKE(1));
      assert(!IS_SILENT || QUORUM(SUPPORTS) || HAS_NEWS(0) || HAS_NEWS(1));

      GOAL(all_rest, IS_SILENT && link[0].isResting && link[1].isResting && !HAS_NEWS(0) && !HAS_NEWS(1));
      GOAL(rest_without_one_node, IS_SILENT && !link[0].up && !HAS_NEWS(0) && !HAS_NEWS(1));
      GOAL(rest_after_removal, IS_SILENT && second == dropped && link[0].isResting)
    }
  }
  od
}
