package io.troupe.protocols.paxos;

/**
 * The question of an acceptor that does not vote yet to the others, and their answer: see {@link
 * Joining}.
 *
 * @param question its number, which grows over all lives of who asks; an answer repeats it
 * @param standing of the sender
 * @param ballot that the asked acceptor must promise before it answers, and an answer repeats;
 *     {@link Ballot#NONE} for none
 */
public record Introduction(long question, AcceptorMembership standing, Ballot ballot) {}
