/** Files that survive a crash, and that several processes share. */
@NullMarked
package io.gossip.spring.support.file;

import org.jspecify.annotations.NullMarked;
