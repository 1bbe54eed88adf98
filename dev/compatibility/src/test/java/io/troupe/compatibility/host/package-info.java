/** Troupe in the JVMs of others: their modules, class loaders, locales and settings. */
@NullMarked
package io.troupe.compatibility.host;

import org.jspecify.annotations.NullMarked;
