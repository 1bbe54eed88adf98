/**
 * What the test kits of Pekko 1.7 need of Pekko, and Pekko 2 no longer has: conversions between
 * types of Java and of Scala. The names are those that the Scala compiler makes. Delete this
 * package when the test kits of Pekko 2 resolve.
 */
package org.apache.pekko.util;
