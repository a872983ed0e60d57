/** The file that keeps the settings while all members are stopped. */
@NullMarked
package io.gossip.spring.settings.store;

import org.jspecify.annotations.NullMarked;
