/** Tests of two releases of one application. */
package io.troupe.compatibility.deployment;
