/** What an application needs that is built ahead of time. */
@NullMarked
package io.gossip.spring.aot;

import org.jspecify.annotations.NullMarked;
