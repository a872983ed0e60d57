/** Has two messages with the same name, away from the packages of other tests. */
@NullMarked
package io.gossip.librarytwins;

import org.jspecify.annotations.NullMarked;
