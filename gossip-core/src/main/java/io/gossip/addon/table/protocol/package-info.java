/**
 * Settings and revocations: tables in which the newest write of a key wins, held by all members.
 */
@NullMarked
package io.gossip.addon.table.protocol;

import org.jspecify.annotations.NullMarked;
