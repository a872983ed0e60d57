/**
 * All that settings conclude from byte code and stacks. {@link
 * io.gossip.spring.settings.binding.Inspection} has the rules. Nothing is added here: a case that
 * it misses is outside the contract. Not for applications.
 */
@NullMarked
package io.gossip.spring.settings.inspection;

import org.jspecify.annotations.NullMarked;
