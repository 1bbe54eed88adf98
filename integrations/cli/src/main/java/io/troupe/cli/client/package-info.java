/** The client of a node's management port: addresses, credentials, requests and answers. */
@NullMarked
package io.troupe.cli.client;

import org.jspecify.annotations.NullMarked;
