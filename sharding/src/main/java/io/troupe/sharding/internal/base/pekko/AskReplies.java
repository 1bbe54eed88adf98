package io.troupe.sharding.internal.base.pekko;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefProvider;
import org.apache.pekko.actor.ActorSelectionMessage;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.LocalRef;
import org.apache.pekko.actor.Nobody$;
import org.apache.pekko.actor.PossiblyHarmful;
import org.apache.pekko.actor.RootActorPath;
import org.apache.pekko.actor.VirtualPathContainer;
import org.apache.pekko.pattern.PromiseActorRef;
import org.apache.pekko.remote.RemoteRef;
import org.jspecify.annotations.Nullable;
import scala.collection.Iterator;

/**
 * Lets the reply to {@code EntityRef.ask} return without Artery, although the application's
 * serializer writes {@code replyTo} as a path.
 *
 * <p>While a command is serialized for another node, its {@code replyTo} shows a path on that node:
 * {@code /temp/troupe-replies/CALLER/NAME}. There it resolves to a reference that gives replies to
 * an {@link Asker}. In all else that one is Pekko's reference to the temporary actor, with its true
 * path: it can be watched, stored and sent on. Neither node keeps anything for it. Thread-safe.
 */
@SuppressWarnings("serial") // references are written as their paths
public final class AskReplies {
  private static final String TEMP = "temp";
  private static final String NAME = "troupe-replies";

  /** Bound while this thread serializes a command for another node. */
  private static final ScopedValue<Destination> DESTINATION = ScopedValue.newInstance();

  /** Another node that has asked. */
  public interface Asker {
    Address address();

    /**
     * Sends a reply to the temporary actor of that name; or returns false, to leave it to Artery.
     */
    boolean reply(String name, Object reply);
  }

  /** A node to which commands go. */
  public static final class Destination {
    private final ActorRefProvider provider;
    private final ActorPath parent;

    private Destination(ActorRefProvider provider, ActorPath parent) {
      this.provider = provider;
      this.parent = parent;
    }

    /** Returns what {@code serialize} makes of a command for this node. */
    public <T> T write(Supplier<T> serialize) {
      return ScopedValue.where(DESTINATION, this).call(serialize::get);
    }
  }

  private final ExtendedActorSystem system;
  private final ActorRefProvider provider;

  /**
   * @param askers finds a node by the name that it has given to {@link #destination}
   */
  public AskReplies(ExtendedActorSystem system, Function<String, Optional<Asker>> askers) {
    this.system = system;
    this.provider = system.provider();
    ActorPath path = provider.tempContainer().path().child(NAME);
    provider.registerTempActor(new Container(path, askers), path);
  }

  /** Returns the node at an address, which knows this one as {@code self}. */
  public Destination destination(Address address, String self) {
    return new Destination(provider, tempAt(address).child(NAME).child(self));
  }

  private static ActorPath tempAt(Address address) {
    return new RootActorPath(address, "/").child(TEMP);
  }

  /** Gives an ask of this node its reply. */
  public void deliver(String name, Object reply) {
    InternalActorRef ask = ((VirtualPathContainer) provider.tempContainer()).getChild(name);
    if (ask instanceof PromiseActorRef && !isForArtery(reply)) {
      ask.tell(reply, ActorRef.noSender());
    } else {
      ActorRef gone = provider.resolveActorRef(provider.tempContainer().path().child(name));
      system
          .deadLetters()
          .tell(new DeadLetter(reply, system.deadLetters(), gone), ActorRef.noSender());
    }
  }

  /** Artery has rules for these, as in {@code untrusted-mode}. */
  private static boolean isForArtery(Object message) {
    return message instanceof PossiblyHarmful || message instanceof ActorSelectionMessage;
  }

  /** The {@code replyTo} on the node that asks. */
  static final class ReplyTo extends ForwardingRef implements LocalRef {
    private final PromiseActorRef ask;

    ReplyTo(PromiseActorRef ask) {
      this.ask = ask;
    }

    @Override
    InternalActorRef target() {
      return ask;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a JVM may have several ActorSystems
    public ActorPath path() {
      ActorPath path = ask.path();
      return DESTINATION.isBound() && DESTINATION.get().provider == ask.provider()
          ? DESTINATION.get().parent.child(path.name())
          : path;
    }
  }

  /** The {@code replyTo} on the entity's node. */
  private final class RemoteReplyTo extends ForwardingRef implements RemoteRef {
    private final Asker asker;
    private final ActorPath path;

    /** Once a message has gone through Artery, later ones must not overtake it. */
    private volatile boolean usesArtery;

    private RemoteReplyTo(Asker asker, String name) {
      this.asker = asker;
      this.path = tempAt(asker.address()).child(name);
    }

    @Override
    InternalActorRef target() {
      return (InternalActorRef) provider.resolveActorRef(path);
    }

    @Override
    public ActorPath path() {
      return path;
    }

    @Override
    public boolean isLocal() {
      return false;
    }

    @Override
    public void $bang(Object message, @Nullable ActorRef sender) {
      if (usesArtery
          || message == null
          || isForArtery(message)
          || !asker.reply(path.name(), message)) {
        usesArtery = true;
        super.$bang(message, sender);
      }
    }
  }

  /** Resolves the paths below it. */
  private final class Container extends ForwardingRef implements LocalRef {
    private final ActorPath path;
    private final Function<String, Optional<Asker>> askers;

    private Container(ActorPath path, Function<String, Optional<Asker>> askers) {
      this.path = path;
      this.askers = askers;
    }

    @Override
    InternalActorRef target() {
      return (InternalActorRef) provider.deadLetters();
    }

    @Override
    public ActorPath path() {
      return path;
    }

    @Override
    public InternalActorRef getChild(Iterator<String> names) {
      Asker asker = names.hasNext() ? askers.apply(names.next()).orElse(null) : null;
      return asker != null && names.hasNext()
          ? new RemoteReplyTo(asker, names.next())
          : Nobody$.MODULE$;
    }
  }
}
