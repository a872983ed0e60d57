/** Replaces beans of the refresh scope without ending their work. Not for applications. */
@NullMarked
package io.gossip.spring.settings.scope;

import org.jspecify.annotations.NullMarked;
