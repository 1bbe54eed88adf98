package io.troupe.sharding;

import static java.util.Objects.requireNonNull;

import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.base.ViewLimits;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import java.io.Serializable;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Rows that a function makes from the state of each entity, ordered by their keys. The rows are
 * stored in the entity's own write, so a view never lags.
 *
 * <pre>{@code
 * View<Integer> carts = View.of("carts-of-customer", Integer.class);
 *
 * sharding.init(
 *     Entity.of(Cart.TYPE, Cart::create),
 *     DurableEffects.ofEvents(Cart.TYPE, Cart.Event.class, Cart.State.class)
 *         .view(carts, (cart, rows) -> rows.put(ViewKey.of(cart.customer()), cart.items())));
 *
 * Views.get(system).read(carts.key(ViewKey.of("anna")).limit(20));
 * }</pre>
 *
 * <p>If the code of the function changes, the rows are made again in the background, unless the
 * view has an explicit {@linkplain #withVersion version}. Immutable.
 *
 * @param <V> the value of a row, which needs a Pekko serializer
 */
public final class View<V> {

  private static final Pattern NAME =
      Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0," + (ViewLimits.MAX_NAME_CHARS - 1) + "}");

  /**
   * Makes the rows of an entity. It runs on the entity's thread before each write, and when the
   * view is built. It must depend on the state alone, and must not block. If it throws, nothing is
   * written, and the entity fails as if its command handler had thrown.
   *
   * <p>It is never serialized. It is {@link Serializable} because only such a lambda tells which
   * method has its code.
   *
   * @param <S> the entity's state
   * @param <V> the value of a row
   */
  @FunctionalInterface
  public interface RowMaker<S, V> extends Serializable {
    /**
     * Puts all rows that the entity has in this state; those that it had before are removed.
     *
     * @param state never null: such a state, and a deleted one, has no rows
     * @param rows valid during this call
     */
    void make(S state, Rows<V> rows);
  }

  /**
   * Takes the rows of one entity: at most 1,000, and 128 KiB in all.
   *
   * @param <V> the value of a row
   */
  @FunctionalInterface
  public interface Rows<V> {
    /** Adds a row, in place of one that this entity has put with the same key. */
    void put(ViewKey key, V value);
  }

  private final String name;
  private final Class<V> valueClass;
  private final int version;
  private final boolean hasExplicitVersion;

  private View(String name, Class<V> valueClass, int version, boolean hasExplicitVersion) {
    this.hasExplicitVersion = hasExplicitVersion;
    this.version = version;
    this.name = name;
    this.valueClass = valueClass;
  }

  /**
   * Returns the view with a name. It counts as version 1, and follows the code of its function.
   *
   * @param name up to 100 letters, digits, dots, hyphens and underscores
   * @throws IllegalArgumentException for any other name
   */
  @SuppressWarnings("unchecked") // Scala's classOf[Long] is the primitive class
  public static <V> View<V> of(String name, Class<V> valueClass) {
    requireNonNull(name, "name");
    requireNonNull(valueClass, "valueClass");
    if (!NAME.matcher(name).matches()) {
      throw Names.refused(
          "view",
          name,
          "has an invalid name: begin with a letter or digit, and use up to %d of these, dots, hyphens and underscores"
              .formatted(ViewLimits.MAX_NAME_CHARS));
    }
    Class<V> boxed = (Class<V>) MethodType.methodType(valueClass).wrap().returnType();
    return new View<>(name, boxed, 1, /* hasExplicitVersion= */ false);
  }

  /**
   * Returns another version of this view, for a changed function or class of values. Each version
   * has rows and cursors of its own, and a read gets only the rows of the version that it names. A
   * type may declare two versions, so that the old one stays readable while the new one is built.
   *
   * <p>Troupe does not look at the code of a view with an explicit version, also if that is 1. So
   * each change of its function needs a new version.
   *
   * @param version one that no other function has had, not even in a release that was rolled back
   * @throws IllegalArgumentException if the version is below 1
   */
  public View<V> withVersion(int version) {
    if (version < 1) {
      throw new IllegalArgumentException(
          "the view %s cannot have the version %d: give 1 or more".formatted(name, version));
    }
    return new View<>(name, valueClass, version, /* hasExplicitVersion= */ true);
  }

  boolean hasExplicitVersion() {
    return hasExplicitVersion;
  }

  /** Returns the version, from 1. */
  public int version() {
    return version;
  }

  /** Returns the name, which all versions share. */
  public String name() {
    return name;
  }

  /** Returns the class of the rows' values. */
  public Class<V> valueClass() {
    return valueClass;
  }

  /** Asks for all rows. */
  public ViewQuery<V> all() {
    return prefix(ViewKey.of());
  }

  /** Asks for the rows with exactly this key. Each entity may have one. */
  public ViewQuery<V> key(ViewKey key) {
    return new ViewQuery<>(this, ViewKeys.exactly(key.parts()));
  }

  /** Asks for the rows whose keys begin with these whole parts. */
  public ViewQuery<V> prefix(ViewKey parts) {
    return new ViewQuery<>(this, ViewKeys.prefix(parts.parts()));
  }

  /**
   * Asks as {@link #prefix} does, but the last part is only the beginning of a text: {@code "an"}
   * finds {@code "anna"}.
   *
   * @throws IllegalArgumentException if the last part is no text
   */
  public ViewQuery<V> textPrefix(ViewKey parts) {
    List<Object> all = parts.parts();
    if (all.isEmpty() || !(all.get(all.size() - 1) instanceof String)) {
      throw new IllegalArgumentException(
          "the last part of a key for textPrefix is no text: give a String, or use prefix");
    }
    return new ViewQuery<>(this, ViewKeys.textPrefix(all));
  }

  /**
   * Asks for the rows between two keys; there are none unless {@code from} is the smaller.
   *
   * @param from inclusive
   * @param until exclusive
   */
  public ViewQuery<V> range(ViewKey from, ViewKey until) {
    return new ViewQuery<>(
        this, new ViewKeys.Range(ViewKeys.encode(from.parts()), ViewKeys.encode(until.parts())));
  }

  /** Asks for the rows from a key on, which is inclusive. */
  public ViewQuery<V> from(ViewKey from) {
    return new ViewQuery<>(
        this,
        new ViewKeys.Range(ViewKeys.encode(from.parts()), ViewKeys.prefix(List.of()).until()));
  }

  /** Asks for the rows before a key, which is exclusive. */
  public ViewQuery<V> until(ViewKey until) {
    return range(ViewKey.of(), until);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof View<?> view
        && name.equals(view.name)
        && version == view.version
        && valueClass.equals(view.valueClass);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  @Override
  public String toString() {
    return "View["
        + name
        + (version == 1 ? "" : ", version " + version)
        + ", "
        + valueClass.getName()
        + "]";
  }
}
