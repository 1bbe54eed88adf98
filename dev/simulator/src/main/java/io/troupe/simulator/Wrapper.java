package io.troupe.simulator;

/** An event or message that says more about another one, which decides what kind it is. */
public interface Wrapper {
  Object wrapped();

  /** Returns the simple name of the class of {@code what}, or of what it wraps. */
  static String kindOf(Object what) {
    return what instanceof Wrapper wrapper
        ? kindOf(wrapper.wrapped())
        : what.getClass().getSimpleName();
  }
}
