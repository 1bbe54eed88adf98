package io.troupe.management.spi;

/** The kind of a route, which decides who may call it. */
public enum Access {
  /** Changes nothing and shows none of the users' data: no credentials are needed. */
  OPEN,
  /** Needs credentials, but works on a read-only node: it shows users' data, for example. */
  DATA,
  /** Changes something, or reads or writes files. */
  CHANGE
}
