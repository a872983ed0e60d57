/**
 * A shop that moves from Eureka to gossip while its books are requested. {@code Move} starts a
 * Eureka server and {@code Books} and {@code Reader} processes, restarts them step by step as
 * docs/how-to/MIGRATING.md describes, and counts the calls that fail.
 */
@NullMarked
package io.gossip.samples.eureka;

import org.jspecify.annotations.NullMarked;
