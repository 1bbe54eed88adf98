package io.troupe.persistence.internal.pekko;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.Version;
import org.apache.pekko.actor.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * A feature of Troupe that uses Pekko's internals, and the trial that shows whether they fit. Each
 * module lists its features in one contract. A class loader has one Pekko, so the result of the
 * first trial stands for all ActorSystems. Thread-safe.
 */
public final class PekkoFeature {
  /** Tries all that the feature finds by reflection or by name. It starts no actor. */
  @FunctionalInterface
  public interface Trial {
    /** Throws if anything does not fit. */
    void run(ActorSystem system) throws ReflectiveOperationException;
  }

  /** The fix for a feature that sets a final field of Pekko, which Java 26 and later may deny. */
  public static final String ALLOW_FINAL_FIELDS =
      "start Java with --enable-final-field-mutation=ALL-UNNAMED";

  private final String name;
  private final ClassLoader loader;
  private final List<String> classes;
  private final Trial trial;

  /** Null before the trial, and empty if all fits. */
  private volatile @Nullable String misfit;

  /**
   * Describes a feature.
   *
   * @param name as users know it
   * @param contract the class that lists the feature
   * @param classes the feature's classes in the contract's package, with spaces between them. They
   *     are given by name, since a class that does not fit may not load
   */
  public PekkoFeature(String name, Class<?> contract, String classes, Trial trial) {
    this.name = name;
    this.loader = contract.getClassLoader();
    this.classes =
        Stream.of(classes.split(" ")).map(it -> contract.getPackageName() + "." + it).toList();
    this.trial = trial;
  }

  /** Fails a trial unless a fact about Pekko holds. */
  public static void expect(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise);
    }
  }

  /** Returns the names of the classes that use Pekko's internals for this feature. */
  public List<String> classes() {
    return classes;
  }

  /** Throws what {@code exception} makes of the refusal, if there is one. */
  public void require(ActorSystem system, Function<String, RuntimeException> exception) {
    Optional<String> refusal = refusal(system);
    if (refusal.isPresent()) {
      throw exception.apply(refusal.get());
    }
  }

  /** Returns why the feature is refused, with its name and the fix; empty if it fits. */
  public Optional<String> refusal(ActorSystem system) {
    String found = misfit;
    if (found == null) {
      found = PekkoVersion.refusal().orElseGet(() -> runTrial(system));
      misfit = found;
    }
    return found.isEmpty() ? Optional.empty() : Optional.of(found);
  }

  private String runTrial(ActorSystem system) {
    try {
      if (PekkoVersion.isNewerThanTheBuild()) {
        requireLinks();
      }
      trial.run(system);
      return "";
    } catch (ReflectiveOperationException | RuntimeException | LinkageError failure) {
      return "Troupe refuses %s, because Pekko %s does not fit (%s): %s"
          .formatted(name, Version.current(), failure, PekkoVersion.FIX);
    }
  }

  /** Throws unless Pekko has all that the feature's classes call directly. */
  public void requireLinks() throws ReflectiveOperationException {
    for (String outer : classes) {
      for (Class<?> each : Class.forName(outer, false, loader).getNestMembers()) {
        ClassFile.of(each.getName(), loader).requireLinks();
      }
    }
  }
}
