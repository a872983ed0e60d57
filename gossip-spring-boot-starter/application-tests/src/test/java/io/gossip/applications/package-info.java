/**
 * Tests of whole applications. A {@link io.gossip.applications.Pom} gives the class path that a
 * user gets, an {@link io.gossip.applications.Application} is compiled against it, and each {@link
 * io.gossip.applications.ApplicationProcess} runs in a JVM of its own.
 */
@NullMarked
package io.gossip.applications;

import org.jspecify.annotations.NullMarked;
