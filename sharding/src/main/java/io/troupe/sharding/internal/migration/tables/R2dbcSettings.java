package io.troupe.sharding.internal.migration.tables;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.troupe.sharding.internal.node.plugins.query.SliceOffsets;
import java.net.URL;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one plugin of {@code pekko-persistence-r2dbc}, put as PostgreSQL's JDBC driver
 * takes them.
 */
final class R2dbcSettings {
  static final String DRIVER = "org.postgresql.Driver";

  private static final String SHARED = "pekko.persistence.r2dbc";
  private static final String OFFSET_STORE = SliceOffsets.R2DBC_STORE;
  private static final String CUSTOMIZER = "connection-factory-options-customizer";
  private static final Pattern URL =
      Pattern.compile(
          "r2dbc(?<ssl>s)?:(?:pool:)?postgres(?:ql)?://(?:(?<user>[^:@/]*)(?::(?<password>[^/]*))?@)?"
              + "(?<place>[^@/?]+/[^?]*)(?:\\?(?<options>.*))?");

  /** The driver's names for the options of a URL. */
  private static final Map<String, String> OPTIONS =
      Map.ofEntries(
          Map.entry("schema", "currentSchema"),
          Map.entry("currentSchema", "currentSchema"),
          Map.entry("ssl", "ssl"),
          Map.entry("sslMode", "sslmode"),
          Map.entry("sslRootCert", "sslrootcert"),
          Map.entry("applicationName", "ApplicationName"));

  private final Config config;
  private final Config plugin;
  private final Config factory;

  R2dbcSettings(Config config, String pluginId) {
    // Version 1.0 of the plugin has its schema and its connections in the section above its own.
    List<String> path = ConfigUtil.splitPath(pluginId);
    String above = path.size() > 1 ? ConfigUtil.joinPath(path.subList(0, path.size() - 1)) : SHARED;
    this.config = config;
    Config own = config.getConfig(pluginId);
    boolean namesFactory = own.hasPath("use-connection-factory");
    this.plugin = namesFactory ? own : own.withFallback(config.getConfig(above));
    this.factory =
        namesFactory
            ? config.getConfig(own.getString("use-connection-factory"))
            : plugin.getConfig("connection-factory");
  }

  private static String text(Config section, String key) {
    return section.hasPath(key) ? section.getString(key).strip() : "";
  }

  /** Returns why these settings give no connection by JDBC. The reason shows no password. */
  Optional<String> obstacle(ClassLoader classes) {
    if (!text(plugin, "dialect").equalsIgnoreCase("postgres")) {
      return Optional.of("its dialect is not postgres");
    } else if (!text(factory, CUSTOMIZER).isEmpty() || !text(factory, "ssl.key").isEmpty()) {
      return Optional.of("its connections need ssl.key or a " + CUSTOMIZER);
    } else if (!text(factory, "url").isEmpty()
        && parsedUrl()
            .filter(url -> OPTIONS.keySet().containsAll(optionsOf(url).keySet()))
            .isEmpty()) {
      return Optional.of(
          "its url has no form for JDBC: set host, port, database, user and password instead");
    } else if (classes.getResource(DRIVER.replace('.', '/') + ".class") == null) {
      return Optional.of("this node lacks the JDBC driver: add org.postgresql:postgresql");
    }
    return Optional.empty();
  }

  private Optional<Matcher> parsedUrl() {
    return Optional.of(URL.matcher(text(factory, "url"))).filter(Matcher::matches);
  }

  private static Map<String, String> optionsOf(Matcher url) {
    Map<String, String> options = new HashMap<>();
    for (String option : Objects.requireNonNullElse(url.group("options"), "").split("&", -1)) {
      String[] parts = option.split("=", 2);
      options.put(parts[0], parts.length == 2 ? decoded(parts[1]) : "true");
    }
    options.remove("");
    return options;
  }

  private static String decoded(@Nullable String text) {
    return text == null ? "" : URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  String jdbcUrl() {
    return "jdbc:postgresql://" + parsedUrl().map(url -> url.group("place")).orElseGet(this::place);
  }

  private String place() {
    String database = URLEncoder.encode(factory.getString("database"), StandardCharsets.UTF_8);
    return factory.getString("host") + ":" + factory.getString("port") + "/" + database;
  }

  Properties jdbcProperties() {
    Properties properties = new Properties();
    Optional<Matcher> url = parsedUrl();
    for (String key : List.of("user", "password")) {
      properties.setProperty(
          key, url.map(it -> decoded(it.group(key))).orElseGet(() -> factory.getString(key)));
    }
    url.ifPresent(it ->
        optionsOf(it)
            .forEach(
                (key, value) -> properties.setProperty(OPTIONS.getOrDefault(key, key), value)));
    url.map(it -> it.group("ssl")).ifPresent(secure -> properties.setProperty("ssl", "true"));
    if (factory.hasPath("ssl.enabled") && factory.getBoolean("ssl.enabled")) {
      properties.setProperty("ssl", "true");
      Map.of("ssl.mode", "sslmode", "ssl.root-cert", "sslrootcert")
          .forEach((key, name) -> {
            if (!text(factory, key).isEmpty()) {
              properties.setProperty(name, text(factory, key));
            }
          });
    }
    String mode =
        properties.getProperty(
            "sslmode", "true".equals(properties.getProperty("ssl")) ? "verify-full" : "");
    if (mode.startsWith("verify") && !properties.containsKey("sslrootcert")) {
      // R2DBC trusts what the JVM trusts, and the driver would look into the user's home.
      properties.setProperty("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
    }
    return properties;
  }

  /** Returns the plugin's table. The plugin puts no quotes around names. */
  String table() {
    return inSchema(plugin.getString("table"));
  }

  /** Returns the tables that hold the durable states of some entity types, by type. */
  Map<String, String> customTables() {
    Map<String, String> tables = new TreeMap<>();
    if (plugin.hasPath("custom-table")) {
      plugin
          .getObject("custom-table")
          .unwrapped()
          .forEach((type, table) -> tables.put(type, inSchema(table.toString())));
    }
    return tables;
  }

  private String inSchema(String table) {
    return text(plugin, "schema").isEmpty() ? table : text(plugin, "schema") + "." + table;
  }

  /** Returns the names that the table of the projections' timestamp offsets may have. */
  List<String> offsetTables() {
    String schema = text(config, OFFSET_STORE + ".schema");
    String table = text(config, OFFSET_STORE + ".timestamp-offset-table");
    return table.isEmpty()
        ? Stream.of("projection_timestamp_offset_store", "pekko_projection_timestamp_offset_store")
            .flatMap(usual -> Stream.of(inSchema(usual), usual))
            .toList()
        : List.of(schema.isEmpty() ? table : schema + "." + table);
  }

  /** Returns the name of the table that has the other offsets beside such a table. */
  String otherOffsetTable(String timestampTable) {
    String table = text(config, OFFSET_STORE + ".offset-table");
    return table.isEmpty()
        ? timestampTable.replace("_timestamp_", "_")
        : timestampTable.substring(0, timestampTable.lastIndexOf('.') + 1) + table;
  }

  /** Returns how long a projection remembers the events that it has handled. */
  Duration timeWindow() {
    String key = OFFSET_STORE + ".time-window";
    return config.hasPath(key) ? config.getDuration(key) : Duration.ofMinutes(5);
  }

  /** Returns the key because of which the plugin writes further columns or tables. */
  Optional<String> keyOfFurtherWrites() {
    String fromSnapshot = "start-from-snapshot.enabled";
    return Stream.of("additional-columns", "change-handler")
        .filter(key -> plugin.hasPath(key) && !plugin.getObject(key).isEmpty())
        .findFirst()
        .or(() ->
            Optional.of(fromSnapshot).filter(key -> text(plugin, key).matches("on|true|yes")));
  }

  /** Returns how far back a projection looks for late events, and keeps what it has handled. */
  Duration backtrackingWindow() {
    String key = SHARED + ".query.backtracking.window";
    return Collections.min(
        List.of(
            timeWindow(), config.hasPath(key) ? config.getDuration(key) : Duration.ofMinutes(2)));
  }

  boolean hasJsonPayloads() {
    return text(plugin, "payload-column-type").toUpperCase(Locale.ROOT).startsWith("JSON");
  }
}
