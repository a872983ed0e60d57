/** Stands for a library of messages outside the packages of an application. */
@NullMarked
package io.gossip.library;

import org.jspecify.annotations.NullMarked;
