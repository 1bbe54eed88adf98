import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/**
 * Checks a staged release: the files and fields that Maven Central demands, the module names, and
 * the archive of the operator's command. Prints each fault, and exits with 1 if there is one.
 */
final class CheckRelease {
  private static final List<String> REQUIRED_FIELDS =
      List.of(
          "groupId",
          "artifactId",
          "version",
          "name",
          "description",
          "url",
          "licenses/license/name",
          "licenses/license/url",
          "developers/developer/name",
          "developers/developer/email",
          "scm/url",
          "scm/connection");

  private final String groupId;
  private final Path group;
  private final String version;
  private final Map<String, String> moduleOfPackage = new HashMap<>();
  private final List<String> faults = new ArrayList<>();

  private CheckRelease(Path repository, String groupId, String version) {
    this.groupId = groupId;
    this.group = repository.resolve(groupId.replace('.', '/'));
    this.version = version;
  }

  public static void main(String[] arguments) throws Exception {
    if (arguments.length != 4) {
      System.err.println(
          "Usage: java dev/release/CheckRelease.java REPOSITORY ARCHIVE GROUP_ID VERSION");
      System.exit(2);
    }
    var release = new CheckRelease(Path.of(arguments[0]), arguments[2], arguments[3]);
    List<String> faults = release.check(Path.of(arguments[1]));
    faults.forEach(System.err::println);
    System.exit(faults.isEmpty() ? 0 : 1);
  }

  private List<String> check(Path archive) throws Exception {
    if (exists(file("troupe-bom", ".pom"))) {
      for (Path artifact : list(group)) {
        checkArtifact(artifact.getFileName().toString());
      }
      exists(file("troupe-sbom", "-cyclonedx.json"));
      checkModule(file("troupe-persistence", "-tests.jar"), "troupe.persistence.contract");
      exists(file("troupe-cli", "-all.jar"));
      Path copy = file("troupe-cli", "-bin.tar.gz");
      require(!Files.exists(copy), copy, "is in the repository, which has the command as a jar");
      checkCommand(archive);
    }
    return faults;
  }

  private void checkArtifact(String artifact) throws Exception {
    Path file = file(artifact, ".pom");
    if (!exists(file)) {
      return;
    }
    Document pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
    checkPom(file, pom);
    if (!texts(pom, "/project/packaging").contains("pom")) {
      checkModule(file(artifact, ".jar"), artifact.replace('-', '.'));
      exists(file(artifact, "-sources.jar"));
      exists(file(artifact, "-javadoc.jar"));
    }
    for (Path each : list(file.getParent())) {
      if (!each.toString().matches(".*\\.(asc|md5|sha1)")) {
        checkSignature(each);
        checkChecksums(each);
      }
    }
  }

  private void checkPom(Path file, Document pom) throws Exception {
    for (String field : REQUIRED_FIELDS) {
      require(!String.join("", texts(pom, "/project/" + field)).isBlank(), file, "has no " + field);
    }
    require(texts(pom, "/project/parent").isEmpty(), file, "needs a parent");
    for (String text : texts(pom, "//text()")) {
      boolean hasValue = !text.contains("${") || text.equals("${project.version}");
      require(hasValue, file, "has a property without a value: " + text);
      require(!text.endsWith("-SNAPSHOT"), file, "names the snapshot " + text);
    }
    for (String named : texts(pom, "//*[starts-with(artifactId, 'troupe-')]/groupId")) {
      require(named.equals(groupId), file, "names the group id " + named + ", not " + groupId);
    }
    for (String needed : texts(pom, "//dependency/artifactId[starts-with(., 'troupe-')]")) {
      require(Files.exists(file(needed, ".jar")), file, "names " + needed + ", which is missing");
    }
  }

  private void checkModule(Path jar, String name) throws IOException {
    if (!exists(jar)) {
      return;
    }
    try (JarFile open = new JarFile(jar.toFile())) {
      String given = open.getManifest().getMainAttributes().getValue("Automatic-Module-Name");
      require(name.equals(given), jar, "has the module name " + given + ", not " + name);
    }
    ModuleDescriptor module = ModuleFinder.of(jar).findAll().iterator().next().descriptor();
    // The artifacts for Scala 3 only name dependencies.
    require(name.endsWith(".scala3") || !module.packages().isEmpty(), jar, "has no classes");
    for (String each : module.packages()) {
      String other = moduleOfPackage.put(each, name);
      require(other == null, jar, "shares the package " + each + " with the module " + other);
    }
  }

  private void checkSignature(Path file) throws Exception {
    Path signature = Path.of(file + ".asc");
    if (exists(signature)) {
      run(signature, "gpg", "--batch", "--verify", signature.toString(), file.toString());
    }
  }

  private void checkChecksums(Path file) throws Exception {
    for (String algorithm : List.of("md5", "sha1")) {
      Path checksum = Path.of(file + "." + algorithm);
      if (exists(checksum)) {
        byte[] digest = MessageDigest.getInstance(algorithm).digest(Files.readAllBytes(file));
        String written = Files.readString(checksum).strip();
        require(written.equals(HexFormat.of().formatHex(digest)), checksum, "does not match");
      }
    }
  }

  private void checkCommand(Path archive) throws Exception {
    if (!exists(archive)) {
      return;
    }
    checkSignature(archive);
    Path directory = Files.createTempDirectory("troupe-cli");
    try {
      run(archive, "tar", "-xzf", archive.toString(), "-C", directory.toString());
      Path command = directory.resolve("troupe-cli-" + version + "/bin/troupe");
      if (require(Files.isExecutable(command), archive, "has no executable bin/troupe")) {
        String output = run(archive, command.toString(), "--version");
        require(output.endsWith("troupe " + version), archive, "has the version " + output);
        run(archive, command.toString(), "--help");
      }
    } finally {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(each);
        }
      }
    }
  }

  /** Returns the output of a command. A failure counts as a fault of the given file. */
  private String run(Path file, String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    require(process.waitFor() == 0, file, "fails in " + command[0] + ": " + output);
    return output;
  }

  private boolean exists(Path file) {
    return require(Files.exists(file), file, "is missing");
  }

  private boolean require(boolean holds, Path file, String fault) {
    if (!holds) {
      faults.add(file.getFileName() + " " + fault);
    }
    return holds;
  }

  private Path file(String artifact, String suffix) {
    return group.resolve(artifact).resolve(version).resolve(artifact + "-" + version + suffix);
  }

  private static List<String> texts(Document pom, String path) throws Exception {
    var xpath = XPathFactory.newInstance().newXPath();
    NodeList nodes = (NodeList) xpath.evaluate(path, pom, XPathConstants.NODESET);
    return IntStream.range(0, nodes.getLength())
        .mapToObj(index -> nodes.item(index).getTextContent())
        .toList();
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }
}
