/** HTML pages with tables and pictures, which load nothing from elsewhere. */
@NullMarked
package io.troupe.demo.page;

import org.jspecify.annotations.NullMarked;
