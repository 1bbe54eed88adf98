package io.troupe.rig.samples;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;

import io.troupe.sharding.ReplicatedSharding;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;

/** Calls {@link Account}s from a node, and waits for their answers. */
public final class Accounts {

  private Accounts() {}

  public static void init(ActorSystem<?> node) {
    ReplicatedSharding.get(node).init(Account.entity());
  }

  public static EntityRef<Account.Command> ref(ActorSystem<?> node, String id) {
    return ReplicatedSharding.get(node).entityRefFor(Account.TYPE, id);
  }

  /** Returns the new balance. */
  public static long deposit(ActorSystem<?> node, String id, long amount) {
    return get(ref(node, id).<Long>ask(replyTo -> new Account.Deposit(amount, replyTo), PATIENCE));
  }

  public static long balance(ActorSystem<?> node, String id) {
    return get(ref(node, id).<Long>ask(Account.GetBalance::new, PATIENCE));
  }
}
