package io.troupe.actors;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Reader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import troupe.shaded.protobuf.ByteString;

/** Scanners find a library that has another package name by its {@code pom.properties}. */
class ShadedLibrariesTest {
  @Test
  void the_shaded_jar_names_the_versions_of_its_libraries() throws Exception {
    assertThat(Path.of("../pom.xml"))
        .content()
        .contains("<protobuf.version>" + versionOf("com.google.protobuf/protobuf-java") + "<")
        .contains("<tink.version>" + versionOf("com.google.crypto.tink/tink") + "<")
        .contains("<netty.version>" + versionOf("io.netty/netty-handler") + "<");
  }

  @Test
  void the_bill_of_materials_has_the_version_of_jctools_that_netty_contains() throws Exception {
    assertThat(Path.of("../packaging/sbom/pom.xml"))
        .content()
        .contains("<version>" + versionOf("org.jctools/jctools-core") + "<");
  }

  private static String versionOf(String library) throws Exception {
    Path jar =
        Path.of(ByteString.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (FileSystem files = FileSystems.newFileSystem(jar);
        Reader text =
            Files.newBufferedReader(files.getPath("META-INF/maven", library, "pom.properties"))) {
      Properties properties = new Properties();
      properties.load(text);
      return properties.getProperty("version");
    }
  }
}
