package io.troupe.sharding.history;

import static java.util.stream.Collectors.joining;

import io.troupe.testkit.multijvm.TrialFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Machines on a bridge with a firewall, each in a namespace, with the kernel's own TCP. The bridge
 * lies in a namespace without a route out. Each fault drops packets, so that neither side is told.
 */
final class BridgedNetwork implements AutoCloseable {
  /** The range for documentation, which no real network uses. */
  private static final String SUBNET = "192.0.2.";

  private static final int ADDRESSES = 254;
  private static final Path DELAY_LINE = Path.of("src/test/c/delay_line.c");

  /** Passes only the packets of connections whose opening it remembers. */
  private static final String FIREWALL =
      """
      table bridge net {
        set known {
          type ipv4_addr . inet_service . ipv4_addr . inet_service; flags dynamic; size 1000000
        }
        chain faults {}
        chain forward {
          type filter hook forward priority 0; policy drop
          jump faults
          tcp flags & (syn | ack) == syn add @known { ip saddr . tcp sport . ip daddr . tcp dport }
          ip saddr . tcp sport . ip daddr . tcp dport @known accept
          ip daddr . tcp dport . ip saddr . tcp sport @known accept
        }
      }
      """;

  private final Path directory;
  private final Duration delay;
  private final Namespace outer = Namespace.isolated();
  private final Map<String, Namespace> machines = new HashMap<>();

  /** The last byte of each host's address. */
  private final Map<String, Integer> numbers = new TreeMap<>();

  private final Map<String, Integer> megabits = new HashMap<>();
  private int lastNumber;

  /**
   * Creates a network without machines.
   *
   * @param directory gets the hosts files
   * @param delay of each packet between two machines
   */
  BridgedNetwork(Path directory, Duration delay) {
    this.directory = directory;
    this.delay = delay;
    try {
      outer.ip("link add name hub type bridge\nlink set dev hub up\n");
      outer.nft(FIREWALL);
      if (!delay.isZero()) {
        Namespace.run(List.of("cc", "-O2", "-o", delayLine(), DELAY_LINE.toString()), "");
      }
    } catch (RuntimeException failed) {
      outer.close();
      throw failed;
    }
  }

  /** Says which right or tool this machine lacks for a network with that delay. */
  static Optional<String> whyUnavailable(Duration delay) {
    try (Namespace trial = Namespace.isolated()) {
      trial.ip("link add name hub type bridge\nlink add name one type veth peer name other\n");
      trial.nft("add table bridge trial\n");
      if (!delay.isZero()) {
        trial.ip("tuntap add name line mode tap\n");
        Namespace.run(List.of("cc", "--version"), "");
      }
      return Optional.empty();
    } catch (TrialFailure lack) {
      return Optional.of(
          "these tests need Linux with user namespaces, and `apt install iproute2 nftables gcc`: "
              + lack.getMessage());
    }
  }

  private String delayLine() {
    return directory.resolve("delay_line").toString();
  }

  /** Gives a host an address that nobody has had, in the hosts files of all. */
  void giveNewAddress(String host) {
    if (lastNumber == ADDRESSES) {
      throw new TrialFailure("all addresses have been used: run fewer rounds");
    }
    numbers.put(host, ++lastNumber);
    String hosts =
        numbers.entrySet().stream()
            .map(entry -> SUBNET + entry.getValue() + " " + entry.getKey() + "\n")
            .collect(joining("", "127.0.0.1 localhost\n", ""));
    try {
      for (String reader : numbers.keySet()) {
        Path written = Files.writeString(directory.resolve("hosts.part"), hosts);
        Files.move(written, hostsFile(reader), StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Path hostsFile(String host) {
    return directory.resolve(host + ".hosts");
  }

  /** Connects a new machine at the host's address. Its port on the bridge has the host's name. */
  Namespace plugIn(String host) {
    Namespace machine = outer.child();
    machines.put(host, machine);
    if (delay.isZero()) {
      outer.ip("link add name %s type veth peer name eth0\n".formatted(host));
    } else {
      // A packet passes the cables of both machines.
      outer.host(delayLine(), host, "eth0", "" + delay.dividedBy(2).toMillis());
    }
    outer.ip(
        "link set dev eth0 netns %s\nlink set dev %s master hub up\n"
            .formatted(machine.pid(), host));
    if (megabits.containsKey(host)) {
      String shape = "tc qdisc add dev %s root tbf rate %smbit burst 64kb latency 400ms";
      Namespace.run(outer.command(shape.formatted(host, megabits.get(host)).split(" ", -1)), "");
    }
    int number = numbers.get(host);
    machine.ip(
        """
        link set dev lo up
        link set dev eth0 address %s up
        address add %s/24 dev eth0
        %s\
        """
            .formatted(macAddress(number), SUBNET + number, neighbours()));
    return machine;
  }

  /** Limits what the host's next machines receive each second. The link queues up to 400 ms. */
  void narrow(String host, int megabitsPerSecond) {
    megabits.put(host, megabitsPerSecond);
  }

  /** With ARP, a sender would learn that nobody has an address. Behind a router it does not. */
  private static String neighbours() {
    return IntStream.rangeClosed(1, ADDRESSES)
        .mapToObj(number ->
            "neighbour add %s lladdr %s dev eth0 nud permanent\n"
                .formatted(SUBNET + number, macAddress(number)))
        .collect(joining());
  }

  private static String macAddress(int number) {
    return "02:00:00:00:00:%02x".formatted(number);
  }

  /** Takes the host's machine away. Its address is silent from now on. */
  void unplug(String host) {
    outer.ip("link delete dev %s\n".formatted(host));
    machines.remove(host).close();
  }

  /** Drops the packets of all connections that exist, for good. New connections pass. */
  void forgetConnections() {
    outer.nft("flush set bridge net known\n");
  }

  void cutAll() {
    drop("");
  }

  void cutOff(String host) {
    drop("iifname \"%s\"".formatted(host), "oifname \"%s\"".formatted(host));
  }

  void cutBetween(String one, String other) {
    String link = "iifname \"%s\" oifname \"%s\"";
    drop(link.formatted(one, other), link.formatted(other, one));
  }

  /** Drops packets at random. */
  void lose(int percent) {
    drop("numgen random mod 100 < " + percent);
  }

  private void drop(String... matches) {
    outer.nft(
        Stream.of(matches)
            .map(match -> "add rule bridge net faults " + match + " drop\n")
            .collect(joining()));
  }

  /** Ends all cuts and losses. */
  void heal() {
    outer.nft("flush chain bridge net faults\n");
  }

  @Override
  public void close() {
    machines.values().forEach(Namespace::close);
    outer.close();
  }
}
