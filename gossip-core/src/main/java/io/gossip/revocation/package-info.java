/** The values of {@link io.gossip.Revocations}. */
@NullMarked
package io.gossip.revocation;

import org.jspecify.annotations.NullMarked;
