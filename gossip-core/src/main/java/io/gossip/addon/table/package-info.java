/** The copies of tables that the threads of the application read and write. */
@NullMarked
package io.gossip.addon.table;

import org.jspecify.annotations.NullMarked;
