/**
 * Settings and revocations: tables in which the newest write of a key wins, held by all members.
 */
@NullMarked
package io.gossip.swim.table;

import org.jspecify.annotations.NullMarked;
