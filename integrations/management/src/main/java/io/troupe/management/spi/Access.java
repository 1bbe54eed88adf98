package io.troupe.management.spi;

/** The kind of a route, which decides who may call it, and what the audit trail keeps of a call. */
public enum Access {
  /** Changes nothing and shows none of the users' data: no credentials are needed. */
  OPEN,
  /**
   * An application's own route. Where credentials are configured, GET and HEAD need the role read,
   * and other methods the role change. Only denials are audited.
   */
  APPLICATION,
  /** Shows users' data: needs the role read. */
  DATA,
  /** Changes something, or reads or writes files: needs the role change. */
  CHANGE,
  /**
   * An overview that may be polled: needs the role watch. It shows users' data only if {@link
   * Call#mayReadData}, and is audited then, with its repeats summed up.
   */
  WATCH,
  /** Reserves something for a short time: needs the role change, but works on a read-only node. */
  RESERVATION,
  /** Tells callers their role. Needs no token, but a wrong token is denied. */
  OWN_ROLE
}
