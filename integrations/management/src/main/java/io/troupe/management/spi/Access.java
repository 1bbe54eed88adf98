package io.troupe.management.spi;

/** The kind of a route, which decides who may call it. */
public enum Access {
  /** Changes nothing and shows none of the users' data: no credentials are needed. */
  OPEN,
  /** An application's own route: needs credentials only where any are configured. */
  APPLICATION,
  /** Needs credentials, but works on a read-only node: it shows users' data, for example. */
  DATA,
  /** Changes something, or reads or writes files. */
  CHANGE
}
