/** The list of revoked members, from its signed table and from the source of the application. */
@NullMarked
package io.gossip.addon.revocation;

import org.jspecify.annotations.NullMarked;
