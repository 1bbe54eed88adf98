package io.troupe.compatibility.data;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Marks a test that runs the jars of a release. It runs with {@code -Pci,releases}, or with {@code
 * -Psoak,releases} if it also has the tag "soak".
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("ci")
@EnabledIfSystemProperty(named = "releases.built", matches = "true")
public @interface NeedsBuiltReleases {}
