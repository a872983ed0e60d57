/** The status that an operator has set for an instance, kept in the cluster across its restarts. */
@NullMarked
package io.gossip.spring.override;

import org.jspecify.annotations.NullMarked;
