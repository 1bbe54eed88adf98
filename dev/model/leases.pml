/* The leases and confirmations of node A as the leader of the term TA, through elections,
 * transfers, restarts and changes of members. README.md explains "the end" and "recent".
 * ./check sets CLOCKS, NODES, TERMS, TA, RESTARTS, and the voters OLD, BETWEEN and NEW. */

#define WRONG(rule)        false /* ./check turns on one rule or one goal at a time */
#define GOAL(name, state)  skip

#define A 1 /* a set of nodes is a mask of bits */
#define B 2
#define C 4
#define D 8
#define E 16
#define SIZE(s)         (((s) & 1) + ((s) >> 1 & 1) + ((s) >> 2 & 1) + ((s) >> 3 & 1) + ((s) >> 4))
#define MAJORITY(s, of) (2 * SIZE((s) & (of)) > SIZE(of))

/* A log is its last term, and its stage: the voters are OLD (0), changing (1) or NEW (2). */
#define LOG(t, stage)   (3 * (t) + (stage))
#define STAGE(t)        (last[t] % 3)
#ifdef BETWEEN /* two renewals, of which each takes a voter away at once */
#define CHANGING(s)     MAJORITY(s, BETWEEN)
#else
#define CHANGING(s)     (MAJORITY(s, OLD) && MAJORITY(s, NEW))
#endif
#define QUORUM(s, t)    (STAGE(t) == 0 -> MAJORITY(s, OLD) : (STAGE(t) == 1 -> CHANGING(s) : MAJORITY(s, NEW)))

/* Each term has one candidate that may win. A leader is ready once it has committed in its term. */
mtype = { stands, elected, ready };
mtype phase[TERMS + 1];
byte owner[TERMS + 1], last[TERMS + 1]; /* that candidate, and its log */
byte agreed[TERMS + 1];                 /* its voters; then the nodes that have its last entry */
bool byTransfer[TERMS + 1];             /* RequestVote.transfer */
bool waits[TERMS + 1];                  /* Leader.othersUntilNanos lies beyond the end */
bool hasAsked[TERMS + 1];               /* TimeoutNow was sent */
byte running;                           /* the nodes that stand or lead */

typedef Replica {
  byte term, entries;
  bool hasVoted;
  byte reliedOnIn;  /* RaftContext.reliedOnInTerm if A is the leader that relies, or 0 */
  bool promised     /* RaftContext.promisedUntilNanos lies beyond the end */
}
Replica replica[NODES];
byte restarts;

byte heard;         /* the nodes that have heard a recent beat of A: Support.givenUntil */
byte followed;      /* ... that have accepted something of A in the term TA: Peer.support */
byte sameNumber;    /* ... and still give the number under which they did */
byte answered;      /* ... that gave this number for a recent beat: Support.receivedUntil */
byte gaveLate;      /* ... that gave this number after a later term had its leader */
bool claim;         /* A's entities rely on a lease that lasts beyond the end */
bool claimedBefore; /* LeadershipTransfer.claimedBeforeNanos */
bool replaced;      /* a later term has a leader */
bool overtaken;     /* ... that does not wait, and so may commit and start entities */

/* One process takes the steps of the node ME that concern the term t. */
#define t           (_pid / NODES + 1)
#define my          replica[_pid % NODES]
#define ME          (1 << _pid % NODES)
#define T           my.term
#define LEADS       (T == t && running & ME && phase[t] != stands)
#define A_RUNS      (running & A && replica[0].term == TA)
#define A_IS_READY  (A_RUNS && phase[TA] == ready)

/* LeadershipTransfer.leaseUntilNanos */
#define SUPPORTERS  (WRONG(lease_ignores_number) -> followed & heard : \
                    (WRONG(lease_counts_from_answer) -> followed : answered))
#define HAS_LEASE   (A_IS_READY && (!hasAsked[TA] || WRONG(lease_after_transfer)) && \
                    (WRONG(lease_of_old_voters) -> MAJORITY(A | SUPPORTERS, OLD) : QUORUM(A | SUPPORTERS, TA)))

/* Leader.isConfirmedBy. Its test of the clock is left out: the answer must be safe without it. */
#define CONFIRMS(s) (A_IS_READY && (!hasAsked[TA] || WRONG(confirmation_after_transfer)) && QUORUM(A | (s), TA))
/* The numbers that count for a message which was sent after a later election. A shared round has
 * any of them, a carried confirmation has one: ConfirmationRounds, LeaderReads.isConfirmedByEach. */
#define LATE        (WRONG(number_confirms_later_message) || WRONG(carried_numbers_add_up) && gaveLate -> followed : gaveLate)

inline withdraw() { /* RaftContext.withdraw */
  my.promised = my.promised || my.reliedOnIn && heard & ME;
  sameNumber = (my.reliedOnIn && !WRONG(withdrawal_keeps_number) -> sameNumber & ~ME : sameNumber);
  my.reliedOnIn = 0
}

inline helpOther(isTransfer) { /* RaftContext.helpOther */
  if
  :: isTransfer && (my.reliedOnIn < T || WRONG(transfer_frees_same_term)) -> my.reliedOnIn = 0
  :: else -> withdraw()
  fi;
  my.hasVoted = true
}

inline resign() { /* Leader.resign */
  if
  :: running & ME -> running = running & ~ME; agreed[T] = 0; waits[T] = false; byTransfer[T] = false
  :: else
  fi;
  if
  :: ME == A -> my.promised = my.promised || claim && !WRONG(leader_forgets_own_lease);
     followed = 0; sameNumber = 0; answered = 0; gaveLate = 0; claimedBefore = false
  :: else
  fi
}

inline enter() {
  if
  :: T < t -> resign(); T = t; my.hasVoted = false; my.promised = my.promised && !(ME != A && WRONG(new_term_forgets_promise))
  :: else
  fi
}

inline vote() { /* VotingRules.answer, Candidate.onVoteReply, Leader.elected */
  helpOther(byTransfer[t]);
  waits[t] = waits[t] || my.promised && !(owner[t] == ME -> WRONG(candidate_omits_promise) : WRONG(vote_omits_promise));
  agreed[t] = agreed[t] | ME;
  if
  :: QUORUM(agreed[t], t) -> printf("term %d has its leader; waits: %d\n", t, waits[t]);
     phase[t] = elected; last[t] = LOG(t, STAGE(t)); agreed[t] = owner[t]; replica[SIZE(owner[t] - 1)].entries = last[t];
     replaced = replaced || t > TA;
     overtaken = overtaken || t > TA && !waits[t]
  :: else
  fi
}

inline stand(isTransfer) {
  enter(); running = running | ME;
  phase[t] = stands; owner[t] = ME; last[t] = my.entries; byTransfer[t] = isTransfer;
  vote()
}

inline follow() { /* RaftContext.promise */
  enter();
  if
  :: owner[t] == A -> my.reliedOnIn = t;
     if
     :: A_RUNS && t == TA -> followed = followed | ME; sameNumber = sameNumber | ME
     :: else
     fi
  :: else -> my.reliedOnIn = (WRONG(next_leader_frees_follower) -> 0 : my.reliedOnIn); withdraw()
  fi
}

#define MAY_STAND   (T < t && !phase[t] && (t != TA || ME == A))
#define MAY_VOTE    (T < t || T == t && !my.hasVoted)
#define MAY_FOLLOW  (T <= t && t < TERMS && phase[t] && phase[t] != stands && owner[t] != ME)

/* A run ends once A has left the term TA without a claim, or the last term's leader waits. The
 * votes of the last term come in a row, as its voters do nothing afterwards. Neither hides an error. */
#define GOES_ON     ((replica[0].term < TA || A_RUNS || claim) && (t == TERMS || phase[TERMS] != stands && !waits[TERMS]))
#define STEP(what)  GOES_ON -> printf("%c ", 'A' + _pid % NODES); printf(what); printf(" (term %d)\n", t)

active [NODES * TERMS] proctype node() {
  do
  :: atomic {
    if
    :: d_step { MAY_STAND && STEP("stands"); stand(false) }
    :: d_step { MAY_STAND && T == t - 1 && hasAsked[T] && STEP("stands in a transfer"); stand(true) }
    :: d_step { MAY_VOTE && phase[t] == stands && agreed[t] && last[t] >= my.entries && STEP("votes"); enter(); vote() }
    :: d_step { MAY_VOTE && t < TERMS && hasAsked[t - 1] && STEP("votes in a transfer that fails"); enter(); helpOther(true) }
    :: d_step { MAY_FOLLOW && STEP("accepts a heartbeat"); follow() }
    :: d_step { MAY_FOLLOW && my.entries != last[t] && STEP("accepts the log"); follow(); my.entries = last[t];
         agreed[t] = (agreed[t] -> agreed[t] | ME : 0);
         phase[t] = (!waits[t] && QUORUM(agreed[t], t) -> ready : phase[t]) } /* Leader.advanceCommit */
    :: d_step { CLOCKS && T == t && followed & ~heard & ME && STEP("hears a recent beat of A"); heard = heard | ME }
    :: d_step { T == t && restarts < RESTARTS && (my.reliedOnIn || ME == A && A_RUNS) &&
         STEP("restarts"); restarts++; resign(); /* RaftContext.forgetPromises */
         my.promised = (my.promised || heard & ME) && !WRONG(restart_forgets_promise); my.reliedOnIn = 0;
         sameNumber = (WRONG(restart_keeps_number) -> sameNumber : sameNumber & ~ME) }
    :: d_step { CLOCKS && LEADS && t == TA && !claim && HAS_LEASE && STEP("claims a lease"); claim = true }
    :: d_step { LEADS && t == TA && claim && STEP("stops its entities"); claim = false } /* HandOver.onFinished */
    :: d_step { LEADS && t < TERMS && !hasAsked[t] && /* LeadershipTransfer.proceed */
         (t != TA || !claim || WRONG(transfer_under_own_lease)) && (!waits[t] || WRONG(transfer_while_waiting)) &&
         STEP("sends TimeoutNow"); hasAsked[t] = true }
    :: d_step { OLD != NEW && LEADS && phase[t] == ready && STAGE(t) < 2 && QUORUM(agreed[t], t) &&
         (t != TA || !claimedBefore || WRONG(change_ends_under_old_lease)) && /* Leader.continueChange, Reconfiguration.refusal */
         STEP("appends the next members"); last[t]++; my.entries++; agreed[t] = ME;
         claimedBefore = claimedBefore || t == TA && claim }
    fi;
    d_step {
      answered = answered | sameNumber & heard;
      gaveLate = gaveLate | (!CLOCKS && replaced -> sameNumber : 0);

      assert(!(claim && overtaken));
      assert(!(replaced && CONFIRMS(LATE)));

      GOAL(successor_waits_for_lease, claim && replaced);
      GOAL(transfer_needs_no_wait, overtaken && byTransfer[TA + 1] && QUORUM(A | heard, TA));
      GOAL(lease_after_failed_transfer, claim && owner[TA - 1] == A && byTransfer[TA]);
      GOAL(lease_of_new_voters, claim && STAGE(TA) == 2 && replaced && STAGE(TERMS) == 2);
      GOAL(one_number_confirms, CONFIRMS(sameNumber & B));
      GOAL(late_message_meets_old_leader, A_IS_READY && !hasAsked[TA] && gaveLate)
    }
  }
  od
}
