package bank;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Stands in for the cluster's DNS: the A and SRV records of headless Services. It reads the pods
 * themselves, as Kubernetes allows no loopback address in an EndpointSlice. Thread-safe.
 */
final class ClusterDns implements AutoCloseable {
  private static final String DOMAIN = ".default.svc.cluster.local";
  private static final int HEADER_BYTES = 12;
  private static final int A = 1;
  private static final int SRV = 33;
  private static final int TTL_SECONDS = 5;

  private record Entry(String name, int type, byte[] data) {}

  private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getByName("127.0.0.1"));
  private final Path hosts;
  private volatile List<Entry> entries = List.of();

  /** Starts the server. The file is for the JDK's resolver, which cannot be given a server. */
  ClusterDns(Path hosts) throws IOException {
    this.hosts = hosts;
    new Thread(this::serve, "dns").start();
  }

  /** Returns the options with which a JVM asks no other DNS. */
  String jvmOptions() {
    return "-Djdk.net.hosts.file=%1$s %2$s.nameservers=127.0.0.1:%3$d %2$s.search-domains=local"
        .formatted(hosts, "-Dpekko.io.dns.async-dns", socket.getLocalPort());
  }

  void update(JsonNode services, JsonNode pods) throws IOException {
    List<Entry> found = new ArrayList<>();
    List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
    for (JsonNode service : services) {
      String name = service.at("/metadata/name").asText() + DOMAIN;
      for (JsonNode pod : pods) {
        if (!lists(service.path("spec"), pod)) {
          continue;
        }
        String host = pod.at("/spec/hostname").asText() + "." + name;
        InetAddress address = InetAddress.getByName(pod.at("/status/podIP").asText());
        lines.add(address.getHostAddress() + " " + host);
        found.add(new Entry(name, A, address.getAddress()));
        found.add(new Entry(host, A, address.getAddress()));
        for (JsonNode port : service.at("/spec/ports")) {
          byte[] target = encoded(host);
          ByteBuffer data = ByteBuffer.allocate(6 + target.length);
          data.putInt(0).putShort(port.path("port").shortValue()).put(target);
          found.add(
              new Entry("_" + port.path("name").asText() + "._tcp." + name, SRV, data.array()));
        }
      }
    }
    Files.move(Files.write(Path.of(hosts + ".new"), lines), hosts, StandardCopyOption.ATOMIC_MOVE);
    entries = found;
  }

  private static boolean lists(JsonNode service, JsonNode pod) {
    JsonNode labels = pod.at("/metadata/labels");
    return service.path("clusterIP").asText().equals("None")
        && pod.path("status").has("podIP")
        && service.path("selector").properties().stream()
            .allMatch(label -> label.getValue().equals(labels.path(label.getKey())))
        && (service.path("publishNotReadyAddresses").asBoolean()
            || (ControlPlane.isReady(pod) && !ControlPlane.isTerminating(pod)));
  }

  private void serve() {
    try {
      while (true) {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        socket.receive(packet);
        packet.setData(answer(packet.getData()));
        socket.send(packet);
      }
    } catch (IOException e) {
      if (!socket.isClosed()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Answers a query with one question, in the format of RFC 1035. */
  private byte[] answer(byte[] query) {
    int nameEnd = HEADER_BYTES;
    while (query[nameEnd] != 0) {
      nameEnd += 1 + query[nameEnd];
    }
    byte[] name = Arrays.copyOfRange(query, HEADER_BYTES, nameEnd + 1);
    List<Entry> answers = lookUp(name, ByteBuffer.wrap(query).getShort(nameEnd + 1));
    List<Entry> addresses =
        answers.stream()
            .filter(entry -> entry.type() == SRV)
            .map(entry -> Arrays.copyOfRange(entry.data(), 6, entry.data().length))
            .flatMap(target -> lookUp(target, A).stream())
            .toList();
    ByteBuffer out = ByteBuffer.allocate(4096).put(query, 0, 2);
    // The flags of a good answer, and the sizes of its four sections.
    IntStream.of(0x8580, 1, answers.size(), 0, addresses.size())
        .forEach(field -> out.putShort((short) field));
    out.put(query, HEADER_BYTES, name.length + 4);
    for (Entry entry : Stream.concat(answers.stream(), addresses.stream()).toList()) {
      out.put(encoded(entry.name())).putShort((short) entry.type()).putShort((short) 1);
      out.putInt(TTL_SECONDS).putShort((short) entry.data().length).put(entry.data());
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  private List<Entry> lookUp(byte[] name, int type) {
    return entries.stream()
        .filter(entry -> entry.type() == type && Arrays.equals(encoded(entry.name()), name))
        .toList();
  }

  private static byte[] encoded(String name) {
    ByteBuffer out = ByteBuffer.allocate(name.length() + 2);
    for (String label : name.split("\\.", -1)) {
      out.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
    }
    return out.array();
  }

  @Override
  public void close() {
    socket.close();
  }
}
