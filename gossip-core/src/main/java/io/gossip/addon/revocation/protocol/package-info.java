/** The entry by which members know that their list of revocations is whole. */
@NullMarked
package io.gossip.addon.revocation.protocol;

import org.jspecify.annotations.NullMarked;
