package io.troupe.actors.internal.pekko;

import static io.troupe.persistence.internal.pekko.PekkoFeature.expect;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.io.Dns;
import org.apache.pekko.io.SimpleDnsCache;
import org.apache.pekko.io.dns.AAAARecord;
import org.apache.pekko.io.dns.ARecord;
import org.apache.pekko.io.dns.CachePolicy;
import org.apache.pekko.io.dns.DnsProtocol;
import org.apache.pekko.io.dns.ResourceRecord;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.artery.Association;
import org.apache.pekko.remote.artery.Flush$;
import org.apache.pekko.remote.artery.FlushAck;
import org.apache.pekko.remote.artery.tcp.ArteryTcpTransport;
import org.apache.pekko.stream.SharedKillSwitch;
import scala.Tuple2;
import scala.collection.immutable.Map;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Makes Artery connect anew to another node. Artery has no timeout for a connection that was made,
 * so it would wait for the kernel, which takes about 15 minutes.
 *
 * <p>The streams are stopped exactly as Artery stops idle ones. Of the control stream only the
 * connection ends, so no system message is lost, and nobody is quarantined. Other messages that
 * wait are lost, as with any broken connection. Artery does not count such a stop as a failure, too
 * many of which would terminate the ActorSystem. Thread-safe.
 */
public final class ArteryStreams {
  private static final int CONTROL_STREAM = 0;

  /** The time for which the JVM keeps the address of a name, by default. */
  private static final Duration NAME_CACHED = Duration.ofSeconds(30);

  private final ActorSystem system;
  private final ArteryTcpTransport transport;
  private final Field streams;
  private final Method setStopReason;

  private ArteryStreams(ActorSystem system, ArteryTcpTransport transport)
      throws ReflectiveOperationException {
    this.system = system;
    this.transport = transport;
    this.streams = streamsField();
    this.setStopReason = stopMethod();
  }

  /** Returns the streams of a system whose Artery uses TCP. Call {@link #check} first. */
  static Optional<ArteryStreams> of(ActorSystem system) {
    try {
      return ((ExtendedActorSystem) system).provider() instanceof RemoteActorRefProvider remote
              && remote.transport() instanceof ArteryTcpTransport tcp
          ? Optional.of(new ArteryStreams(system, tcp))
          : Optional.empty();
    } catch (ReflectiveOperationException checked) {
      throw new LinkageError("Artery's streams cannot be reached", checked);
    }
  }

  static void check() throws ReflectiveOperationException {
    expect(streamsField().getType() == AtomicReference.class, "Artery keeps its streams otherwise");
    stopMethod();
  }

  private static Field streamsField() throws NoSuchFieldException {
    Field field = Association.class.getDeclaredField("streamMatValues");
    field.setAccessible(true);
    return field;
  }

  private static Method stopMethod() throws NoSuchMethodException {
    Method method =
        Association.class.getDeclaredMethod(
            "setStopReason", int.class, Association.StopSignal.class);
    method.setAccessible(true);
    return method;
  }

  /** Returns a message that takes the control stream, and that the other Artery itself answers. */
  public static Object controlProbe() {
    return Flush$.MODULE$;
  }

  /** Returns whether a message answers a {@link #controlProbe}. */
  public static boolean answersControlProbe(Object message) {
    return message instanceof FlushAck;
  }

  /** Returns the root guardian of a node. */
  public ActorRef rootOf(Address node) {
    return transport.provider().rootGuardianAt(node);
  }

  /** Ends the connections to a node. The next message on each stream makes a new one. */
  public void reconnect(Address node) {
    try {
      Association association = transport.association(node);
      SharedKillSwitch control = association.associationState().controlIdleKillSwitch();
      if (control != null) {
        control.abort(Association.OutboundStreamStopIdleSignal$.MODULE$);
      }
      Map<?, ?> all = (Map<?, ?>) ((AtomicReference<?>) streams.get(association)).get();
      for (var stream : CollectionConverters.asJava(all).entrySet()) {
        stop(
            association,
            (Integer) stream.getKey(),
            (Association.OutboundStreamMatValues) stream.getValue());
      }
    } catch (ReflectiveOperationException checked) {
      throw new LinkageError("Artery's streams cannot be stopped", checked);
    } catch (RuntimeException failure) {
      if (!transport.isShutdown()) {
        throw failure;
      }
    }
  }

  private void stop(Association association, int index, Association.OutboundStreamMatValues stream)
      throws ReflectiveOperationException {
    SharedKillSwitch killSwitch = stream.streamKillSwitch();
    if (index != CONTROL_STREAM
        && association.isStreamActive(index)
        && stream.stopping() == null
        && killSwitch != null) {
      setStopReason.invoke(association, index, Association.OutboundStreamStopIdleSignal$.MODULE$);
      killSwitch.abort(Association.OutboundStreamStopIdleSignal$.MODULE$);
    }
  }

  /**
   * Has Artery connect to {@code address} for a host name, until the JVM has forgotten the name's
   * old address. TLS still checks the name.
   */
  public void redirect(String host, InetAddress address) {
    CachePolicy.Ttl ttl = CachePolicy.Ttl$.MODULE$.fromPositive(NAME_CACHED);
    ResourceRecord record =
        address instanceof Inet4Address
            ? new ARecord(host, ttl, address)
            : new AAAARecord(host, ttl, (Inet6Address) address);
    if (Dns.get(system).cache() instanceof SimpleDnsCache cache) {
      cache.put(
          new Tuple2<>(host, DnsProtocol.ipRequestType()),
          new DnsProtocol.Resolved(
              host,
              CollectionConverters.asScala(List.of(record)).toList(),
              CollectionConverters.asScala(List.<ResourceRecord>of()).toList()),
          ttl);
    }
  }
}
