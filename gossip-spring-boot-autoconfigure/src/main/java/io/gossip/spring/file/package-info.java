/** Files that survive a crash, and that several processes share. */
@NullMarked
package io.gossip.spring.file;

import org.jspecify.annotations.NullMarked;
