/** What has happened to a member, in the terms that events, logs and the history share. */
@NullMarked
package io.gossip.spring.transition;

import org.jspecify.annotations.NullMarked;
