/** What post-processors need to leave the beans of the application as they are. */
@NullMarked
package io.gossip.spring.beans;

import org.jspecify.annotations.NullMarked;
