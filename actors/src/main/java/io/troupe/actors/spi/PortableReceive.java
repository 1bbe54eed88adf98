package io.troupe.actors.spi;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.pekko.actor.AbstractActor.Receive;
import org.apache.pekko.japi.function.Procedure;
import scala.Function1;
import scala.runtime.AbstractPartialFunction;
import scala.runtime.BoxedUnit;

/**
 * The {@code ReceiveBuilder} of classic actors for Pekko 1 and Pekko 2, whose Java APIs take
 * different function types. The first case that matches gets a message.
 */
public final class PortableReceive {
  private record Case(Predicate<Object> matches, Procedure<Object> handler) {
    /** Pekko gets a checked exception as it is, as it does from Scala. */
    @SuppressWarnings("unchecked")
    private <E extends Exception> void handle(Object message) throws E {
      try {
        handler.apply(message);
      } catch (Exception thrown) {
        throw (E) thrown;
      }
    }
  }

  private final List<Case> cases = new ArrayList<>();

  private PortableReceive() {}

  public static PortableReceive builder() {
    return new PortableReceive();
  }

  public <M> PortableReceive match(Class<M> type, Procedure<M> handler) {
    return matchIf(type::isInstance, message -> handler.apply(type.cast(message)));
  }

  public PortableReceive matchIf(Predicate<Object> matches, Procedure<Object> handler) {
    cases.add(new Case(matches, handler));
    return this;
  }

  public PortableReceive matchAny(Procedure<Object> handler) {
    return matchIf(_ -> true, handler);
  }

  public Receive build() {
    return new Receive(new Cases(cases.toArray(Case[]::new)));
  }

  private static final class Cases extends AbstractPartialFunction<Object, BoxedUnit> {
    private final Case[] cases;

    private Cases(Case[] cases) {
      this.cases = cases;
    }

    @Override
    public boolean isDefinedAt(Object message) {
      for (Case each : cases) {
        if (each.matches().test(message)) {
          return true;
        }
      }
      return false;
    }

    @Override
    @SuppressWarnings("unchecked") // in Scala, B is a supertype of Unit
    public <A, B> B applyOrElse(A message, Function1<A, B> otherwise) {
      for (Case each : cases) {
        if (each.matches().test(message)) {
          each.<RuntimeException>handle(message);
          return (B) BoxedUnit.UNIT;
        }
      }
      return otherwise.apply(message);
    }
  }
}
