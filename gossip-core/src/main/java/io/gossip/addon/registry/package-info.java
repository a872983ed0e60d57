/**
 * The work of a registry that membership leaves: leases of other processes, and statuses that
 * operators set.
 */
@NullMarked
package io.gossip.addon.registry;

import org.jspecify.annotations.NullMarked;
