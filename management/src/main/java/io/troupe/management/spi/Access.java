package io.troupe.management.spi;

/** The kind of a route, which decides who may call it. */
public enum Access {
  /** Changes nothing and shows none of the users' data: no credentials are needed. */
  OPEN,
  /** Shows users' data, such as ids or events. */
  DATA,
  /** Changes something, or reads or writes files. */
  CHANGE
}
