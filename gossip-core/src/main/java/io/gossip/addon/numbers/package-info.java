/** The numbers of all members, as the threads of the application see them. */
@NullMarked
package io.gossip.addon.numbers;

import org.jspecify.annotations.NullMarked;
